package starling.core.load;

import java.util.Locale;

/** How much CPU the media loops of a node have left ({@code docs/overload.md}). Crosses nodes. */
public enum LoadLevel {
    NORMAL,
    /** New channels go to other nodes, and channels are moved there. */
    BUSY,
    /** Joining clients are redirected or refused. */
    OVERLOADED;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
