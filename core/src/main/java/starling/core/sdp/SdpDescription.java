package starling.core.sdp;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * A parsed session description: what Starling looks at of it (RFC 8866).
 *
 * @param origin the value of the {@code o=} line; empty if there is none
 */
public record SdpDescription(String origin, SdpAttributes attributes, List<SdpSection> sections) {
    public SdpDescription {
        requireNonNull(attributes, "attributes");
        sections = List.copyOf(sections);
    }
}
