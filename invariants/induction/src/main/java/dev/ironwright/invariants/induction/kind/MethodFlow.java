package dev.ironwright.invariants.induction.kind;

import com.google.common.collect.Streams;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.internal.bytecode.StackEffect;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Merges the kinds of the numbers that one method relates, in one pass over its bytecode.
final class MethodFlow {
    private static final Set<Opcode> ORDERS =
            EnumSet.of(Opcode.IF_ICMPLT, Opcode.IF_ICMPLE, Opcode.IF_ICMPGT, Opcode.IF_ICMPGE);

    /// These branches test the result of a comparison of two longs, if one precedes them.
    private static final Set<Opcode> SIGN_TESTS =
            EnumSet.of(Opcode.IFLT, Opcode.IFLE, Opcode.IFGT, Opcode.IFGE);

    private final NumberKinds kinds;
    private final String memberName;
    private final Map<Integer, NumberKind> locals = new HashMap<>();
    private final Map<Label, List<NumberKind>> stacksAtLabels = new HashMap<>();
    private final Map<Label, Map<Integer, NumberKind>> localsAtLabels = new HashMap<>();
    private final List<NumberKind> stack = new ArrayList<>();
    private final Set<NumberKind> constants = new HashSet<>();
    private List<NumberKind> comparedLongs = List.of();

    MethodFlow(NumberKinds kinds, MethodModel method) {
        this.kinds = kinds;
        memberName =
                Call.memberName(
                        method.parent().orElseThrow().thisClass().asSymbol(),
                        method.methodName().stringValue());
        var type = method.methodTypeSymbol();
        int slot = method.flags().has(AccessFlag.STATIC) ? 0 : 1;
        for (int i = 0; i < type.parameterCount(); i++) {
            locals.put(slot, kinds.ofParameter(memberName, type.parameterCount(), i));
            slot += TypeKind.from(type.parameterType(i)).slotSize();
        }
    }

    void analyze(CodeModel code) {
        var frames = new HashMap<Label, StackMapFrameInfo>();
        code.findAttribute(Attributes.stackMapTable())
                .ifPresent(table -> table.entries().forEach(it -> frames.put(it.target(), it)));
        for (var element : code) {
            if (element instanceof Instruction instruction) {
                var effect = StackEffect.of(instruction);
                var operands = pop(effect.poppedSlots());
                var result = execute(instruction, operands);
                stack.addAll(Collections.nCopies(effect.pushedSlots(), result));
                noteOrder(instruction, operands, result);
            } else if (element instanceof LabelTarget target) {
                Optional.ofNullable(frames.get(target.label())).ifPresent(this::enter);
            }
        }
    }

    /// A comparison with a constant, such as a range check, does not make mere data ordered.
    private void noteOrder(Instruction instruction, List<NumberKind> operands, NumberKind result) {
        var opcode = instruction.opcode();
        if (instruction instanceof ConstantInstruction) {
            constants.add(result);
        } else if (ORDERS.contains(opcode) || SIGN_TESTS.contains(opcode)) {
            var compared = ORDERS.contains(opcode) ? operands : comparedLongs;
            if (Collections.disjoint(compared, constants)) {
                compared.forEach(NumberKind::markAsOrdered);
            }
        }
        comparedLongs = opcode == Opcode.LCMP ? operands : List.of();
    }

    private void enter(StackMapFrameInfo frame) {
        var mergedStack = jumpTo(frame.target());
        stack.clear();
        stack.addAll(mergedStack);
        // The code for a pattern jumps over places where its bindings are out of scope.
        localsAtLabels.getOrDefault(frame.target(), Map.of()).forEach(locals::putIfAbsent);
        // The slots of variables that are out of scope are reused for unrelated ones.
        int liveSlots = OperandStack.slots(frame.locals()).size();
        locals.keySet().removeIf(slot -> slot >= liveSlots);
    }

    @CanIgnoreReturnValue
    private List<NumberKind> jumpTo(Label label) {
        localsAtLabels.putIfAbsent(label, Map.copyOf(locals));
        var mergedStack = stacksAtLabels.computeIfAbsent(label, _ -> List.copyOf(stack));
        Streams.forEachPair(mergedStack.stream(), stack.stream(), NumberKind::merge);
        return mergedStack;
    }

    private List<NumberKind> pop(int slotCount) {
        var operands = new ArrayList<NumberKind>();
        while (operands.size() < slotCount) {
            // An exception handler starts with an operand that no instruction pushed.
            operands.addFirst(stack.isEmpty() ? new NumberKind() : stack.removeLast());
        }
        return operands;
    }

    /// Returns the kind of the instruction's result, if it has one.
    private NumberKind execute(Instruction instruction, List<NumberKind> slots) {
        return switch (instruction) {
            case LoadInstruction load -> local(load.slot());
            case StoreInstruction store -> merged(local(store.slot()), slots);
            case ReturnInstruction _ -> merged(kinds.ofMember(memberName), slots);
            case FieldInstruction field ->
                    merged(
                            kinds.ofMember(field.name().stringValue()),
                            field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC
                                    ? List.of(slots.getLast())
                                    : List.of());
            case InvokeInstruction call ->
                    result(
                            new Call(
                                    call.owner().asSymbol(),
                                    call.name().stringValue(),
                                    call.typeSymbol(),
                                    operands(call.typeSymbol(), slots)));
            case InvokeDynamicInstruction call -> lambda(call, operands(call.typeSymbol(), slots));
            case OperatorInstruction operator -> arithmetic(operator.opcode(), slots);
            case ArrayLoadInstruction _ -> slots.getFirst().element();
            // Arrays of references mostly hold the unrelated arguments of a format.
            case ArrayStoreInstruction store when store.typeKind() != TypeKind.REFERENCE ->
                    merged(slots.getFirst().element(), List.of(slots.getLast()));
            case BranchInstruction jump -> {
                jumpTo(jump.target());
                if (slots.isEmpty()) {
                    stack.clear();
                }
                yield merged(new NumberKind(), slots);
            }
            case TableSwitchInstruction table -> switchTo(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> switchTo(lookup.cases(), lookup.defaultTarget());
            case ConvertInstruction _, TypeCheckInstruction _, StackInstruction _ ->
                    slots.getLast();
            default -> new NumberKind();
        };
    }

    private NumberKind result(Call call) {
        var result = call.apply(kinds);
        return call.type().returnType().equals(ConstantDescs.CD_boolean)
                ? new NumberKind()
                : result;
    }

    private NumberKind switchTo(List<SwitchCase> cases, Label defaultTarget) {
        cases.forEach(it -> jumpTo(it.target()));
        jumpTo(defaultTarget);
        return new NumberKind();
    }

    private static NumberKind arithmetic(Opcode opcode, List<NumberKind> slots) {
        return switch (opcode) {
            case IREM, LREM -> slots.getLast();
            case IDIV, LDIV -> slots.getFirst();
            case IADD, LADD, ISUB, LSUB -> {
                slots.getFirst().markAsCounter();
                yield merged(slots.getFirst(), slots);
            }
            default -> merged(slots.getFirst(), slots);
        };
    }

    private NumberKind lambda(InvokeDynamicInstruction creation, List<NumberKind> captured) {
        var function = new NumberKind();
        if (creation.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && creation.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target) {
            var operands = new ArrayList<>(captured);
            for (int i = 0; operands.size() < target.invocationType().parameterCount(); i++) {
                operands.add(function.part("argument" + i));
            }
            var type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
            function.part("result")
                    .merge(result(new Call(target.owner(), target.methodName(), type, operands)));
        }
        return function;
    }

    /// Returns one kind for each operand of a call, including those that occupy two slots.
    private static List<NumberKind> operands(MethodTypeDesc type, List<NumberKind> slots) {
        var operands = new ArrayList<NumberKind>();
        int slot = slots.size();
        for (var parameter : type.parameterList().reversed()) {
            slot -= TypeKind.from(parameter).slotSize();
            operands.addFirst(slots.get(slot));
        }
        operands.addAll(0, slots.subList(0, slot));
        return operands;
    }

    private NumberKind local(int slot) {
        return locals.computeIfAbsent(slot, _ -> new NumberKind());
    }

    private static NumberKind merged(NumberKind kind, List<NumberKind> others) {
        others.forEach(kind::merge);
        return kind;
    }
}
