package starling.core.datachannel;

import java.util.Arrays;
import java.util.List;
import starling.core.sctp.Reliability;
import starling.core.sctp.SctpAssociation;
import starling.core.sctp.SctpOutput;
import starling.core.sctp.SctpStream;

/** Channels that the peer opened though nobody asked for them: acknowledged, so that it does not wait, and otherwise ignored. */
final class ForeignStreams {
    /** Further ones are not even acknowledged. */
    static final int MAX = 16;
    private static final SctpStream[] NONE = new SctpStream[0];

    private final SctpAssociation association;
    private SctpStream[] streams = NONE;

    ForeignStreams(SctpAssociation association) {
        this.association = association;
    }

    void onOpen(int id) {
        for (SctpStream stream : streams) {
            if (stream.id() == id) {
                return;
            }
        }
        if (streams.length < MAX) {
            SctpStream opened = association.open(id, false);
            streams = Arrays.copyOf(streams, streams.length + 1);
            streams[streams.length - 1] = opened;
            association.queue(opened, PayloadId.DCEP, Dcep.ack(), Reliability.FULL, 0);
        }
    }

    /** The peer has closed one, or {@link SctpOutput#ALL_STREAMS}. */
    void onReset(int id) {
        for (SctpStream stream : streams) {
            if (id == SctpOutput.ALL_STREAMS || stream.id() == id) {
                association.close(stream);
            }
        }
    }

    void onClosed(SctpStream closed) {
        SctpStream[] left = NONE;
        for (SctpStream stream : streams) {
            if (stream != closed) {
                left = Arrays.copyOf(left, left.length + 1);
                left[left.length - 1] = stream;
            }
        }
        streams = left;
    }

    List<SctpStream> streams() {
        return List.of(streams);
    }

    /** Those that were acknowledged on another node. */
    void resume(List<SctpStream> known) {
        streams = known.toArray(NONE);
    }
}
