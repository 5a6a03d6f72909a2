package starling.cluster.channel;

import starling.cluster.node.ClusterMessage;

/**
 * The answer to {@link ChannelActor.ChangeStreaming}.
 *
 * @param found whether there is such a channel
 * @param before whether its audio was streamed
 */
public record StreamingChanged(boolean found, boolean before) implements ClusterMessage {}
