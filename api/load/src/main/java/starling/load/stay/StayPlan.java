package starling.load.stay;

import java.time.Duration;
import starling.load.client.ClientRole;

/**
 * The clients of a {@link StayRun}.
 *
 * @param people in each channel
 * @param broadcast whether the first of each channel only sends, and the others only receive
 * @param browser whether they negotiate as Chromium does
 * @param talkingPercent of the senders; the others send silence with DTX
 * @param pace between two joins
 */
public record StayPlan(int channels, int people, boolean broadcast, boolean browser, int talkingPercent,
        Duration pace) {
    int connections() {
        return channels * people;
    }

    /** Each channel gets its first client before any gets its second. */
    ClientRole role(int client) {
        if (!broadcast) {
            return ClientRole.SENDRECV;
        }
        return client < channels ? ClientRole.SENDONLY : ClientRole.RECVONLY;
    }

    /** Spreads those who talk evenly over the clients' numbers. */
    boolean isSilent(int number) {
        return (number + 1) * talkingPercent / 100 == number * talkingPercent / 100;
    }
}
