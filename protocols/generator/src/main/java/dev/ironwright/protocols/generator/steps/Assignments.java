package dev.ironwright.protocols.generator.steps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Converts a simultaneous update of several fields into sequential assignment statements.
final class Assignments {

    private final List<Assignment> pendingAssignments;
    private final List<String> temporaries = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    private Assignments(List<Assignment> assignments) {
        pendingAssignments = new ArrayList<>(assignments);
    }

    /// An assignment to one field of a generated host.
    ///
    /// @param target the left-hand side
    /// @param reads the fields whose old values the right-hand side uses
    record Assignment(String field, String target, String type, String value, Set<String> reads) {}

    /// Orders the assignments so that no field is overwritten before it is read. Temporary
    /// variables break cycles.
    static List<String> inOrder(List<Assignment> assignments) {
        return new Assignments(assignments).toStatements();
    }

    private List<String> toStatements() {
        while (!pendingAssignments.isEmpty()) {
            var next = pendingAssignments.stream().filter(this::isReadByNoOther).findFirst();
            if (next.isPresent()) {
                pendingAssignments.remove(next.get());
                lines.add(next.get().target() + " = " + next.get().value() + ";");
            } else {
                moveToTemporary(pendingAssignments.getFirst());
            }
        }
        temporaries.addAll(lines);
        return temporaries;
    }

    private boolean isReadByNoOther(Assignment assignment) {
        return pendingAssignments.stream()
                .filter(other -> !other.field().equals(assignment.field()))
                .noneMatch(other -> other.reads().contains(assignment.field()));
    }

    private void moveToTemporary(Assignment first) {
        var name = Names.pick(names(), "next" + Names.capitalized(first.field()));
        temporaries.add("%s %s = %s;".formatted(first.type(), name, first.value()));
        pendingAssignments.set(
                0, new Assignment(first.field(), first.target(), first.type(), name, Set.of()));
    }

    private Set<String> names() {
        var names = new HashSet<String>();
        pendingAssignments.forEach(each -> names.add(each.field()));
        return names;
    }
}
