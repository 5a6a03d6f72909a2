package starling.media.port;

import java.net.InetAddress;
import java.util.Optional;

/**
 * A number of places that nobody can keep others out of. While it is not known whether a client may enter, and then until he
 * uses his place, he may lose it to one of another address: whoever has most loses first. Somebody who is not admitted yet takes
 * nothing from those who are; he may ask as long as there is a place that would be his if he were. Thread safe.
 */
public final class FairPlaces {
    private final PlacesByAddress asking = new PlacesByAddress();
    /** Admitted, but not in use yet. */
    private final PlacesByAddress unused = new PlacesByAddress();
    /** All who are admitted. */
    private int admitted;
    private int allowed;

    /** A client's place, until he is refused or goes. */
    public final class Place {
        private final InetAddress client;
        private final Runnable displaced;
        private boolean held = true;

        private Place(InetAddress client, Runnable displaced) {
            this.client = client;
            this.displaced = displaced;
        }

        InetAddress client() {
            return client;
        }

        /** The client may enter. False if the place is lost. */
        public boolean admit() {
            synchronized (FairPlaces.this) {
                if (!asking.remove(this)) {
                    return held;
                }
                if (admitted >= allowed && !unused.surplusFor(client).map(Place::lose).orElse(false)) {
                    held = false;
                    displaced.run();
                    return false;
                }
                admitted++;
                unused.add(this);
                return true;
            }
        }

        /** The client uses the place: nobody else gets it. False if somebody has it already. */
        public boolean keep() {
            synchronized (FairPlaces.this) {
                admit();
                unused.remove(this);
                return held;
            }
        }

        /** Gives the place back; a second time, or if it was lost, nothing. */
        public void release() {
            synchronized (FairPlaces.this) {
                if (held && !asking.remove(this)) {
                    unused.remove(this);
                    admitted--;
                }
                held = false;
            }
        }

        private boolean lose() {
            release();
            displaced.run();
            return true;
        }
    }

    public FairPlaces(int places) {
        this.allowed = places;
    }

    /** Changes how many there are. Those who are in stay in. */
    synchronized void allow(int places) {
        allowed = places;
    }

    /**
     * Takes a place for a client of whom it is not known yet whether he may enter.
     *
     * @param displaced told if the place is lost to another client; must not block
     */
    public synchronized Optional<Place> take(InetAddress client, Runnable displaced) {
        if (admitted + asking.size() >= allowed && !makesRoom(client)) {
            return Optional.empty();
        }
        Place place = new Place(client, displaced);
        asking.add(place);
        return Optional.of(place);
    }

    synchronized int askingFrom(InetAddress client) {
        return asking.countOf(client);
    }

    /** Places of clients that are not admitted yet, or do not use them yet. */
    synchronized int pending() {
        return asking.size() + unused.size();
    }

    private boolean makesRoom(InetAddress client) {
        if (admitted > allowed) {
            return false;
        }
        return asking.surplusFor(client).map(Place::lose).orElseGet(
                () -> asking.size() < allowed - admitted + unused.surplus() && unused.surplusFor(client).isPresent());
    }

    /** Those taken; who asks for one that somebody else has until he is admitted is not counted. */
    synchronized int count() {
        return Math.max(admitted, Math.min(admitted + asking.size(), allowed));
    }

    /** How many of {@link #count} may be lost to clients of other addresses: while there are such, there is room. */
    synchronized int displaceable() {
        int claimed = admitted + asking.size() - count();
        return admitted > allowed ? 0 : Math.max(0, asking.surplus() + unused.surplus() - claimed);
    }
}
