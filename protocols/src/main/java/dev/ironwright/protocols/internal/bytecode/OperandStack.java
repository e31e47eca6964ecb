package dev.ironwright.protocols.internal.bytecode;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Infers the operands of a method's instructions in one pass, using the stack map frames at
/// branch targets.
public final class OperandStack {

    /// One slot of the operand stack, or a local variable.
    ///
    /// @param type the erased type of a reference; `Object` if it is unknown
    /// @param source the instruction that produced the value, unless branches have merged since
    public record Operand(ClassDesc type, Optional<Instruction> source) {
        private static final Operand UNKNOWN = new Operand(CD_Object, Optional.empty());
    }

    /// An instruction with the stack slots that it pops.
    ///
    /// @param index the position among the elements of the method's code
    public record Use(int index, int line, Instruction instruction, List<Operand> operands) {}

    private final Map<Integer, Operand> locals = new HashMap<>();
    private final List<Operand> stack = new ArrayList<>();
    private final Map<Label, List<Operand>> stacksAtJumps = new HashMap<>();

    private OperandStack(CodeModel code) {
        var method = code.parent().orElseThrow();
        int slot = 0;
        if (!method.flags().has(AccessFlag.STATIC)) {
            var owner = method.parent().orElseThrow().thisClass().asSymbol();
            locals.put(slot++, new Operand(owner, Optional.empty()));
        }
        for (var parameter : method.methodTypeSymbol().parameterList()) {
            locals.put(slot, new Operand(parameter, Optional.empty()));
            slot += TypeKind.from(parameter).slotSize();
        }
    }

    /// Returns the instructions that match a filter, with their operands.
    public static List<Use> uses(CodeModel code, Predicate<Instruction> filter) {
        var elements = code.elementList();
        if (elements.stream()
                .noneMatch(it -> it instanceof Instruction each && filter.test(each))) {
            return List.of();
        }
        var frames = new HashMap<Label, StackMapFrameInfo>();
        code.findAttribute(Attributes.stackMapTable())
                .ifPresent(table -> table.entries().forEach(it -> frames.put(it.target(), it)));
        var simulation = new OperandStack(code);
        var uses = new ArrayList<Use>();
        int line = 0;
        for (int index = 0; index < elements.size(); index++) {
            switch (elements.get(index)) {
                case LineNumber number -> line = number.line();
                case LabelTarget target ->
                        Optional.ofNullable(frames.get(target.label()))
                                .ifPresent(simulation::reset);
                case Instruction instruction -> {
                    var operands = simulation.execute(instruction);
                    if (filter.test(instruction)) {
                        uses.add(new Use(index, line, instruction, operands));
                    }
                }
                default -> {}
            }
        }
        return uses;
    }

    private void reset(StackMapFrameInfo frame) {
        locals.clear();
        slots(frame.locals()).forEach(local -> locals.put(locals.size(), local));
        // The operands below a conditional expression are the same on all paths.
        var unchangedSlots =
                commonPrefix(stack, stacksAtJumps.getOrDefault(frame.target(), List.of()));
        var declaredSlots = slots(frame.stack());
        stack.clear();
        for (int i = 0; i < declaredSlots.size(); i++) {
            var declaredSlot = declaredSlots.get(i);
            stack.add(
                    i < unchangedSlots.size()
                                    && unchangedSlots.get(i).type.equals(declaredSlot.type)
                            ? unchangedSlots.get(i)
                            : declaredSlot);
        }
    }

    private static List<Operand> commonPrefix(List<Operand> first, List<Operand> second) {
        int length = 0;
        while (length < Math.min(first.size(), second.size())
                && first.get(length).equals(second.get(length))) {
            length++;
        }
        return List.copyOf(first.subList(0, length));
    }

    /// Returns one operand for each slot that the types of a stack map frame occupy.
    public static List<Operand> slots(List<VerificationTypeInfo> types) {
        var slots = new ArrayList<Operand>();
        for (var type : types) {
            slots.add(
                    type instanceof ObjectVerificationTypeInfo object
                            ? new Operand(object.classSymbol(), Optional.empty())
                            : Operand.UNKNOWN);
            if (type == SimpleVerificationTypeInfo.LONG
                    || type == SimpleVerificationTypeInfo.DOUBLE) {
                slots.add(Operand.UNKNOWN);
            }
        }
        return slots;
    }

    /// Simulates the instruction's effect on the operand stack, and returns the popped
    /// operands, one for each stack slot.
    private List<Operand> execute(Instruction instruction) {
        var effect = StackEffect.of(instruction);
        // Old class files have no frames, so the stack may be incomplete.
        while (stack.size() < effect.poppedSlots()) {
            stack.addFirst(Operand.UNKNOWN);
        }
        var topSlots = stack.subList(stack.size() - effect.poppedSlots(), stack.size());
        var operands = List.copyOf(topSlots);
        topSlots.clear();
        if (instruction instanceof StoreInstruction store) {
            locals.put(store.slot(), operands.getFirst());
        } else if (instruction instanceof BranchInstruction jump) {
            stacksAtJumps.merge(jump.target(), List.copyOf(stack), OperandStack::commonPrefix);
        }
        stack.addAll(Collections.nCopies(effect.pushedSlots(), result(instruction, operands)));
        return operands;
    }

    private Operand result(Instruction instruction, List<Operand> operands) {
        if (instruction instanceof LoadInstruction load) {
            return locals.getOrDefault(load.slot(), Operand.UNKNOWN);
        }
        if (instruction.opcode() == Opcode.DUP) {
            return operands.getFirst();
        }
        var type =
                switch (instruction) {
                    case FieldInstruction field -> field.typeSymbol();
                    case InvokeInstruction call -> call.typeSymbol().returnType();
                    case InvokeDynamicInstruction call -> call.typeSymbol().returnType();
                    case NewObjectInstruction creation -> creation.className().asSymbol();
                    case TypeCheckInstruction cast when cast.opcode() == Opcode.CHECKCAST ->
                            cast.type().asSymbol();
                    case ArrayLoadInstruction _ when operands.getFirst().type.isArray() ->
                            operands.getFirst().type.componentType();
                    case ConstantInstruction it when it.constantValue() instanceof String ->
                            CD_String;
                    case ConstantInstruction it when it.constantValue() instanceof ClassDesc ->
                            CD_Class;
                    default -> CD_Object;
                };
        return new Operand(type, Optional.of(instruction));
    }
}
