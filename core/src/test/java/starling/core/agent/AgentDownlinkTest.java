package starling.core.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;

class AgentDownlinkTest {
    private static final ConnectionId ANNA = ConnectionId.random(new SplittableRandom(1), 1);

    private final RecordedLink link = new RecordedLink();
    private final AgentDownlink downlink = new AgentDownlink(new AgentFrames(link));

    @BeforeEach
    void subscribe() {
        downlink.onTracks(List.of(new SendTrack(new TrackKey(ANNA, MediaKind.AUDIO), "", Codec.OPUS, Playout.STREAM,
                RtpStream.NONE, false, 0)), 0);
    }

    @Test
    void shouldReorderPacketsAcrossTheWrapAndPassOnAMissingLevel() {
        IntStream.of(65_534, 1, 65_535, 1, 0).forEach(sequence -> packet(sequence, -1));
        assertEquals(List.of("0000fffeff00000000", "0000ffffff00000000", "00000000ff00000000", "00000001ff00000000"),
                bodies("01"));
    }

    @Test
    void shouldSendAudioBehindAGapAfterTheWaitOrWhenTheSpeakerLeaves() {
        IntStream.of(0, 2, 10).forEach(sequence -> packet(sequence, -1));
        assertEquals(1, bodies("01").size());
        downlink.reportSpeakers(440_000_000L);
        assertEquals(2, bodies("01").size());
        downlink.onTracks(List.of(), 0);
        assertEquals(3, bodies("01").size());
    }

    @Test
    void shouldTakeNoClickForSpeechAndEndSpeechWhenTheSpeakerLeaves() {
        IntStream.range(0, 10).forEach(sequence -> packet(sequence, sequence == 4 ? 10 : 90));
        assertEquals(List.of(), bodies("05"));
        IntStream.range(10, 13).forEach(sequence -> packet(sequence, 20));
        downlink.onTracks(List.of(), 0);
        assertEquals(List.of("01", "00"), bodies("05"));
    }

    private void packet(int sequence, int level) {
        byte[] b = new byte[24];
        RtpHeader.writeFixed(b, 8, 111, false, sequence, sequence, Playout.STREAM.ssrc());
        if (level >= 0) {
            RtpExtensionWriter.prepend(b, 8, HeaderExtension.AUDIO_LEVEL.id(), level, 1);
        }
        int offset = level < 0 ? 8 : 0;
        downlink.onRtp(b, offset, b.length - offset, (short) sequence * 20_000_000L);
        downlink.reportSpeakers((short) sequence * 20_000_000L);
    }

    private List<String> bodies(String type) {
        return link.sent.stream().filter(hex -> hex.startsWith(type)).map(hex -> hex.substring(2 * 27)).toList();
    }
}
