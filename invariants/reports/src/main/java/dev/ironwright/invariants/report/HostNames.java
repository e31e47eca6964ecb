package dev.ironwright.invariants.report;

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
    private record HostRange(String role, int first, int last) {

        static HostRange of(String name) {
            var match = ROLE_AND_INDEX.matcher(name);
            if (!match.matches()) {
                return new HostRange(name, NO_INDEX, NO_INDEX);
            }
            var index = Integer.parseInt(match.group(2));
            return new HostRange(match.group(1), index, index);
        }

        boolean isFollowedBy(HostRange next) {
            return first != NO_INDEX && role.equals(next.role) && last + 1 == next.first;
        }

        String text() {
            return switch (last - first) {
                case 0 -> first == NO_INDEX ? role : role + first;
                case 1 -> role + first + ", " + role + last;
                default -> role + first + "…" + last;
            };
        }
    }

    /// Joins the names in order, abbreviating ranges of three or more.
    public static String brief(Collection<String> names) {
        var ranges = new ArrayList<HostRange>();
        for (var name : names) {
            var next = HostRange.of(name);
            if (!ranges.isEmpty() && ranges.getLast().isFollowedBy(next)) {
                var previous = ranges.removeLast();
                ranges.add(new HostRange(previous.role(), previous.first(), next.last()));
            } else {
                ranges.add(next);
            }
        }
        return ranges.stream().map(HostRange::text).collect(joining(", "));
    }
}
