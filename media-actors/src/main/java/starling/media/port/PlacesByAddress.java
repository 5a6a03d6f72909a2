package starling.media.port;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Places that may be lost to others, by the addresses of those who hold them, the newest last. Not thread safe. */
final class PlacesByAddress {
    private static final Deque<FairPlaces.Place> NONE = new ArrayDeque<>(0);

    private final Map<InetAddress, Deque<FairPlaces.Place>> places = new HashMap<>();
    private int size;

    void add(FairPlaces.Place place) {
        places.computeIfAbsent(place.client(), address -> new ArrayDeque<>()).add(place);
        size++;
    }

    /** False if it is not among them. */
    boolean remove(FairPlaces.Place place) {
        Deque<FairPlaces.Place> ofAddress = places.getOrDefault(place.client(), NONE);
        if (!ofAddress.remove(place)) {
            return false;
        }
        size--;
        if (ofAddress.isEmpty()) {
            places.remove(place.client());
        }
        return true;
    }

    int countOf(InetAddress client) {
        return places.getOrDefault(client, NONE).size();
    }

    int size() {
        return size;
    }

    /** How many would change hands if ever more addresses came. */
    int surplus() {
        return size - places.size();
    }

    /** The newest of the address with most, if these are at least two more than this client's. */
    Optional<FairPlaces.Place> surplusFor(InetAddress client) {
        if (surplus() == 0) {
            return Optional.empty(); // spares the search when each address has one place
        }
        Deque<FairPlaces.Place> most = places.values().stream().max(Comparator.comparingInt(Deque::size)).orElse(NONE);
        return most.size() < countOf(client) + 2 ? Optional.empty() : Optional.of(most.getLast());
    }
}
