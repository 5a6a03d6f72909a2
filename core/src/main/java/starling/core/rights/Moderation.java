package starling.core.rights;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import starling.core.id.ClientId;
import starling.core.json.Json;

/**
 * All that was decided in a session about its clients ({@code docs/rights.md}). It goes by their names, so it holds for each of their connections,
 * and when they come back.
 *
 * @param locked whether newcomers are refused
 * @param evicts whether the lock has met an unlocked session, whose participants never passed it
 */
public record Moderation(boolean locked, Map<ClientId, Ruling> rulings, boolean evicts, Admissions admissions) {
    public static final Moderation NONE = new Moderation(false, Map.of());
    /** Of its text, which fits a message between nodes also if each character is escaped there: a thousand clients. */
    public static final int MAX_BYTES = 96 << 10;

    public Moderation {
        rulings = Map.copyOf(rulings);
    }

    public Moderation(boolean locked, Map<ClientId, Ruling> rulings) {
        this(locked, rulings, false);
    }

    public Moderation(boolean locked, Map<ClientId, Ruling> rulings, boolean evicts) {
        this(locked, rulings, evicts, Admissions.NONE);
    }

    public Moderation with(Admissions next) {
        return new Moderation(locked, rulings, evicts, next);
    }

    /** The decisions of two sessions; the stricter one wins a conflict. Those of the other are taken as far as they fit: bans first, invitations last. */
    public Moderation combine(Moderation other) {
        Map<ClientId, Ruling> all = new HashMap<>(rulings);
        boolean evicting = evicts || other.evicts || locked != other.locked;
        Admissions combined = admissions.combine(other.admissions);
        int room = MAX_BYTES - new Moderation(locked, rulings, evicting, combined).bytes();
        for (ClientId client : other.rulings.keySet().stream()
                .sorted(Comparator.comparing((ClientId each) -> !other.of(each).bars())
                        .thenComparing(each -> other.of(each).uninvited().equals(Ruling.NONE))
                        .thenComparing(ClientId::value))
                .toList()) {
            Ruling both = of(client).stricter(other.of(client));
            int growth = entryBytes(client, both) - (rulings.containsKey(client) ? entryBytes(client, of(client)) : 0);
            if (growth <= room) {
                room -= growth;
                all.put(client, both);
            }
        }
        return new Moderation(locked || other.locked, all, evicting, combined);
    }

    /** With its comma. */
    private static int entryBytes(ClientId client, Ruling ruling) {
        return new Moderation(false, Map.of(client, ruling)).bytes() - NONE.bytes() + 1;
    }

    public Ruling of(ClientId client) {
        return rulings.getOrDefault(client, Ruling.NONE);
    }

    /** @param given the rights that the connection has entered with */
    public Standing standing(ClientId client, Rights given) {
        Ruling ruling = of(client);
        return new Standing(given.with(right -> ruling.rights().getOrDefault(right.text(), given.has(right))),
                ruling.mutes());
    }

    /** Whether a client is a moderator now. */
    public boolean moderates(ClientId client, Rights given) {
        return standing(client, given).rights().moderate() && !of(client).bars();
    }

    /** Whether the lock keeps a connection out. Moderators have to get in to open it, and who is hidden disturbs nobody. */
    public boolean locksOut(ClientId client, Rights given) {
        return locked && !of(client).invites() && !given.hidden() && !standing(client, given).rights().moderate();
    }

    /** The same for a joining client. */
    public boolean locksOut(ClientId client, Rights given, Identity identity) {
        return locked && (identity.isNewToLock(client) ? new Moderation(true, Map.of()) : this).locksOut(client, given);
    }

    /**
     * Whether a joining client has to wait. A lock's {@code enter: true} does not count, because it outlasts a kick.
     *
     * @param chosen whether this very connection was admitted. A guest with an invalid ticket or an id of its own choice needs that
     */
    public boolean holds(ClientId client, Rights given, Identity identity, boolean chosen) {
        Optional<Boolean> claim = identity.waiting().claim();
        if (!claim.map(waits -> waits && admissions.enabled().orElse(true))
                .orElse(admissions.isOn() && !given.hidden())) {
            return false;
        }
        boolean known = chosen || !(identity.waiting().ownId() || identity.isNewToLock(client));
        return !(known ? moderates(client, given) || admissions.admitted().contains(client) : given.moderate());
    }

    /** The same with another ruling for each of these. */
    Moderation with(Collection<ClientId> clients, UnaryOperator<Ruling> change) {
        Map<ClientId, Ruling> all = new HashMap<>(rulings);
        clients.forEach(client -> all.put(client, change.apply(of(client))));
        all.values().removeIf(Ruling.NONE::equals);
        return new Moderation(locked, all, evicts, admissions);
    }

    public ObjectNode json() {
        ObjectNode json = Json.object().put("locked", locked);
        ArrayNode clients = json.putArray("clients");
        rulings.keySet().stream().sorted(Comparator.comparing(ClientId::value))
                .forEach(client -> of(client).putInto(clients.addObject().put("client_id", client.value())));
        return json;
    }

    /** As it crosses nodes. A node of b07657a0 reads a waiting room as a lock, and so lets no guest in. */
    public String text() {
        ObjectNode json = evicts ? json().put("evicts", true) : json();
        if (!admissions.equals(Admissions.NONE)) {
            json.put("locked", locked || admissions.isOn()).set("waiting_room",
                    admissions.json().put("locked", locked));
        }
        return Json.writeText(json);
    }

    public int bytes() {
        return text().getBytes(StandardCharsets.UTF_8).length;
    }

    /** Empty: it is no {@link #text}. */
    public static Optional<Moderation> parse(String text) {
        return Json.readObject(text).map(json -> {
            Map<ClientId, Ruling> rulings = new HashMap<>();
            for (JsonNode client : json.path("clients")) {
                String name = client.path("client_id").asText();
                if (ClientId.isValid(name)) {
                    rulings.put(new ClientId(name), Ruling.read(client));
                }
            }
            JsonNode room = json.path("waiting_room");
            return new Moderation((room.isObject() ? room : json).path("locked").booleanValue(), rulings,
                    json.path("evicts").booleanValue(), Admissions.read(room));
        });
    }
}
