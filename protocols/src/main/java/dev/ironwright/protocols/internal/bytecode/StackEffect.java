package dev.ironwright.protocols.internal.bytecode;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/// The number of operand stack slots that a bytecode instruction pops and pushes.
public record StackEffect(int poppedSlots, int pushedSlots) {

    private static final StackEffect NONE = new StackEffect(0, 0);

    public static StackEffect of(CodeElement element) {
        return element instanceof Instruction instruction ? of(instruction) : NONE;
    }

    private static StackEffect of(Instruction instruction) {
        return switch (instruction) {
            case LoadInstruction it -> new StackEffect(0, slotCount(it.typeKind()));
            case StoreInstruction it -> new StackEffect(slotCount(it.typeKind()), 0);
            case ConstantInstruction it -> new StackEffect(0, slotCount(it.typeKind()));
            case ConvertInstruction it ->
                    new StackEffect(slotCount(it.fromType()), slotCount(it.toType()));
            case ArrayLoadInstruction it -> new StackEffect(2, slotCount(it.typeKind()));
            case ArrayStoreInstruction it -> new StackEffect(2 + slotCount(it.typeKind()), 0);
            case ReturnInstruction it -> new StackEffect(slotCount(it.typeKind()), 0);
            case OperatorInstruction it -> ofOperator(it);
            case FieldInstruction it -> ofField(it);
            case InvokeInstruction it ->
                    ofCall(it.typeSymbol(), it.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction it -> ofCall(it.typeSymbol(), 0);
            case StackInstruction it -> ofStackInstruction(it.opcode());
            case BranchInstruction it -> ofBranch(it.opcode());
            case NewMultiArrayInstruction it -> new StackEffect(it.dimensions(), 1);
            case NewObjectInstruction _ -> new StackEffect(0, 1);
            case NewPrimitiveArrayInstruction _,
                    NewReferenceArrayInstruction _,
                    TypeCheckInstruction _ ->
                    new StackEffect(1, 1);
            case TableSwitchInstruction _,
                    LookupSwitchInstruction _,
                    ThrowInstruction _,
                    MonitorInstruction _ ->
                    new StackEffect(1, 0);
            default -> NONE;
        };
    }

    private static StackEffect ofOperator(OperatorInstruction operator) {
        int slotCount = slotCount(operator.typeKind());
        return switch (operator.opcode()) {
            case INEG, LNEG, FNEG, DNEG -> new StackEffect(slotCount, slotCount);
            case ARRAYLENGTH -> new StackEffect(1, 1);
            case ISHL, ISHR, IUSHR, LSHL, LSHR, LUSHR -> new StackEffect(slotCount + 1, slotCount);
            case LCMP, DCMPL, DCMPG -> new StackEffect(4, 1);
            case FCMPL, FCMPG -> new StackEffect(2, 1);
            default -> new StackEffect(2 * slotCount, slotCount);
        };
    }

    private static StackEffect ofField(FieldInstruction field) {
        int slotCount = slotCount(field.typeSymbol());
        return switch (field.opcode()) {
            case GETSTATIC -> new StackEffect(0, slotCount);
            case PUTSTATIC -> new StackEffect(slotCount, 0);
            case GETFIELD -> new StackEffect(1, slotCount);
            default -> new StackEffect(1 + slotCount, 0);
        };
    }

    private static StackEffect ofStackInstruction(Opcode opcode) {
        return switch (opcode) {
            case POP -> new StackEffect(1, 0);
            case POP2 -> new StackEffect(2, 0);
            case DUP -> new StackEffect(1, 2);
            case DUP_X1 -> new StackEffect(2, 3);
            case DUP_X2 -> new StackEffect(3, 4);
            case DUP2 -> new StackEffect(2, 4);
            case DUP2_X1 -> new StackEffect(3, 5);
            case DUP2_X2 -> new StackEffect(4, 6);
            default -> new StackEffect(2, 2);
        };
    }

    private static StackEffect ofBranch(Opcode opcode) {
        return switch (opcode) {
            case GOTO, GOTO_W -> NONE;
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE, IFNULL, IFNONNULL -> new StackEffect(1, 0);
            default -> new StackEffect(2, 0);
        };
    }

    private static StackEffect ofCall(MethodTypeDesc type, int receiverSlots) {
        int poppedSlots = receiverSlots;
        for (var parameter : type.parameterList()) {
            poppedSlots += slotCount(parameter);
        }
        return new StackEffect(poppedSlots, slotCount(type.returnType()));
    }

    private static int slotCount(ClassDesc type) {
        return slotCount(TypeKind.from(type));
    }

    private static int slotCount(TypeKind kind) {
        return kind.slotSize();
    }
}
