package starling.core.terms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilters;
import starling.core.member.RecordingTerms;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;
import starling.core.member.SpotlightTerms;

/**
 * Reads the answer to {@code session.created} ({@code docs/webhooks.md}, "Session webhook"): nothing at all, or a JSON object.
 *
 * @param terms of the session; {@link SessionTerms#NONE} if there is a problem
 * @param recording that is to begin with it; empty: none
 * @param problem why the answer is no answer; empty if it is one
 * @param ignored items that mean nothing here, at most {@link IgnoredItems#MAX}
 */
public record SessionAnswer(SessionTerms terms, Optional<RecordingTerms> recording, String problem,
        List<String> ignored) {
    private static final String MAX_CONNECTIONS = "trial_max_connections";
    private static final String METADATA = "session_metadata";
    private static final String STREAMING = "audio_streaming";
    private static final String RECORDING = "recording";
    public static final Set<String> KNOWN = Set.of(MAX_CONNECTIONS, METADATA, SpotlightTerms.NUMBER, FilterReader.ONE,
            FilterReader.MANY, STREAMING, STREAMING + "_auto",
            RECORDING, RECORDING + "_expire_time", RECORDING + "_split_duration", RECORDING + "_split_only",
            RECORDING + "_metadata", RECORDING + "_format", RECORDING + "_compose");

    public SessionAnswer {
        ignored = List.copyOf(ignored);
    }

    /**
     * @param body of a 2xx answer
     * @param limits of recordings
     */
    public static SessionAnswer read(String body, RecordingTerms.Limits limits) {
        if (body.isBlank() || JsonText.parse(body).filter(JsonText::isEmptyList).isPresent()) {
            return new SessionAnswer(SessionTerms.NONE, Optional.empty(), "", List.of());
        }
        Optional<ObjectNode> object = Json.readMembers(body,
                name -> name.equals(METADATA) || name.equals(RECORDING + "_metadata"));
        if (object.isEmpty()) {
            return failed(Json.noObject(body));
        }
        Fields answer = new Fields(object.get());
        int max = answer.number(MAX_CONNECTIONS, 1, SessionTerms.MAX_CONNECTIONS).orElse(0);
        String metadata = metadata(answer);
        String filters = FilterReader.read(answer).map(ForwardingFilters::text).orElse("");
        Optional<SessionSpotlight> spotlight = SpotlightOverrides.number(answer)
                .map(number -> new SessionSpotlight(number, true, 0));
        Optional<RecordingTerms> recording = answer.flag(RECORDING, false)
                ? Optional.of(RecordingTerms.read(answer, RECORDING + "_", limits))
                : Optional.empty();
        // Streams come and go with those who speak in any case, so the two mean the same. Released versions took any value.
        boolean auto = answer.any(STREAMING + "_auto").booleanValue();
        SessionTerms terms = new SessionTerms(max, metadata, filters, "", spotlight,
                answer.any(STREAMING).booleanValue() || auto);
        return answer.problem().map(SessionAnswer::failed).orElseGet(
                () -> new SessionAnswer(terms, recording, "", IgnoredItems.of(object.get(), KNOWN, Set.of())));
    }

    private static String metadata(Fields answer) {
        String text = answer.json(METADATA).toString();
        if (text.length() > SessionTerms.MAX_METADATA_CHARS) {
            answer.blame(METADATA);
        }
        return text;
    }

    private static SessionAnswer failed(String problem) {
        return new SessionAnswer(SessionTerms.NONE, Optional.empty(), problem, List.of());
    }
}
