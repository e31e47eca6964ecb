package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Gap;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Checks that only a host's actions, factory and constructors can change it or send.
record Encapsulation(Program export, HostClass host) {

    /// @param entryPoints the methods that have obligations of their own
    Optional<Gap> findGap(List<Method> entryPoints) {
        if (!Modifier.isFinal(host.type.getModifiers())) {
            return Gap.of("the class is not final");
        }
        var dependencies = host.dependencyFields().toList();
        for (var field : host.fields().toList()) {
            boolean isDependency = dependencies.contains(field);
            if ((isDependency || host.stateFields.contains(field.getName()))
                    && !Modifier.isPrivate(field.getModifiers())) {
                return Gap.of("the field %s is not private".formatted(field.getName()));
            }
            if (isDependency && !Modifier.isFinal(field.getModifiers())) {
                return Gap.of("the field %s is not final".formatted(field.getName()));
            }
        }
        var proved =
                entryPoints.stream()
                        .flatMap(it -> export.code(host.type, export.signature(it)).stream())
                        .toList();
        return changingMethods().stream()
                .filter(it -> !it.isPrivate() && !proved.contains(it))
                .findFirst()
                .flatMap(it -> Gap.of(it + " can change the host or send, but is not an action"));
    }

    /// Returns the methods that assign a field of the state or use the outbox, even indirectly.
    /// Private members are accessible to all classes of the host's nest.
    private Set<MethodCode> changingMethods() {
        var methods =
                Stream.of(host.type.getNestMembers())
                        .flatMap(it -> export.declaredCode(it).values().stream())
                        .map(Supplier::get)
                        .filter(it -> !(it.owner == host.type && it.name.equals("<init>")))
                        .toList();
        var changing = new LinkedHashSet<MethodCode>();
        for (int known = -1; known < changing.size(); ) {
            known = changing.size();
            for (var method : methods) {
                if (method.instructions.stream().anyMatch(it -> changes(it, changing))) {
                    changing.add(method);
                }
            }
        }
        return changing;
    }

    private boolean changes(Instruction instruction, Set<MethodCode> changing) {
        return switch (instruction) {
            case FieldInstruction it when export.load(it.owner().asSymbol()) == host.type ->
                    it.opcode() == Opcode.PUTFIELD
                            ? host.stateFields.contains(it.name().stringValue())
                            : export.shared(it.typeSymbol().descriptorString())
                                    .equals("Lapi.Outbox;");
            case InvokeInstruction it ->
                    isAmong(
                            changing,
                            it.owner().asSymbol(),
                            it.name().stringValue(),
                            it.typeSymbol());
            case InvokeDynamicInstruction it ->
                    it.bootstrapArgs().stream()
                            .anyMatch(argument ->
                                    argument instanceof DirectMethodHandleDesc handle
                                            && handle.lookupDescriptor().startsWith("(")
                                            && isAmong(
                                                    changing,
                                                    handle.owner(),
                                                    handle.methodName(),
                                                    MethodTypeDesc.ofDescriptor(
                                                            handle.lookupDescriptor())));
            default -> false;
        };
    }

    private static boolean isAmong(
            Set<MethodCode> methods, ClassDesc owner, String name, MethodTypeDesc type) {
        return methods.stream()
                .anyMatch(it ->
                        it.name.equals(name)
                                && it.type.equals(type)
                                && it.owner.descriptorString().equals(owner.descriptorString()));
    }
}
