package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.internal.bytecode.MemberName;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/// The record components that a model's safety claims may read. The result only guides a random
/// search, so it may be incomplete.
final class ClaimFields {

    private final Set<MemberName> fields = new HashSet<>();

    ClaimFields(Model model) {
        var roots = Stream.<MemberName>builder();
        for (var claim : model.claims()) {
            if (Stream.of(Temporal.class, Reachable.class, Constraint.class, Final.class)
                    .noneMatch(claim::is)) {
                for (var method : claim.record().getDeclaredMethods()) {
                    roots.add(MemberName.of(claim.record(), method.getName()));
                }
            }
        }
        var classes = new ModelClassIndex(model.type());
        var methods =
                classes.reachableMembers(
                        roots.build(), it -> classes.codeOf(it).flatMap(MemberName::calledBy));
        for (var element : methods.stream().flatMap(classes::codeOf).toList()) {
            if (element instanceof FieldInstruction it && it.opcode() == Opcode.GETFIELD) {
                fields.add(MemberName.of(it.field()));
            }
        }
    }

    boolean contains(RecordComponent component) {
        return fields.contains(MemberName.of(component.getDeclaringRecord(), component.getName()));
    }
}
