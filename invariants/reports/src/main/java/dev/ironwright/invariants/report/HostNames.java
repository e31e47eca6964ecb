package dev.ironwright.invariants.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.regex.Pattern;

/// Abbreviates lists of host names: three consecutive acceptors become `acceptor0…2`.
public final class HostNames {

    private static final int NO_PLACE = -1;

    private static final Pattern NAME = Pattern.compile("(.*?)(\\d{1,9})");

    private HostNames() {}

    /// A range of hosts with the same role and consecutive indices.
    private record Run(String role, int first, int last) {

        static Run of(String name) {
            var match = NAME.matcher(name);
            if (!match.matches()) {
                return new Run(name, NO_PLACE, NO_PLACE);
            }
            var place = Integer.parseInt(match.group(2));
            return new Run(match.group(1), place, place);
        }

        boolean isFollowedBy(Run next) {
            return first != NO_PLACE && role.equals(next.role) && last + 1 == next.first;
        }

        String words() {
            return switch (last - first) {
                case 0 -> first == NO_PLACE ? role : role + first;
                case 1 -> role + first + ", " + role + last;
                default -> role + first + "…" + last;
            };
        }
    }

    /// Joins the names in order, abbreviating ranges of three or more.
    public static String brief(Collection<String> names) {
        var runs = new ArrayList<Run>();
        for (var name : names) {
            var next = Run.of(name);
            if (!runs.isEmpty() && runs.getLast().isFollowedBy(next)) {
                var begun = runs.removeLast();
                runs.add(new Run(begun.role(), begun.first(), next.last()));
            } else {
                runs.add(next);
            }
        }
        return runs.stream().map(Run::words).collect(joining(", "));
    }
}
