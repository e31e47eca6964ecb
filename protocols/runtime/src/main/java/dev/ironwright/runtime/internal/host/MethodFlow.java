package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.host.MethodReferences.Member;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.Attributes;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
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
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The instructions of a method, each with the values that may be its operands. Local variables
/// and the stack are resolved, so a value is a parameter or the result of an instruction.
final class MethodFlow {

    /// An instruction and its result, or a parameter.
    final class Value {

        /// Null for a parameter.
        final @Nullable Instruction instruction;

        /// The receiver comes first.
        final List<Set<Value>> operands = new ArrayList<>();

        /// The declared type, or `Object` if the instruction names none.
        final ClassDesc type;

        private Value(@Nullable Instruction instruction, ClassDesc type) {
            this.instruction = instruction;
            this.type = type;
        }

        MethodFlow method() {
            return MethodFlow.this;
        }

        /// Returns the method that the instruction calls, or of which it makes a function.
        Optional<Member> callee() {
            if (instruction instanceof InvokeInstruction it) {
                return Optional.of(Member.of(it.method()));
            }
            return isFunction()
                            && instruction instanceof InvokeDynamicInstruction it
                            && it.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                    ? Optional.of(
                            new Member(
                                    nameOf(target.owner()),
                                    target.methodName(),
                                    target.lookupDescriptor()))
                    : Optional.empty();
        }

        /// Returns the callee as `java/util/Set.of(…)…`, or an empty text.
        String signature() {
            return callee().map(it -> it.owner() + "." + it.name() + it.descriptor()).orElse("");
        }

        String calleeName() {
            return callee().map(Member::name).orElse("");
        }

        /// Returns whether this is a lambda or a method reference.
        boolean isFunction() {
            return hasBootstrap("LambdaMetafactory");
        }

        boolean hasBootstrap(String className) {
            return instruction instanceof InvokeDynamicInstruction it
                    && it.bootstrapMethod().owner().displayName().equals(className);
        }

        /// Returns the declared type of an operand of a call.
        ClassDesc operandType(int position) {
            var types = operandTypesOf(instruction);
            return position < types.size() ? types.get(position) : ConstantDescs.CD_Object;
        }

        /// Returns the values that the method stores into this array.
        Stream<Value> elements() {
            return values.stream()
                    .filter(it -> it.instruction instanceof ArrayStoreInstruction)
                    .filter(it -> it.operands.getFirst().contains(this))
                    .flatMap(it -> it.operands.getLast().stream());
        }
    }

    /// The local variables, followed by the stack. A `long` or `double` takes two slots.
    private record Frame(List<Set<Value>> slots) {

        Set<Value> pop(int slotCount) {
            var top = slots.subList(slots.size() - slotCount, slots.size());
            var value = top.getFirst();
            top.clear();
            return value;
        }

        void push(Set<Value> value, int slotCount) {
            slots.addAll(Collections.nCopies(slotCount, value));
        }

        void duplicate(int slotCount, int depth) {
            var top = List.copyOf(slots.subList(slots.size() - slotCount, slots.size()));
            slots.addAll(slots.size() - slotCount - depth, top);
        }
    }

    final MethodModel model;
    final Member member;
    final List<Value> parameters = new ArrayList<>();

    /// One value for each reachable instruction.
    final List<Value> values = new ArrayList<>();

    private final Map<Label, Integer> indexesByLabel = new HashMap<>();
    private final Map<Integer, Frame> framesByIndex = new HashMap<>();
    private final ArrayDeque<Integer> pending = new ArrayDeque<>();

    /// @param model must have code
    MethodFlow(MethodModel model) {
        this.model = model;
        member = Member.of(model);
        var code = model.findAttribute(Attributes.code()).orElseThrow();
        for (var element : code) {
            if (element instanceof Instruction it) {
                values.add(new Value(it, resultTypeOf(it)));
            } else if (element instanceof LabelTarget it) {
                indexesByLabel.put(it.label(), values.size());
            }
        }
        merge(0, initialFrame(code.maxLocals()));
        var handlers = code.exceptionHandlers();
        while (!pending.isEmpty()) {
            int index = pending.remove();
            var frame =
                    new Frame(
                            new ArrayList<>(
                                    framesByIndex.getOrDefault(index, new Frame(List.of())).slots));
            for (var handler : handlers) {
                if (indexOf(handler.tryStart()) <= index && index < indexOf(handler.tryEnd())) {
                    var caught =
                            new Frame(new ArrayList<>(frame.slots.subList(0, code.maxLocals())));
                    caught.push(Set.of(), 1);
                    merge(indexOf(handler.handler()), caught);
                }
            }
            execute(values.get(index), frame);
            successorsOf(index).forEach(next -> merge(next, frame));
        }
        // Other compilers than javac may leave unreachable instructions, which have no operands.
        for (int index = values.size() - 1; index >= 0; index--) {
            if (!framesByIndex.containsKey(index)) {
                values.remove(index);
            }
        }
        framesByIndex.clear();
    }

    static String nameOf(ClassDesc type) {
        var descriptor = type.descriptorString();
        if (type.isPrimitive()) {
            // Its descriptor, such as I, could also name a class of the application.
            return "java/lang/" + type.displayName();
        }
        return type.isArray() ? descriptor : descriptor.substring(1, descriptor.length() - 1);
    }

    /// Returns a name such as `Shop.apply`.
    String displayName() {
        return ClassDesc.ofInternalName(member.owner()).displayName() + "." + member.name();
    }

    private Frame initialFrame(int localCount) {
        var types = new ArrayList<>(model.methodTypeSymbol().parameterList());
        if (!model.flags().has(AccessFlag.STATIC)) {
            types.addFirst(ClassDesc.ofInternalName(member.owner()));
        }
        var frame = new Frame(new ArrayList<>());
        for (var type : types) {
            parameters.add(new Value(null, type));
            frame.push(Set.of(parameters.getLast()), TypeKind.from(type).slotSize());
        }
        frame.push(Set.of(), localCount - frame.slots.size());
        return frame;
    }

    private int indexOf(Label label) {
        return indexesByLabel.getOrDefault(label, values.size());
    }

    private void merge(int index, Frame frame) {
        var known = framesByIndex.get(index);
        if (known == null) {
            framesByIndex.put(index, new Frame(new ArrayList<>(frame.slots)));
            pending.add(index);
            return;
        }
        assert known.slots.size() == frame.slots.size() : "unbalanced stack in " + member;
        boolean hasChanged = false;
        for (int i = 0; i < known.slots.size(); i++) {
            if (!known.slots.get(i).containsAll(frame.slots.get(i))) {
                var union = new LinkedHashSet<>(known.slots.get(i));
                union.addAll(frame.slots.get(i));
                known.slots.set(i, union);
                hasChanged = true;
            }
        }
        if (hasChanged) {
            pending.add(index);
        }
    }

    private Stream<Integer> successorsOf(int index) {
        return switch (values.get(index).instruction) {
            case BranchInstruction it when it.opcode().name().startsWith("GOTO") ->
                    Stream.of(indexOf(it.target()));
            case BranchInstruction it -> Stream.of(index + 1, indexOf(it.target()));
            case TableSwitchInstruction it -> targetsOf(it.cases(), it.defaultTarget());
            case LookupSwitchInstruction it -> targetsOf(it.cases(), it.defaultTarget());
            case ReturnInstruction _, ThrowInstruction _, DiscontinuedInstruction _ ->
                    Stream.empty();
            case null, default -> Stream.of(index + 1);
        };
    }

    private Stream<Integer> targetsOf(List<SwitchCase> cases, Label defaultTarget) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(defaultTarget))
                .map(this::indexOf);
    }

    private static void execute(Value value, Frame frame) {
        switch (value.instruction) {
            case LoadInstruction it ->
                    frame.push(frame.slots.get(it.slot()), it.typeKind().slotSize());
            case StoreInstruction it ->
                    frame.slots.set(it.slot(), frame.pop(it.typeKind().slotSize()));
            case StackInstruction it -> rearrange(it.opcode(), frame);
            case null -> throw new AssertionError("a parameter is no instruction");
            default -> {
                var effect = effectOf(value.instruction);
                value.operands.clear();
                for (int slotCount : effect.operandSlots.reversed()) {
                    value.operands.addFirst(frame.pop(slotCount));
                }
                frame.push(Set.of(value), effect.resultSlots);
            }
        }
    }

    private static void rearrange(Opcode opcode, Frame frame) {
        switch (opcode) {
            case POP -> frame.pop(1);
            case POP2 -> frame.pop(2);
            case DUP -> frame.duplicate(1, 0);
            case DUP_X1 -> frame.duplicate(1, 1);
            case DUP_X2 -> frame.duplicate(1, 2);
            case DUP2 -> frame.duplicate(2, 0);
            case DUP2_X1 -> frame.duplicate(2, 1);
            case DUP2_X2 -> frame.duplicate(2, 2);
            default ->
                    Collections.swap(frame.slots, frame.slots.size() - 1, frame.slots.size() - 2);
        }
    }

    private record Effect(int resultSlots, List<Integer> operandSlots) {
        static Effect of(int resultSlots, Integer... operandSlots) {
            return new Effect(resultSlots, List.of(operandSlots));
        }
    }

    private static Effect effectOf(Instruction instruction) {
        return switch (instruction) {
            case InvokeInstruction _, InvokeDynamicInstruction _, FieldInstruction _ ->
                    new Effect(
                            slotsOf(resultTypeOf(instruction)),
                            operandTypesOf(instruction).stream().map(MethodFlow::slotsOf).toList());
            case ArrayLoadInstruction it -> Effect.of(it.typeKind().slotSize(), 1, 1);
            case ArrayStoreInstruction it -> Effect.of(0, 1, 1, it.typeKind().slotSize());
            case BranchInstruction it when it.opcode().name().startsWith("GOTO") -> Effect.of(0);
            case BranchInstruction it when it.opcode().name().startsWith("IF_") ->
                    Effect.of(0, 1, 1);
            case ReturnInstruction it when it.typeKind() != TypeKind.VOID ->
                    Effect.of(0, it.typeKind().slotSize());
            case BranchInstruction _,
                    TableSwitchInstruction _,
                    LookupSwitchInstruction _,
                    ThrowInstruction _,
                    MonitorInstruction _ ->
                    Effect.of(0, 1);
            case TypeCheckInstruction _,
                    NewPrimitiveArrayInstruction _,
                    NewReferenceArrayInstruction _ ->
                    Effect.of(1, 1);
            case NewMultiArrayInstruction it ->
                    new Effect(1, Collections.nCopies(it.dimensions(), 1));
            case NewObjectInstruction _ -> Effect.of(1);
            case ConstantInstruction it -> Effect.of(it.typeKind().slotSize());
            case ConvertInstruction it ->
                    Effect.of(it.toType().slotSize(), it.fromType().slotSize());
            case OperatorInstruction it -> effectOfOperator(it.opcode().name());
            default -> Effect.of(0);
        };
    }

    private static Effect effectOfOperator(String name) {
        int slots = name.startsWith("L") || name.startsWith("D") ? 2 : 1;
        if (name.equals("ARRAYLENGTH") || name.endsWith("NEG")) {
            return Effect.of(slots, slots);
        }
        return Effect.of(name.contains("CMP") ? 1 : slots, slots, name.contains("SH") ? 1 : slots);
    }

    private static int slotsOf(ClassDesc type) {
        return TypeKind.from(type).slotSize();
    }

    private static List<ClassDesc> operandTypesOf(@Nullable Instruction instruction) {
        return switch (instruction) {
            case InvokeInstruction it when it.opcode() == Opcode.INVOKESTATIC ->
                    it.typeSymbol().parameterList();
            case InvokeInstruction it -> withReceiver(it.typeSymbol(), it.owner().asSymbol());
            case InvokeDynamicInstruction it -> it.typeSymbol().parameterList();
            case FieldInstruction it ->
                    switch (it.opcode()) {
                        case GETFIELD -> List.of(it.owner().asSymbol());
                        case PUTFIELD -> List.of(it.owner().asSymbol(), it.typeSymbol());
                        case PUTSTATIC -> List.of(it.typeSymbol());
                        default -> List.of();
                    };
            case null, default -> List.of();
        };
    }

    private static List<ClassDesc> withReceiver(MethodTypeDesc type, ClassDesc receiver) {
        return type.insertParameterTypes(0, receiver).parameterList();
    }

    private static ClassDesc resultTypeOf(Instruction instruction) {
        return switch (instruction) {
            case InvokeInstruction it -> it.typeSymbol().returnType();
            case InvokeDynamicInstruction it -> it.typeSymbol().returnType();
            case FieldInstruction it ->
                    it.opcode().name().startsWith("GET") ? it.typeSymbol() : ConstantDescs.CD_void;
            case TypeCheckInstruction it when it.opcode() == Opcode.CHECKCAST ->
                    it.type().asSymbol();
            case NewObjectInstruction it -> it.className().asSymbol();
            case NewReferenceArrayInstruction it -> it.componentType().asSymbol().arrayType();
            case NewPrimitiveArrayInstruction it -> it.typeKind().upperBound().arrayType();
            case ConstantInstruction it when it.constantValue() instanceof ClassDesc ->
                    ConstantDescs.CD_Class;
            default -> ConstantDescs.CD_Object;
        };
    }
}
