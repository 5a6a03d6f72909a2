package starling.core.allocation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.SentEncodings;

class PictureReasonTest {

    /** Bits of the encodings that are sent are written as a number; a line that carries 2 carries all. */
    @ParameterizedTest
    @CsvSource({"2, 2, 2, 7, 2, asked", "0, 0, 0, 7, 0, asked", "0, 2, 0, 7, 0, asked", "2, 1, 1, 3, 2, not_sent",
            "2, 1, 1, 3, 1, line", "2, 2, 1, 7, 1, line", "2, 0, 1, 7, 1, waiting_for_key_frame",
            "1, -1, 1, 7, 1, waiting_for_key_frame", "1, -1, 1, 0, 1, not_sent", "-1, -1, -1, 7, 2, nothing_asked"})
    void shouldTellWhyTheReceiverGetsNoLargerPicture(int asked, int current, int target, int sent, int carried,
            String reason) {
        SentEncodings encodings = new SentEncodings(3, sent);
        TrackShare share = new TrackShare();
        share.want(asked, encodings);
        share.resume(Math.min(asked, carried), 0);

        assertEquals(reason, PictureReason.of(asked, current, target, encodings, share).text());
    }

    @Test
    void shouldNotBlameALineThatNobodyAsks() {
        assertEquals(PictureReason.NOT_SENT, PictureReason.of(2, 1, 1, new SentEncodings(3, 0b011), null));
        assertEquals(PictureReason.NO_SIMULCAST, PictureReason.of(2, 0, 0, SentEncodings.SINGLE, null));
    }

    /** One picture for all can only be sent with fewer bits. */
    @Test
    void shouldBlameTheLineIfTheSenderUsesAllThatItCarries() {
        TrackShare share = new TrackShare();
        share.want(2, SentEncodings.SINGLE);
        share.resume(0, 0);
        share.measured(0, 700);
        List<Integer> limits = List.of(0, 1_000, 800);

        assertEquals(List.of(PictureReason.NO_SIMULCAST, PictureReason.NO_SIMULCAST, PictureReason.LINE),
                limits.stream().map(limit -> {
                    share.limit(limit);
                    return PictureReason.of(2, 0, 0, SentEncodings.SINGLE, share);
                }).toList());
    }
}
