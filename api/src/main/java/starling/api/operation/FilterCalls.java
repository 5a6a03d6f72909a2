package starling.api.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import starling.cluster.ChannelOperations;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.FilterChange;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilter;
import starling.core.member.ForwardingFilters;
import starling.media.features.filters.ChangeFilters;
import starling.media.features.filters.FilterRequest;

/**
 * Creates, updates and deletes forwarding filters of a channel or of a connection; answers with the ids and the filter as it is
 * now ({@code docs/api.md}, "Forwarding filters").
 */
record FilterCalls(Owner owner, ChannelOperations channels) {
    private static final String NAME = "name";
    private static final String NEW_VERSION = "new_version";
    private static final List<String> ACTIONS = List.of("block", "allow");

    List<Operation> all() {
        return List.of(change("Sora_20230628.CreateChannelForwardingFilter", FilterChange.Kind.CREATE, false),
                change("Sora_20230628.UpdateChannelForwardingFilter", FilterChange.Kind.UPDATE, false),
                change("Sora_20230628.DeleteChannelForwardingFilter", FilterChange.Kind.DELETE, false),
                change("Sora_20230628.CreateConnectionForwardingFilter", FilterChange.Kind.CREATE, true),
                change("Sora_20230628.UpdateConnectionForwardingFilter", FilterChange.Kind.UPDATE, true),
                change("Sora_20230628.DeleteConnectionForwardingFilter", FilterChange.Kind.DELETE, true),
                new FilterList(owner, channels.members()).operation());
    }

    private Operation change(String target, FilterChange.Kind kind, boolean ofConnection) {
        return Operation.changing(target, parameters(kind, ofConnection), body -> {
            ChannelId channel = Ids.channel(body);
            FilterChange change = change(kind, body);
            if (ofConnection) {
                ConnectionId connection = Ids.connection(body);
                return owner.check(connection)
                        .thenCompose(here -> channels.askHere(channel, new FilterRequest.Change(connection, change)))
                        .thenApply(outcome -> answer(body, kind, ofConnection, change,
                                outcome.orElseThrow(() -> Ids.noConnection(body))));
            }
            return owner.check(channel).thenCompose(here -> channels.ask(channel, new ChangeFilters(change)))
                    .thenApply(outcome -> answer(body, kind, ofConnection, change,
                            outcome.orElseThrow(() -> Ids.noChannel(channel.value()))));
        });
    }

    private static Parameters parameters(FilterChange.Kind kind, boolean ofConnection) {
        List<Parameters.Parameter> all = new ArrayList<>(List.of(Ids.CHANNEL));
        if (ofConnection) {
            all.add(Ids.CONNECTION);
        }
        if (kind != FilterChange.Kind.DELETE) {
            all.add(Parameters.Parameter.oneOf("action", ACTIONS));
            all.add(new Parameters.Parameter("rules", Parameters.Type.ARRAY));
            all.add(Parameters.Parameter.optional("priority", Parameters.Type.INTEGER));
            all.add(Parameters.Parameter.optional("version", Parameters.Type.STRING));
            all.add(Parameters.Parameter.optional("metadata", Parameters.Type.ANY));
        }
        if (kind == FilterChange.Kind.UPDATE) {
            all.add(Parameters.Parameter.optional(NEW_VERSION, Parameters.Type.STRING));
        }
        all.add(Parameters.Parameter.optional(NAME, Parameters.Type.STRING));
        return new Parameters(all);
    }

    private static FilterChange change(FilterChange.Kind kind, ObjectNode parameters) {
        if (kind == FilterChange.Kind.DELETE) {
            return FilterChange.delete(parameters.has(NAME)
                    ? parameters.get(NAME).textValue()
                    : ForwardingFilter.DEFAULT_NAME);
        }
        FilterReader.Reading reading = FilterReader.read(parameters);
        ForwardingFilter filter = reading.filter()
                .orElseThrow(() -> new OperationException(OperationError.INVALID_FORWARDING_FILTER,
                        reading.blamed() + ": wrong (expected: as docs/api.md says)"));
        Optional<String> newVersion = Optional.ofNullable(parameters.get(NEW_VERSION)).map(JsonNode::textValue);
        if (newVersion.filter(text -> text.length() > FilterReader.MAX_VERSION).isPresent()) {
            throw new OperationException(OperationError.INVALID_FORWARDING_FILTER, NEW_VERSION
                    + ": too long (expected: <= " + FilterReader.MAX_VERSION + " characters)");
        }
        return kind == FilterChange.Kind.CREATE
                ? FilterChange.create(filter)
                : FilterChange.update(filter, newVersion);
    }

    private static JsonNode answer(ObjectNode parameters, FilterChange.Kind kind, boolean ofConnection,
            FilterChange change,
            FilterChange.Outcome outcome) {
        outcome.problem().ifPresent(problem -> {
            throw refusal(problem);
        });
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set(Ids.CHANNEL_ID, parameters.get(Ids.CHANNEL_ID));
        if (ofConnection) {
            json.set(Ids.CONNECTION_ID, parameters.get(Ids.CONNECTION_ID));
        }
        return kind == FilterChange.Kind.DELETE
                ? json.put(NAME, change.name())
                : json.setAll(outcome.filters().find(change.name()).orElseThrow().json());
    }

    private static OperationException refusal(FilterChange.Problem problem) {
        return switch (problem) {
            case NOT_FOUND -> new OperationException(OperationError.FORWARDING_FILTER_NOT_FOUND,
                    "name: there is no such filter (expected: one that was created)");
            case ALREADY_EXISTS -> new OperationException(OperationError.FORWARDING_FILTER_ALREADY_EXISTS,
                    "name: there is such a filter (expected: another name, or an update)");
            case VERSION_MISMATCH -> new OperationException(OperationError.FORWARDING_FILTER_VERSION_MISMATCH,
                    "version: not that of the filter (expected: the version it has now)");
            case TOO_LARGE -> new OperationException(OperationError.FORWARDING_FILTERS_TOO_LARGE,
                    "the filters together (expected: <= " + ForwardingFilters.MAX_FILTERS + ", and <= "
                            + ForwardingFilters.MAX_CHARS + " characters as JSON)");
        };
    }
}
