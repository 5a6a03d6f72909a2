/**
 * The interfaces between a channel and its features ({@code docs/adr/0061}). A feature is one package below {@code starling.media.features} that describes
 * itself by a {@link starling.media.feature.ChannelFeature}. Its parts run on the thread of their actor and must not block.
 */
package starling.media.feature;
