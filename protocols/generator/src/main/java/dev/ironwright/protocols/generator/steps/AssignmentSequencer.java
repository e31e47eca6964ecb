package dev.ironwright.protocols.generator.steps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Converts a simultaneous update of several fields into sequential assignment statements.
final class AssignmentSequencer {

    private final List<Assignment> pendingAssignments;
    private final List<String> temporaryDeclarations = new ArrayList<>();
    private final List<String> assignmentStatements = new ArrayList<>();

    private final Set<String> usedNames;

    private AssignmentSequencer(List<Assignment> assignments, Set<String> usedNames) {
        this.usedNames = usedNames;
        pendingAssignments = new ArrayList<>(assignments);
    }

    /// An assignment to one field of a generated host.
    ///
    /// @param leftHandSide the left-hand side
    /// @param readFields the fields whose old values the right-hand side uses
    record Assignment(
            String fieldName,
            String leftHandSide,
            String typeName,
            String rightHandSide,
            Set<String> readFields) {}

    /// Orders the assignments so that no field is overwritten before it is read. Temporary
    /// variables break cycles.
    static List<String> toSequentialStatements(List<Assignment> assignments) {
        return toSequentialStatements(assignments, new HashSet<>());
    }

    /// @param usedNames the names that temporary variables must avoid, to which theirs are added
    static List<String> toSequentialStatements(
            List<Assignment> assignments, Set<String> usedNames) {
        return new AssignmentSequencer(assignments, usedNames).toStatements();
    }

    private List<String> toStatements() {
        while (!pendingAssignments.isEmpty()) {
            var safeAssignment =
                    pendingAssignments.stream().filter(this::isSafeToAssign).findFirst();
            if (safeAssignment.isPresent()) {
                pendingAssignments.remove(safeAssignment.get());
                assignmentStatements.add(
                        safeAssignment.get().leftHandSide()
                                + " = "
                                + safeAssignment.get().rightHandSide()
                                + ";");
            } else {
                moveToTemporary(
                        pendingAssignments.stream()
                                .filter(this::readsPendingField)
                                .findFirst()
                                .orElseThrow());
            }
        }
        temporaryDeclarations.addAll(assignmentStatements);
        return temporaryDeclarations;
    }

    private boolean isSafeToAssign(Assignment assignment) {
        return pendingAssignments.stream()
                .filter(otherAssignment ->
                        !otherAssignment.fieldName().equals(assignment.fieldName()))
                .noneMatch(otherAssignment ->
                        otherAssignment.readFields().contains(assignment.fieldName()));
    }

    private boolean readsPendingField(Assignment assignment) {
        return pendingFieldNames().stream()
                .anyMatch(name ->
                        !name.equals(assignment.fieldName())
                                && assignment.readFields().contains(name));
    }

    private void moveToTemporary(Assignment assignment) {
        usedNames.addAll(pendingFieldNames());
        var temporaryName =
                Names.pick(usedNames, "next" + Names.capitalized(assignment.fieldName()));
        usedNames.add(temporaryName);
        temporaryDeclarations.add(
                "%s %s = %s;"
                        .formatted(
                                assignment.typeName(), temporaryName, assignment.rightHandSide()));
        pendingAssignments.set(
                pendingAssignments.indexOf(assignment),
                new Assignment(
                        assignment.fieldName(),
                        assignment.leftHandSide(),
                        assignment.typeName(),
                        temporaryName,
                        Set.of()));
    }

    private Set<String> pendingFieldNames() {
        var fieldNames = new HashSet<String>();
        pendingAssignments.forEach(assignment -> fieldNames.add(assignment.fieldName()));
        return fieldNames;
    }
}
