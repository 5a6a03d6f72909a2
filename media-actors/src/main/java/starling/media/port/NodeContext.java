package starling.media.port;

import java.time.Duration;
import java.util.random.RandomGenerator;
import starling.core.terms.SignalingSettings;
import starling.media.engine.MediaNode;
import starling.media.streaming.AudioStreamingPort;

/**
 * What the actors of a node work with.
 *
 * @param random for ids; thread safe
 * @param limit counts this node's connections
 * @param events told what happens to sessions and connections
 * @param rpc does what clients call for
 * @param recorder writes what members send into files
 * @param streams takes their sound to the speech gateway
 */
public record NodeContext(Settings settings, Clocks clocks, RandomGenerator random, MediaNode media,
        ClusterPort cluster, ConnectionLimit limit, NodeEvents events, Approval approval, RpcPort rpc,
        RecorderPort recorder, AudioStreamingPort streams) {
    /** Of a node without audio streaming. */
    public NodeContext(Settings settings, Clocks clocks, RandomGenerator random, MediaNode media, ClusterPort cluster,
            ConnectionLimit limit, NodeEvents events, Approval approval, RpcPort rpc, RecorderPort recorder) {
        this(settings, clocks, random, media, cluster, limit, events, approval, rpc, recorder, AudioStreamingPort.NONE);
    }

    /**
     * What is the same for as long as the node runs.
     *
     * @param nodeKey goes into the ids of connections, 0..65535
     * @param sessionIdle how long a channel without members keeps its session id
     * @param reports how often channels tell that they go on
     */
    public record Settings(int nodeKey, SignalingSettings signaling, Duration sessionIdle, ReportIntervals reports) {}
}
