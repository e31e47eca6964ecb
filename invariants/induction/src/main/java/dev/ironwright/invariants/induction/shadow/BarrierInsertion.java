package dev.ironwright.invariants.induction.shadow;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Adds [ReadBarriers] to one method. They maintain two invariants: model code never holds a
/// [Placeholder] itself, and library code can reach one only in the listed methods, which do
/// not examine elements.
final class BarrierInsertion implements CodeTransform {
    private static final ClassDesc BARRIERS = ClassDesc.of(ReadBarriers.class.getName());
    private static final MethodTypeDesc UNARY =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);
    private static final String API = "dev/ironwright/protocols/";

    /// The methods that do not examine the elements of their first operand, as `owner.name`.
    private static final Pattern IGNORES_FIRST_OPERAND =
            Pattern.compile(
                    "(java/util/((Array)?List|(Hash|LinkedHash|Tree|Enum)?Map)"
                            + "|com/google/common/collect/Immutable(List|Map)"
                            + "|"
                            + API
                            + "internal/collect/Stable(Hash)?Map)"
                            + "\\.(<init>|copyOf|get|getFirst|getLast|getOrDefault|set|put"
                            + "|size|isEmpty|containsKey|keySet|unmodifiableMap)"
                            + "|java/util/Collections\\.unmodifiable(List|Map)"
                            + "|java/util/Objects\\.requireNonNull"
                            + "|"
                            + API
                            + "(Values\\.(replace|put)|Outcome\\$Move\\.(send|broadcast))");

    private final MethodModel method;
    private final ClassLoader modelLoader;
    private boolean mayHavePlaceholderOnStack;

    BarrierInsertion(MethodModel method, ClassLoader modelLoader) {
        this.method = method;
        this.modelLoader = modelLoader;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (mayHavePlaceholderOnStack
                && !(element instanceof Instruction next && next.opcode() == Opcode.POP)) {
            code.dup().invokestatic(BARRIERS, "read", UNARY);
        }
        mayHavePlaceholderOnStack = false;
        switch (element) {
            case InvokeDynamicInstruction call -> {
                emitDynamicCall(code, call);
                return;
            }
            case InvokeInstruction call when !callsModelCode(call) -> guardCall(code, call);
            case Instruction it
                    when it.opcode() == Opcode.IF_ACMPEQ || it.opcode() == Opcode.IF_ACMPNE ->
                    guardComparison(code);
            case Instruction it when exposesOperand(it) ->
                    code.dup().invokestatic(BARRIERS, "readDeeply", UNARY);
            default -> {}
        }
        code.with(element);
    }

    /// Returns whether an instruction puts a reference where later barriers would miss it.
    private boolean exposesOperand(Instruction instruction) {
        return switch (instruction.opcode()) {
            case AASTORE -> true;
            case ARETURN -> method.methodName().stringValue().startsWith("lambda$");
            case PUTFIELD, PUTSTATIC ->
                    instruction instanceof FieldInstruction field
                            && !field.typeSymbol().isPrimitive()
                            && !initializesRecord(field);
            default -> false;
        };
    }

    private boolean initializesRecord(FieldInstruction field) {
        var owner = method.parent().orElseThrow();
        return field.opcode() == Opcode.PUTFIELD
                && field.owner().equals(owner.thisClass())
                && owner.superclass().orElseThrow().name().equalsString("java/lang/Record");
    }

    private boolean callsModelCode(InvokeInstruction call) {
        var owner = call.owner().asInternalName();
        return !ShadowModel.isLibrary(owner.replace('/', '.'))
                && ClassFiles.parse(modelLoader, owner).stream()
                        .flatMap(it -> it.methods().stream())
                        .anyMatch(it ->
                                it.code().isPresent()
                                        && it.methodName().equalsString(call.name().stringValue())
                                        && it.methodTypeSymbol().equals(call.typeSymbol()));
    }

    private static void guardComparison(CodeBuilder code) {
        code.dup2()
                .invokestatic(
                        BARRIERS,
                        "compare",
                        UNARY.insertParameterTypes(0, ConstantDescs.CD_Object));
    }

    private void guardCall(CodeBuilder code, InvokeInstruction call) {
        var name = call.name().stringValue();
        var qualifiedName = call.owner().asInternalName() + "." + name;
        var resultType = call.typeSymbol().returnType();
        if (resultType.equals(ClassDesc.of(Outcome.Move.class.getName()))
                && (name.equals("to") || name.equals("write"))) {
            return; // These only store their operands in a record.
        }
        var operands = new ArrayList<>(call.typeSymbol().parameterList());
        if (qualifiedName.startsWith(API + "Local.")
                && operands.equals(List.of(ConstantDescs.CD_Class))) {
            code.invokestatic(
                    BARRIERS, "original", MethodTypeDesc.of(ConstantDescs.CD_Class, operands));
        } else if (qualifiedName.endsWith("/ModelConstants.same")) {
            guardComparison(code);
        }
        if (call.opcode() != Opcode.INVOKESTATIC && !name.equals("<init>")) {
            operands.addFirst(ConstantDescs.CD_Object);
        }
        if (!operands.isEmpty() && IGNORES_FIRST_OPERAND.matcher(qualifiedName).matches()) {
            operands.removeFirst();
            mayHavePlaceholderOnStack = !resultType.isPrimitive();
        }
        guardOperands(code, operands);
    }

    private static void emitDynamicCall(CodeBuilder code, InvokeDynamicInstruction call) {
        var captured = call.typeSymbol().parameterList();
        if (call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && call.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target) {
            if (target.methodName().startsWith("lambda$")) {
                code.with(call); // The body has its own barriers.
                return;
            }
            if (target.methodName().equals("get")
                    && captured.equals(List.of(target.owner()))
                    && List.of(ConstantDescs.CD_List, ConstantDescs.CD_Map)
                            .contains(target.owner())) {
                var arguments = call.bootstrapArgs().toArray(ConstantDesc[]::new);
                arguments[1] =
                        MethodHandleDesc.ofMethod(
                                DirectMethodHandleDesc.Kind.STATIC,
                                BARRIERS,
                                "get",
                                target.invocationType());
                code.invokedynamic(call.invokedynamic().asSymbol().withArgs(arguments));
                return;
            }
        }
        guardOperands(code, captured);
        code.with(call);
    }

    /// Passes the topmost operands through a barrier, and leaves them on the stack.
    private static void guardOperands(CodeBuilder code, List<ClassDesc> types) {
        if (types.stream().allMatch(ClassDesc::isPrimitive)) {
            return;
        }
        var kind = TypeKind.from(types.getLast());
        if (kind == TypeKind.REFERENCE) {
            code.dup().invokestatic(BARRIERS, "readDeeply", UNARY);
        }
        int local = code.allocateLocal(kind);
        code.storeLocal(kind, local);
        guardOperands(code, types.subList(0, types.size() - 1));
        code.loadLocal(kind, local);
    }
}
