package starling.core.agent;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

/** For the fuzzer ({@code docs/testing.md}): an agent's binary messages, each behind the milliseconds before it and its length. */
public final class AgentFuzz implements AgentFrames.Requests {
    private final RecordedLink link = new RecordedLink();
    private final Playout playout = new Playout(new AgentFrames(link), 0);
    private int answersDue;

    private AgentFuzz() {}

    public static List<byte[]> seeds() {
        return Stream.of("00050114f80102" + "00050300000007" + "140102", "000501fff80102".repeat(6) + "ff05019efb0302",
                "0006040223616869").map(HexFormat.of()::parseHex).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        AgentFuzz agent = new AgentFuzz();
        PacketBuffer packet = new PacketBuffer();
        long millis = 0;
        long timestamp = -1;
        for (int at = 0; at + 2 <= input.length;) {
            millis += input[at] & 0xFF;
            byte[] frame = Arrays.copyOfRange(input, at + 2, at + 2 + (input[at + 1] & 0xFF));
            at += 2 + frame.length;
            AgentFrames.read(frame, frame.length, agent);
            while (agent.playout.poll(packet, true, millis * 1_000_000)) {
                long next = RtpHeader.timestamp(packet.bytes, packet.offset);
                if (!RtpHeader.isValid(packet.bytes, packet.offset, packet.length) || next <= timestamp
                        || next > 48 * (millis + 40)) {
                    throw new AssertionError("timestamp " + next + " after " + timestamp + " at " + millis + " ms");
                }
                timestamp = next;
            }
        }
        agent.clear();
        if (agent.link.sent.size() != agent.answersDue) {
            throw new AssertionError(agent.link.sent + " (expected: " + agent.answersDue + " answers)");
        }
    }

    @Override
    public void enqueue(byte[] frame, int length) {
        answersDue += playout.add(frame, length) && frame[0] == AgentFrames.MARK ? 1 : 0;
    }

    @Override
    public void clear() {
        answersDue++;
        playout.clear();
    }

    @Override
    public void message(String label, byte[] data) {}

    @Override
    public void fail(AgentFault fault) {
        if (fault.closeReason().length() > 123) {
            throw new AssertionError("too long for a Close frame: " + fault);
        }
    }
}
