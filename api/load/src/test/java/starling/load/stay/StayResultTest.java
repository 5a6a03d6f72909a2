package starling.load.stay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class StayResultTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void shouldTellForHowLongPeopleWereAway() throws Exception {
        StayResult result = new StayResult(2, false);
        result.heard(9 * SECOND, false);
        result.begin();
        result.heard(SECOND / 50, false);
        result.ended(false, "closed by the server: 1000 SERVER-SHUTDOWN");
        result.ended(true, "cannot connect");
        result.heard(SECOND / 2, true);
        result.heard(2 * SECOND, false);
        result.over(2, 0);

        JsonNode json = new ObjectMapper().readTree(result.json());
        assertEquals("2 1 500.0 2000.0", json.get("there") + " " + json.get("connected_again") + " "
                + json.get("away_max_ms") + " " + json.get("silence_max_ms"));
        assertTrue(result.text().contains("ended   1 x closed by the server: 1000 SERVER-SHUTDOWN"), result.text());
        assertTrue(result.text().contains("failed  1 x cannot connect"), result.text());
        assertTrue(result.passed(2));
        assertFalse(result.passed(1));
    }

    @Test
    void shouldTellOfMovesAndFailForAPictureThatStoodTooLong() throws Exception {
        StayResult result = new StayResult(2, true);
        result.moves().notified("connection.created");
        result.begin();
        result.moves().followed(true);
        result.moves().followed(true);
        result.moves().followed(false);
        result.moves().notified("connection.destroyed");
        result.moves().pauses().sound().add(SECOND / 10);
        result.moves().pauses().picture().add(2 * SECOND);
        result.over(2, 0);

        JsonNode json = new ObjectMapper().readTree(result.json());
        assertEquals("2 1 100.0 2000.0 {\"connection.destroyed\":1}",
                json.get("moves_followed") + " " + json.get("restarts_in_place") + " " + json.get("sound_pause_max_ms")
                        + " " + json.get("picture_pause_max_ms") + " " + json.get("notified"));
        assertTrue(result.text().contains("2 moves followed, 1 restarts of ICE in place"), result.text());
        assertTrue(result.passed(2));
        assertFalse(result.passed(1));
    }

    @Test
    void shouldNotPassWithoutEverybody() {
        StayResult result = new StayResult(2, false);
        result.over(1, 0);

        assertFalse(result.passed(5));
    }
}
