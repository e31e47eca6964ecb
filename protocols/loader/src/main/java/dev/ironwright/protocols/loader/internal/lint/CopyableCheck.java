package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.CopyMethods;
import dev.ironwright.protocols.loader.internal.instrument.ClassHierarchy;
import dev.ironwright.protocols.loader.internal.instrument.CopyCall;
import dev.ironwright.protocols.loader.internal.lint.ReachableCode.LocatedInstruction;
import dev.ironwright.protocols.model.Mistake;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds incorrect uses of [Copyable] in bytecode. Where the loader compiles the source, it has
/// already checked the arguments of `with` against their generic types.
final class CopyableCheck {

    private CopyableCheck() {}

    static List<Mistake> findErrors(ModelClasses classes, ReachableCode reachableCode) {
        var errors = new ArrayList<Mistake>();
        classes.allClasses().forEach(type -> checkDeclaration(type).ifPresent(errors::add));
        var loader = classes.protocolClass().getClassLoader();
        var hierarchy = new ClassHierarchy(name -> ClassFiles.read(loader, name));
        var instructions = reachableCode.instructions();
        instructions.stream()
                .filter(located -> isCopy(located.instruction()))
                .map(LocatedInstruction::declaringClass)
                .distinct()
                .forEach(type -> errors.addAll(checkArguments(type, hierarchy)));
        for (int i = 0; i < instructions.size(); i++) {
            if (isCopy(instructions.get(i).instruction()) && isPopped(instructions, i)) {
                errors.add(
                        new Mistake(
                                Mistake.Kind.MALFORMED,
                                instructions.get(i).site(),
                                "the result of with(…) is discarded",
                                "with returns a copy and does not change the record. Return the"
                                        + " result or assign it."));
            }
        }
        return errors;
    }

    /// Returns true for a call of `with`, whether or not it has been rewritten.
    static boolean isCopy(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && (call.name().stringValue().startsWith(CopyMethods.GENERATED_PREFIX)
                        || CopyMethods.isReflective(
                                call.owner().asSymbol(),
                                call.name().stringValue(),
                                call.typeSymbol()));
    }

    private static boolean isPopped(List<LocatedInstruction> instructions, int callIndex) {
        return instructions.subList(callIndex + 1, instructions.size()).stream()
                .map(located -> located.instruction().opcode())
                .filter(opcode -> opcode != Opcode.CHECKCAST)
                .findFirst()
                .equals(Optional.of(Opcode.POP));
    }

    private static Optional<Mistake> checkDeclaration(Class<?> type) {
        if (type.isInterface() || !Copyable.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        var copyType =
                TypeToken.of(type).resolveType(Copyable.class.getTypeParameters()[0]).getRawType();
        return copyType == type
                ? Optional.empty()
                : Optional.of(
                        new Mistake(
                                Mistake.Kind.MALFORMED,
                                Mistake.Site.of(type),
                                "%s implements Copyable<%s>, but with copies the record itself"
                                        .formatted(type.getSimpleName(), copyType.getSimpleName()),
                                "Declare it as `record %1$s(…) implements Copyable<%1$s>`."
                                        .formatted(type.getSimpleName())));
    }

    private static List<Mistake> checkArguments(Class<?> type, ClassHierarchy hierarchy) {
        var errors = new ArrayList<Mistake>();
        for (var method : ClassFiles.parse(type).map(ClassModel::methods).orElse(List.of())) {
            var code = method.code().orElse(null);
            if (code == null) {
                continue;
            }
            for (var copy : CopyCall.findAll(code, hierarchy)) {
                var site =
                        new LocatedInstruction(
                                        type,
                                        method.methodName().stringValue(),
                                        copy.call().line(),
                                        copy.call().instruction())
                                .site();
                checkCall(copy, code, site, hierarchy).ifPresent(errors::add);
            }
        }
        return errors;
    }

    private static Optional<Mistake> checkCall(
            CopyCall copy, CodeModel code, Mistake.Site site, ClassHierarchy hierarchy) {
        var recordName = copy.recordType().displayName().replaceFirst(".*\\$", "");
        if (copy.component().isEmpty()) {
            // If the value contains a `try`, javac itself stores the accessor in a variable.
            return copy.accessorIndex() < 0 && !code.exceptionHandlers().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new Mistake(
                                    Mistake.Kind.MALFORMED,
                                    site,
                                    "the first argument of with is not a reference to an accessor",
                                    "Write %s::component directly in the call."
                                            .formatted(recordName)));
        }
        var component = copy.component().orElseThrow();
        return copy.hasWrongValueType(hierarchy)
                ? Optional.of(
                        new Mistake(
                                Mistake.Kind.MALFORMED,
                                site,
                                "%s.%s has type %s, but with is given a value of type %s"
                                        .formatted(
                                                recordName,
                                                component.name().stringValue(),
                                                component.descriptorSymbol().displayName(),
                                                copy.valueType().displayName()),
                                "Pass a value of the component's type."))
                : Optional.empty();
    }
}
