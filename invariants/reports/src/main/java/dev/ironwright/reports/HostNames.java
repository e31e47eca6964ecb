package dev.ironwright.reports;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.regex.Pattern;

/// Abbreviates lists of host names: three consecutive acceptors become `acceptor0…2`.
public final class HostNames {

    private static final int NO_INDEX = -1;

    private static final Pattern ROLE_AND_INDEX = Pattern.compile("(.*?)(\\d{1,9})");

    private HostNames() {}

    /// A range of hosts with the same role and consecutive indices.
    private record HostRange(String role, int firstIndex, int lastIndex) {

        static HostRange of(String name) {
            var matcher = ROLE_AND_INDEX.matcher(name);
            if (!matcher.matches()) {
                return new HostRange(name, NO_INDEX, NO_INDEX);
            }
            var index = Integer.parseInt(matcher.group(2));
            return new HostRange(matcher.group(1), index, index);
        }

        boolean isFollowedBy(HostRange nextRange) {
            return firstIndex != NO_INDEX
                    && role.equals(nextRange.role)
                    && lastIndex + 1 == nextRange.firstIndex;
        }

        String text() {
            return switch (lastIndex - firstIndex) {
                case 0 -> firstIndex == NO_INDEX ? role : role + firstIndex;
                case 1 -> role + firstIndex + ", " + role + lastIndex;
                default -> role + firstIndex + "…" + lastIndex;
            };
        }
    }

    /// Joins the names in order, abbreviating ranges of three or more.
    public static String abbreviate(Collection<String> names) {
        var ranges = new ArrayList<HostRange>();
        for (var name : names) {
            var nextRange = HostRange.of(name);
            if (!ranges.isEmpty() && ranges.getLast().isFollowedBy(nextRange)) {
                var previousRange = ranges.removeLast();
                ranges.add(
                        new HostRange(
                                previousRange.role(),
                                previousRange.firstIndex(),
                                nextRange.lastIndex()));
            } else {
                ranges.add(nextRange);
            }
        }
        return ranges.stream().map(HostRange::text).collect(joining(", "));
    }
}
