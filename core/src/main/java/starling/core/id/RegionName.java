package starling.core.id;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The syntax of a region's name. It has no capitals, so that two spellings cannot become two regions. */
@NullMarked
public final class RegionName {
    public static final String EXPECTED = "1 to 32 small letters, digits and hyphens, for example eu-west";
    private static final Pattern FORM = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

    private RegionName() {}

    public static boolean isValid(String name) {
        return FORM.matcher(name).matches();
    }

    /** @param allowed empty if all regions are */
    public static boolean isAllowed(String region, List<String> allowed) {
        return allowed.isEmpty() || allowed.contains(region);
    }
}
