package dev.ironwright.protocols.internal.bytecode;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Enum;
import static java.lang.constant.ConstantDescs.CD_Object;

import dev.ironwright.protocols.internal.bytecode.OperandStack.Operand;
import dev.ironwright.protocols.internal.bytecode.OperandStack.Use;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/// Finds the uses of `==` and `!=` whose result in plain Java would depend on which of several
/// equal objects a state holds. The loader makes them compare values.
public final class ValueComparisons {

    private ValueComparisons() {}

    /// Returns the comparisons of references in a method, except for those with an enum constant,
    /// a class, an array or a constant of a model type, and the shortcut `this == other` in
    /// `equals`.
    ///
    /// @param classes provides the class files of the operands' types
    public static List<Use> in(MethodModel method, ClassLoader classes) {
        return method.code().stream()
                .flatMap(code -> OperandStack.uses(code, ValueComparisons::isComparison).stream())
                .filter(use -> use.operands().stream().noneMatch(it -> hasIdentity(it, classes)))
                .filter(use -> !isEqualsShortcut(method, use))
                .toList();
    }

    /// A use of `==` or `!=` that distinguishes a constant from an equal value.
    public record ConstantComparison(int line, String constantName) {}

    /// Returns the comparisons in a method that read a constant of a model type, except for enums.
    public static List<ConstantComparison> withConstants(MethodModel method, ClassLoader classes) {
        var uses =
                method.code().map(code -> OperandStack.uses(code, ValueComparisons::isComparison));
        var comparisons = new ArrayList<ConstantComparison>();
        for (var use : uses.orElse(List.of())) {
            for (var operand : use.operands()) {
                if (isConstant(operand)
                        && operand.source().orElseThrow() instanceof FieldInstruction field
                        && operand.type().isClassOrInterface()
                        && !ModelClassIndex.isKnownLibrary(ClassFiles.internalName(operand.type()))
                        && !isEnum(operand.type(), classes)) {
                    comparisons.add(new ConstantComparison(use.line(), field.name().stringValue()));
                }
            }
        }
        return comparisons;
    }

    /// Returns true if the operand was read from a static field.
    public static boolean isConstant(Operand operand) {
        return operand.source().orElse(null) instanceof FieldInstruction field
                && field.opcode() == Opcode.GETSTATIC;
    }

    private static boolean isComparison(Instruction instruction) {
        return instruction.opcode() == Opcode.IF_ACMPEQ || instruction.opcode() == Opcode.IF_ACMPNE;
    }

    private static boolean hasIdentity(Operand operand, ClassLoader classes) {
        var type = operand.type();
        if (type.equals(CD_Object)) {
            return operand.source().filter(it -> it.opcode() == Opcode.ACONST_NULL).isPresent();
        }
        if (!type.isClassOrInterface() || type.equals(CD_Class) || type.equals(CD_Enum)) {
            return true;
        }
        return isConstant(operand) && !ModelClassIndex.isKnownLibrary(ClassFiles.internalName(type))
                || isEnum(type, classes);
    }

    private static boolean isEnum(ClassDesc type, ClassLoader classes) {
        return ClassFiles.parse(classes, ClassFiles.internalName(type))
                .filter(file -> file.flags().has(AccessFlag.ENUM))
                .isPresent();
    }

    private static boolean isEqualsShortcut(MethodModel method, Use comparison) {
        if (!method.methodName().equalsString("equals")
                || method.flags().has(AccessFlag.STATIC)
                || !method.methodType().equalsString("(Ljava/lang/Object;)Z")) {
            return false;
        }
        var receiverType = method.parent().orElseThrow().thisClass().asSymbol();
        return comparison.operands().stream()
                .anyMatch(it -> it.source().isEmpty() && it.type().equals(receiverType));
    }
}
