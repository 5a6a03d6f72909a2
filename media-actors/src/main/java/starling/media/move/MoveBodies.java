package starling.media.move;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the bodies of one move's steps together again. Not thread safe. */
public final class MoveBodies {
    /** Far more than all that may wait for a client in its data channels. */
    static final int MAX_PARTS = 200;

    private final List<byte[]> parts = new ArrayList<>();

    /**
     * @return the whole body; empty: this was a part
     * @throws IllegalArgumentException if one is missing, or there are too many
     */
    public Optional<byte[]> add(MoveRequest request) {
        if (request.number() == 0) {
            parts.clear();
        }
        if (request.number() != parts.size() || parts.size() == MAX_PARTS) {
            throw new IllegalArgumentException(
                    "part " + request.number() + " (expected: " + parts.size() + ", below " + MAX_PARTS + ")");
        }
        parts.add(request.body());
        if (request.step() == MoveRequest.Step.PART) {
            return Optional.empty();
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        parts.forEach(whole::writeBytes);
        parts.clear();
        return Optional.of(whole.toByteArray());
    }
}
