package dev.ironwright.runtime.internal.host;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Writes bytecode as text, without debug information or the layout of the constant pool. Stored
/// digests of every version depend on the exact text.
final class BytecodeText {
    private BytecodeText() {}

    static String of(List<CodeElement> codeElements) {
        var labelPositions = new HashMap<Label, Integer>();
        int instructionIndex = 0;
        for (var element : codeElements) {
            if (element instanceof LabelTarget target) {
                labelPositions.put(target.label(), instructionIndex);
            } else if (element instanceof Instruction) {
                instructionIndex++;
            }
        }
        var text = new StringBuilder();
        for (var element : codeElements) {
            if (element instanceof Instruction it) {
                text.append(it.opcode().name().replace("_W", "")).append(' ');
                text.append(formatOperands(it, labelPositions)).append(';');
            } else if (element instanceof ExceptionCatch it) {
                text.append(it.catchType().map(ClassEntry::asInternalName).orElse(""));
                Stream.of(it.tryStart(), it.tryEnd(), it.handler())
                        .forEach(label -> text.append(labelPositions.get(label)).append(';'));
            }
        }
        return text.toString();
    }

    private static Object formatOperands(
            Instruction instruction, Map<Label, Integer> labelPositions) {
        return switch (instruction) {
            case LoadInstruction it -> it.slot();
            case StoreInstruction it -> it.slot();
            case IncrementInstruction it -> List.of(it.slot(), it.constant());
            case ConstantInstruction it -> formatConstant(it.constantValue());
            case FieldInstruction it -> formatMember(it.field());
            case InvokeInstruction it -> formatMember(it.method());
            case InvokeDynamicInstruction it ->
                    it.name().stringValue()
                            + it.type().stringValue()
                            + it.bootstrapArgs().stream()
                                    .map(BytecodeText::formatConstant)
                                    .toList();
            case BranchInstruction it -> labelPositions.getOrDefault(it.target(), -1);
            case TableSwitchInstruction it ->
                    formatCases(it.cases(), it.defaultTarget(), labelPositions);
            case LookupSwitchInstruction it ->
                    formatCases(it.cases(), it.defaultTarget(), labelPositions);
            case TypeCheckInstruction it -> it.type().asInternalName();
            case NewObjectInstruction it -> it.className().asInternalName();
            case NewReferenceArrayInstruction it -> it.componentType().asInternalName();
            case NewPrimitiveArrayInstruction it -> it.typeKind().name();
            case NewMultiArrayInstruction it -> it.arrayType().asInternalName() + it.dimensions();
            default -> "";
        };
    }

    /// Formats a class-file constant as text for hashing. Avoids `toString` on descriptors,
    /// because its format may change between JDK versions.
    private static String formatConstant(ConstantDesc constant) {
        return switch (constant) {
            case ClassDesc it -> it.descriptorString();
            case MethodTypeDesc it -> it.descriptorString();
            case DirectMethodHandleDesc it ->
                    it.owner().descriptorString() + it.methodName() + it.lookupDescriptor();
            case DynamicConstantDesc<?> it ->
                    it.constantName()
                            + it.bootstrapArgsList().stream()
                                    .map(BytecodeText::formatConstant)
                                    .toList();
            default -> constant.toString();
        };
    }

    private static String formatMember(MemberRefEntry memberRef) {
        return memberRef.owner().asInternalName()
                + "."
                + memberRef.name().stringValue()
                + memberRef.type().stringValue();
    }

    private static String formatCases(
            List<SwitchCase> cases, Label defaultTarget, Map<Label, Integer> labelPositions) {
        return cases.stream()
                        .map(it -> it.caseValue() + ":" + labelPositions.get(it.target()))
                        .toList()
                + ":"
                + labelPositions.get(defaultTarget);
    }
}
