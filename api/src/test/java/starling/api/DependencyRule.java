package starling.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One row of {@code dependency-rules.txt}, whose head explains the format. Class names are given without {@code starling.}. */
record DependencyRule(String reason, Names users, String verb, Names used) {
    private static final Pattern OURS = Pattern.compile("(core|media|cluster|api|load)(\\..*)?");

    static List<DependencyRule> parse(String table) {
        List<DependencyRule> rules = new ArrayList<>();
        String reason = "";
        for (String line : table.replaceAll("\n +", " ").split("\n")) {
            if (line.startsWith("#")) {
                reason = line.substring(1).strip();
            } else if (!line.isBlank()) {
                String[] cells = line.split("\\s*\\|\\s*", -1);
                if (cells.length != 3) {
                    throw new IllegalArgumentException("expected three cells in the row: " + line);
                }
                rules.add(new DependencyRule(reason, Names.parse(cells[0]), cells[1], Names.parse(cells[2])));
            }
        }
        return rules;
    }

    static boolean isOurs(String name) {
        return OURS.matcher(name).matches();
    }

    boolean forbids(String user, String target) {
        return switch (verb) {
            case "uses only" -> users.has(user) && isOurs(target) && !users.has(target) && !used.has(target);
            case "never uses" -> users.has(user) && used.has(target);
            case "alone uses" -> used.has(target) && !users.has(user) && !used.has(user);
            default -> throw new IllegalArgumentException("expected uses only, never uses or alone uses: " + verb);
        };
    }

    Stream<String> names() {
        return Stream.of(users.included, users.excluded, used.included, used.excluded).flatMap(List::stream);
    }

    @Override
    public String toString() {
        return users.text + " | " + verb + " | " + used.text;
    }

    /** The classes that one cell names. */
    record Names(String text, List<String> included, List<String> excluded) {
        private static final Pattern BRACES = Pattern.compile("(.*)\\{(.*)}");

        static Names parse(String cell) {
            String[] parts = cell.split(" except ", 2);
            return new Names(cell, expand(parts[0]), parts.length == 1 ? List.of() : expand(parts[1]));
        }

        private static List<String> expand(String names) {
            return Arrays.stream(names.split(" +")).flatMap(name -> {
                Matcher braces = BRACES.matcher(name);
                return braces.matches()
                        ? Arrays.stream(braces.group(2).split(",")).map(end -> braces.group(1) + end)
                        : Stream.of(name);
            }).toList();
        }

        boolean has(String type) {
            return included.stream().anyMatch(name -> covers(name, type))
                    && excluded.stream().noneMatch(name -> covers(name, type));
        }

        static boolean covers(String name, String type) {
            if (name.endsWith("*")) {
                int length = name.length() - 1;
                return type.regionMatches(0, name, 0, length) && type.indexOf('.', length) > 0;
            }
            return type.startsWith(name) && (type.length() == name.length() || type.charAt(name.length()) == '.');
        }
    }
}
