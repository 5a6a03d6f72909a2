package starling.core.terms;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a client may call the server for by data channel, if its authentication allows it. Each method is an operation of the HTTP
 * API, with the channel and the connection of the caller, unless it {@link #isOpen}.
 */
public enum RpcMethod {
    PUT_SIGNALING_NOTIFY_METADATA("2025.2.0/PutSignalingNotifyMetadata", "Sora_20201124.PutSignalingNotifyMetadata"), //
    PUT_SIGNALING_NOTIFY_METADATA_ITEM("2025.2.0/PutSignalingNotifyMetadataItem",
            "Sora_20201124.PutSignalingNotifyMetadataItem"), //
    REQUEST_SIMULCAST_RID("2025.2.0/RequestSimulcastRid", "Sora_20251217.RequestSimulcastRid",
            "receiver_connection_id"), //
    REQUEST_SPOTLIGHT_RID("2025.2.0/RequestSpotlightRid", "Sora_20211215.RequestSpotlightRid", "recv_connection_id"), //
    RESET_SPOTLIGHT_RID("2025.2.0/ResetSpotlightRid", "Sora_20211215.ResetSpotlightRid", "recv_connection_id"), //
    CHOOSE("starling/Choose", "Starling_20261226.Choose"), //
    GET_CHOICE("starling/GetChoice", "Starling_20261226.GetChoice"), //
    MUTE("starling/Mute", "Starling_20261226.Mute"), //
    UNMUTE("starling/Unmute", "Starling_20261226.Unmute"), //
    SET_RIGHTS("starling/SetRights", "Starling_20261226.SetRights"), //
    RESET_RIGHTS("starling/ResetRights", "Starling_20261226.ResetRights"), //
    REMOVE_CLIENT("starling/RemoveClient", "Starling_20261226.RemoveClient"), //
    LOCK_CHANNEL("starling/LockChannel", "Starling_20261226.LockChannel"), //
    GET_MODERATION("starling/GetModeration", "Starling_20261226.GetModeration"), //
    SET_CHANNEL_STATE("starling/SetChannelState", "Starling_20261227.SetChannelState"), //
    SET_WAITING_ROOM("starling/SetWaitingRoom", "Starling_20261227.SetWaitingRoom"), //
    GET_WAITING_ROOM("starling/GetWaitingRoom", "Starling_20261227.GetWaitingRoom"), //
    ADMIT_GUESTS("starling/AdmitGuests", "Starling_20261227.AdmitGuests"), //
    REFUSE_GUESTS("starling/RefuseGuests", "Starling_20261227.RefuseGuests"), //
    TRANSFER_CLIENT("starling/TransferClient", "Starling_20261227.TransferClient"), //
    START_RECORDING("starling/StartRecording", "Sora_20231220.StartRecording"), //
    STOP_RECORDING("starling/StopRecording", "Sora_20231220.StopRecording"), //
    CREATE_VIDEO_LINKS("starling/CreateVideoLinks", "Starling_20270101.CreateVideoLinks"), //
    OBSERVE("starling/Observe", Access.OPEN), //
    SET_MUTED("starling/SetMuted", Access.OPEN), //
    SET_ATTRIBUTES("starling/SetAttributes", Access.OPEN), //
    LIMIT_SUBSCRIPTION("starling/LimitSubscription", Access.OPEN);

    private enum Access {
        OPEN, GRANTED
    }

    private final String name;
    private final String target;
    private final String caller;
    private final boolean open;

    RpcMethod(String name, Access access) {
        this(name, name, "connection_id", access);
    }

    RpcMethod(String name, String target) {
        this(name, target, "connection_id");
    }

    RpcMethod(String name, String target, String caller) {
        this(name, target, caller, Access.GRANTED);
    }

    /** @param name of today */
    RpcMethod(String name, String target, String caller, Access access) {
        this.name = name;
        this.target = target;
        this.caller = caller;
        this.open = access == Access.OPEN;
    }

    /** The operation's {@code x-sora-target}; also the method's older name. */
    public String target() {
        return target;
    }

    /** Whether every client may call it. Such a method has no API operation: the connection answers it. */
    public boolean isOpen() {
        return open;
    }

    /** The operation's parameter that is the caller's connection. */
    public String caller() {
        return caller;
    }

    /** Whether clients ask by it for larger or smaller pictures of others. */
    boolean choosesPictures() {
        return this == REQUEST_SIMULCAST_RID || this == REQUEST_SPOTLIGHT_RID;
    }

    /** The names of those that the original has not: who is given rights may call them, as far as these go. */
    static Stream<String> withRights() {
        return Arrays.stream(values()).filter(method -> !method.isOpen()).map(method -> method.name)
                .filter(name -> name.startsWith("starling/"));
    }

    /** By either name. */
    public static Optional<RpcMethod> of(String name) {
        return Arrays.stream(values()).filter(method -> name.equals(method.name) || name.equals(method.target))
                .findFirst();
    }
}
