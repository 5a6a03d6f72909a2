package starling.cluster;

import starling.media.engine.NodeMediaStats;
import starling.media.move.StandbyPort;
import starling.media.port.AuthPort;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeCounters;
import starling.media.port.RecordingCounts;
import starling.media.streaming.StreamingCounts;

/**
 * Everything a node counts since its start.
 *
 * @param ongoing connections at this moment
 */
public record NodeStatistics(String version, int ongoing, NodeCounters.Counts counts, NodeMediaStats media,
        AuthPort.Counts auth, RecordingCounts recording, StreamingCounts streaming, ConnectionLimit.JoinCounts joins,
        StandbyPort.Counts standbys, long lookupBroadcasts) {}
