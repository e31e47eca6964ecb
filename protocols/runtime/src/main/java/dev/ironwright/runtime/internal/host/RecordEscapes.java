package dev.ironwright.runtime.internal.host;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds code that may depend on a record's components without reading their fields.
///
/// The record *escapes* if a reference to it loses its declared type, as in `"" + record`, or if
/// its constructor derives one component from another. Unrecognized code counts as an escape.
record RecordEscapes(ClassDesc recordType) {

    /// The declared types of the values that an instruction pops, and the number that it pushes.
    private record Effect(List<ClassDesc> operands, int results) {

        static Effect untyped(int operands, int results) {
            return new Effect(Collections.nCopies(operands, ConstantDescs.CD_Object), results);
        }

        static Effect of(MethodTypeDesc type) {
            return new Effect(
                    type.parameterList(), type.returnType().equals(ConstantDescs.CD_void) ? 0 : 1);
        }
    }

    static ClassDesc ownerOf(MethodModel method) {
        return method.parent().orElseThrow().thisClass().asSymbol();
    }

    static List<Instruction> instructionsOf(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
    }

    boolean occurIn(MethodModel method) {
        var code = instructionsOf(method);
        if (ownerOf(method).equals(recordType) && method.methodName().equalsString("<init>")) {
            return !storesArgumentsUnchanged(method, code);
        }
        var recordSlots = new HashSet<Integer>();
        var slotTypes = slotTypes(method);
        for (int slot = 0; slot < slotTypes.size(); slot++) {
            if (slotTypes.get(slot).equals(recordType)) {
                recordSlots.add(slot);
            }
        }
        for (int i = 0; i < code.size(); i++) {
            if (copiesOrExposes(code.get(i))) {
                return true;
            }
            if (pushesRecord(code.get(i), recordSlots)) {
                // A local variable keeps the type only if its first assignment is the record.
                if (code.get(i + 1) instanceof StoreInstruction store
                        && !isLoadedBefore(store.slot(), code.subList(0, i))) {
                    recordSlots.add(store.slot());
                } else if (!keepsType(code.subList(i + 1, code.size()), method)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// A loop could run such a load after the store.
    private static boolean isLoadedBefore(int slot, List<Instruction> earlierCode) {
        return earlierCode.stream()
                .anyMatch(it -> it instanceof LoadInstruction load && load.slot() == slot);
    }

    /// Returns the type in each local variable slot at the start of the method.
    private static List<ClassDesc> slotTypes(MethodModel method) {
        var types = new ArrayList<ClassDesc>();
        if (!method.flags().has(AccessFlag.STATIC)) {
            types.add(ownerOf(method));
        }
        for (var type : method.methodTypeSymbol().parameterList()) {
            types.addAll(Collections.nCopies(TypeKind.from(type).slotSize(), type));
        }
        return types;
    }

    /// Returns true if the constructor only validates its arguments, and then stores them.
    private static boolean storesArgumentsUnchanged(MethodModel method, List<Instruction> code) {
        var fields = method.parent().map(ClassModel::fields).orElseThrow();
        int parameterSlots = slotTypes(method).size();
        int end = code.size() - 1;
        int slot = parameterSlots;
        for (var field : fields.reversed()) {
            if (!field.flags().has(AccessFlag.STATIC)) {
                slot -= TypeKind.from(field.fieldTypeSymbol()).slotSize();
                end -= 3;
                if (end < 0
                        || code.get(end).opcode() != Opcode.ALOAD_0
                        || !(code.get(end + 1) instanceof LoadInstruction load)
                        || load.slot() != slot
                        || !(code.get(end + 2) instanceof FieldInstruction store)
                        || !store.name().equalsString(field.fieldName().stringValue())) {
                    return false;
                }
            }
        }
        return code.stream()
                .noneMatch(it ->
                        it instanceof IncrementInstruction step && step.slot() < parameterSlots
                                || it instanceof StoreInstruction store
                                        && store.slot() < parameterSlots
                                || it.opcode() == Opcode.PUTSTATIC);
    }

    /// Returns true for a new record, and for a function or a getter that returns the record.
    private boolean copiesOrExposes(Instruction instruction) {
        return switch (instruction) {
            case NewObjectInstruction it -> it.className().asSymbol().equals(recordType);
            case InvokeDynamicInstruction it ->
                    it.bootstrapArgs().stream()
                            .anyMatch(argument ->
                                    argument instanceof DirectMethodHandleDesc target
                                            && target.invocationType()
                                                    .returnType()
                                                    .equals(recordType));
            default -> false;
        };
    }

    private boolean pushesRecord(Instruction instruction, Set<Integer> recordSlots) {
        return switch (instruction) {
            case LoadInstruction it ->
                    it.typeKind() == TypeKind.REFERENCE && recordSlots.contains(it.slot());
            case FieldInstruction it ->
                    (it.opcode() == Opcode.GETFIELD || it.opcode() == Opcode.GETSTATIC)
                            && it.typeSymbol().equals(recordType);
            case InvokeInstruction it -> it.typeSymbol().returnType().equals(recordType);
            default -> false;
        };
    }

    /// Returns true if the code pops the record, which is on top of the stack, as its own type.
    private boolean keepsType(List<Instruction> code, MethodModel method) {
        int valuesAbove = 0;
        for (var instruction : code) {
            var effect = effectOf(instruction, method);
            if (effect.isEmpty()) {
                return false;
            }
            var operands = effect.get().operands();
            if (operands.size() > valuesAbove) {
                return operands.get(operands.size() - 1 - valuesAbove).equals(recordType);
            }
            valuesAbove += effect.get().results() - operands.size();
        }
        return false;
    }

    /// Returns nothing for instructions, such as jumps, that this analysis does not follow.
    private static Optional<Effect> effectOf(Instruction instruction, MethodModel method) {
        return Optional.ofNullable(
                switch (instruction) {
                    case LoadInstruction _, ConstantInstruction _, NewObjectInstruction _ ->
                            Effect.untyped(0, 1);
                    case ConvertInstruction _, TypeCheckInstruction _ -> Effect.untyped(1, 1);
                    case OperatorInstruction it ->
                            Effect.untyped(it.opcode().name().matches(".NEG|ARRAY.*") ? 1 : 2, 1);
                    case ReturnInstruction _ ->
                            new Effect(List.of(method.methodTypeSymbol().returnType()), 0);
                    case FieldInstruction it -> effectOf(it);
                    case InvokeInstruction it -> effectOf(it);
                    case InvokeDynamicInstruction it -> effectOf(it);
                    default -> instruction.opcode() == Opcode.DUP ? Effect.untyped(1, 2) : null;
                });
    }

    private static Effect effectOf(FieldInstruction field) {
        return switch (field.opcode()) {
            case GETSTATIC -> Effect.untyped(0, 1);
            case PUTSTATIC -> new Effect(List.of(field.typeSymbol()), 0);
            case GETFIELD -> new Effect(List.of(field.owner().asSymbol()), 1);
            default -> new Effect(List.of(field.owner().asSymbol(), field.typeSymbol()), 0);
        };
    }

    private static Effect effectOf(InvokeInstruction call) {
        var effect =
                Effect.of(
                        call.opcode() == Opcode.INVOKESTATIC
                                ? call.typeSymbol()
                                : call.typeSymbol()
                                        .insertParameterTypes(0, call.owner().asSymbol()));
        // A service provider, which no class names, may implement the interface.
        return call.opcode() == Opcode.INVOKEINTERFACE
                ? Effect.untyped(effect.operands().size(), effect.results())
                : effect;
    }

    /// A captured value has the type with which the lambda's method declares it.
    private static Effect effectOf(InvokeDynamicInstruction call) {
        int count = call.typeSymbol().parameterCount();
        return call.bootstrapMethod().methodName().equals("metafactory")
                        && call.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                ? new Effect(target.invocationType().parameterList().subList(0, count), 1)
                : Effect.untyped(count, 1);
    }
}
