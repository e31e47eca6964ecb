package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Boolean;
import static java.lang.constant.ConstantDescs.CD_Byte;
import static java.lang.constant.ConstantDescs.CD_Character;
import static java.lang.constant.ConstantDescs.CD_Double;
import static java.lang.constant.ConstantDescs.CD_Float;
import static java.lang.constant.ConstantDescs.CD_Integer;
import static java.lang.constant.ConstantDescs.CD_Long;
import static java.lang.constant.ConstantDescs.CD_Short;

import dev.ironwright.protocols.internal.bytecode.CopyMethods;
import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.internal.bytecode.OperandStack.Use;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A call of `Copyable.with` on a record, in bytecode.
///
/// @param call the call instruction with its operands
/// @param accessorIndex the instruction that creates the accessor, or -1 if it is not unique
/// @param component the component to replace; empty unless the call names it directly
/// @param boxing the instruction that boxes the value, if it directly precedes the call
public record CopyCall(
        Use call,
        ClassDesc recordType,
        int accessorIndex,
        Optional<RecordComponentInfo> component,
        Optional<Use> boxing) {

    static final Map<ClassDesc, TypeKind> PRIMITIVES_BY_BOX =
            Map.of(
                    CD_Boolean, TypeKind.BOOLEAN,
                    CD_Byte, TypeKind.BYTE,
                    CD_Short, TypeKind.SHORT,
                    CD_Character, TypeKind.CHAR,
                    CD_Integer, TypeKind.INT,
                    CD_Long, TypeKind.LONG,
                    CD_Float, TypeKind.FLOAT,
                    CD_Double, TypeKind.DOUBLE);

    private static final List<TypeKind> WIDENING_ORDER =
            List.of(
                    TypeKind.BYTE,
                    TypeKind.SHORT,
                    TypeKind.INT,
                    TypeKind.LONG,
                    TypeKind.FLOAT,
                    TypeKind.DOUBLE);

    /// Returns the calls whose receiver is statically a record that does not override `with`.
    public static List<CopyCall> findAll(CodeModel code, ClassHierarchy hierarchy) {
        var elements = code.elementList();
        if (elements.stream().noneMatch(CopyCall::callsWith)) {
            return List.of();
        }
        var accessorIndexesByCall = accessorIndexesByCall(elements);
        var calls = new ArrayList<CopyCall>();
        var instructions = OperandStack.uses(code, _ -> true);
        for (int i = 1; i < instructions.size(); i++) {
            var call = instructions.get(i);
            if (!callsWith(call.instruction())) {
                continue;
            }
            var owner = ((InvokeInstruction) call.instruction()).owner().asSymbol();
            var components =
                    hierarchy.classFile(owner).map(hierarchy::copyableComponents).orElse(List.of());
            if (components.isEmpty()) {
                continue;
            }
            int accessorIndex = accessorIndexesByCall.getOrDefault(call.index(), -1);
            var component =
                    components.stream()
                            .filter(candidate ->
                                    accessorIndex >= 0
                                            && refersTo(
                                                    elements.get(accessorIndex),
                                                    owner,
                                                    candidate,
                                                    hierarchy))
                            .findFirst();
            var boxing =
                    Optional.of(instructions.get(i - 1))
                            .filter(previous -> boxesValueOf(previous, call));
            calls.add(new CopyCall(call, owner, accessorIndex, component, boxing));
        }
        return calls;
    }

    private static Map<Integer, Integer> accessorIndexesByCall(List<CodeElement> elements) {
        var flow = new AccessorFlow(elements);
        var accessorIndexes = new HashMap<Integer, Integer>();
        for (int i = 0; i < elements.size(); i++) {
            int index = i;
            if (elements.get(i) instanceof InvokeDynamicInstruction creation
                    && creation.typeSymbol().returnType().equals(CopyMethods.ACCESSOR)) {
                flow.consumerOf(i).ifPresent(consumer -> accessorIndexes.put(consumer, index));
            }
        }
        return accessorIndexes;
    }

    private static boolean callsWith(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.opcode() == Opcode.INVOKEVIRTUAL
                && CopyMethods.isWith(call.name().stringValue(), call.typeSymbol());
    }

    private static boolean refersTo(
            CodeElement accessor,
            ClassDesc recordType,
            RecordComponentInfo component,
            ClassHierarchy hierarchy) {
        return accessor instanceof InvokeDynamicInstruction creation
                && creation.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && creation.typeSymbol().parameterCount() == 0
                && creation.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc method
                && method.lookupDescriptor().startsWith("()")
                && component.name().equalsString(method.methodName())
                && hierarchy.isSubtype(recordType, method.owner());
    }

    private static boolean boxesValueOf(Use previous, Use call) {
        return previous.instruction() instanceof InvokeInstruction boxing
                && call.operands().getLast().source().equals(Optional.of(boxing))
                && boxing.name().equalsString("valueOf")
                && PRIMITIVES_BY_BOX.containsKey(boxing.owner().asSymbol())
                && boxing.typeSymbol().parameterType(0).isPrimitive();
    }

    /// Returns the erased type of the value, which is boxed if it is primitive.
    public ClassDesc valueType() {
        return call.operands().getLast().type();
    }

    ClassDesc componentType() {
        return component.orElseThrow().descriptorSymbol();
    }

    /// Returns true if the erased types show that the value cannot be assigned to the component.
    public boolean hasWrongValueType(ClassHierarchy hierarchy) {
        var valueKind = PRIMITIVES_BY_BOX.get(valueType());
        if (!componentType().isPrimitive()) {
            var componentKind = PRIMITIVES_BY_BOX.get(componentType());
            return hierarchy.areUnrelated(valueType(), componentType())
                    && !(componentKind != null && isConstantInRangeOf(componentKind));
        }
        if (valueKind == null) {
            return PRIMITIVES_BY_BOX.keySet().stream()
                    .noneMatch(box -> hierarchy.isSubtype(box, valueType()));
        }
        var componentKind = TypeKind.from(componentType());
        int valueRank =
                WIDENING_ORDER.indexOf(valueKind == TypeKind.CHAR ? TypeKind.INT : valueKind);
        return valueKind != componentKind
                && !(valueRank >= 0 && valueRank <= WIDENING_ORDER.indexOf(componentKind))
                && !isConstantInRangeOf(componentKind);
    }

    private boolean isConstantInRangeOf(TypeKind kind) {
        return boxing.flatMap(use -> use.operands().getFirst().source()).orElse(null)
                        instanceof ConstantInstruction constant
                && constant.constantValue() instanceof Integer value
                && switch (kind) {
                    case BYTE -> value == value.byteValue();
                    case SHORT -> value == value.shortValue();
                    case CHAR -> value == (char) value.intValue();
                    default -> false;
                };
    }
}
