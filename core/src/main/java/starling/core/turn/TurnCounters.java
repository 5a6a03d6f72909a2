package starling.core.turn;

import java.util.function.ObjLongConsumer;

/** The messages of one user (group {@code turn} of a connection's statistics). One thread's. */
public final class TurnCounters {
    public long receivedAllocateRequest;
    public long receivedBindingRequest;
    public long receivedChannelBindRequest;
    public long receivedChannelData;
    public long receivedCreatePermissionRequest;
    public long receivedRefreshRequest;
    public long receivedSendIndication;
    public long sentAllocateError;
    public long sentAllocateSuccess;
    public long sentBindingError;
    public long sentBindingSuccess;
    public long sentChannelBindError;
    public long sentChannelBindSuccess;
    public long sentChannelData;
    public long sentCreatePermissionError;
    public long sentCreatePermissionSuccess;
    public long sentDataIndication;
    public long sentRefreshError;
    public long sentRefreshSuccess;

    /** The members of the reference's group {@code turn}, by name. */
    public void forEach(ObjLongConsumer<String> consumer) {
        consumer.accept("total_received_allocate_request", receivedAllocateRequest);
        consumer.accept("total_received_binding_request", receivedBindingRequest);
        consumer.accept("total_received_channel_bind_request", receivedChannelBindRequest);
        consumer.accept("total_received_channel_data", receivedChannelData);
        consumer.accept("total_received_create_permission_request", receivedCreatePermissionRequest);
        consumer.accept("total_received_refresh_request", receivedRefreshRequest);
        consumer.accept("total_received_send_indication", receivedSendIndication);
        consumer.accept("total_sent_allocate_error", sentAllocateError);
        consumer.accept("total_sent_allocate_success", sentAllocateSuccess);
        consumer.accept("total_sent_binding_error", sentBindingError);
        consumer.accept("total_sent_binding_success", sentBindingSuccess);
        consumer.accept("total_sent_channel_bind_error", sentChannelBindError);
        consumer.accept("total_sent_channel_bind_success", sentChannelBindSuccess);
        consumer.accept("total_sent_channel_data", sentChannelData);
        consumer.accept("total_sent_create_permission_error", sentCreatePermissionError);
        consumer.accept("total_sent_create_permission_success", sentCreatePermissionSuccess);
        consumer.accept("total_sent_data_indication", sentDataIndication);
        consumer.accept("total_sent_refresh_error", sentRefreshError);
        consumer.accept("total_sent_refresh_success", sentRefreshSuccess);
    }
}
