package dev.ironwright.explorer.equivalence;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.bytecode.OperandStack.Operand;
import dev.ironwright.protocols.internal.bytecode.ValueComparisons;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The operand types of a model's [ValueComparisons].
///
/// Such a comparison distinguishes a constant from an equal value. A constant can reach it through
/// any container, so states must preserve the identity of every constant of these types.
final class ComparedTypes {

    private final List<List<Class<?>>> operandTypesByComparison = new ArrayList<>();

    ComparedTypes(Class<?> protocol, Set<String> roots) {
        var index = new ModelClassIndex(protocol);
        for (var file : index.reachableFrom(roots)) {
            for (var method : file.methods()) {
                for (var comparison : ValueComparisons.in(method, protocol.getClassLoader())) {
                    operandTypesByComparison.add(
                            comparison.operands().stream()
                                    .map(Operand::type)
                                    .map(ClassFiles::internalName)
                                    .<Class<?>>map(name -> index.load(name).orElse(Object.class))
                                    .toList());
                }
            }
        }
    }

    /// Returns true if the value has the types of both operands of some comparison.
    boolean include(@Nullable Object value) {
        return operandTypesByComparison.stream()
                .anyMatch(types -> types.stream().allMatch(type -> type.isInstance(value)));
    }
}
