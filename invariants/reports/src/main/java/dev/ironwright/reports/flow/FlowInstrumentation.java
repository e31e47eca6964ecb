package dev.ironwright.reports.flow;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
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
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Rewrites a method so that a [FlowFrame] mirrors each of its instructions.
final class FlowInstrumentation {
    private static final ClassDesc FRAME = ClassDesc.of(FlowFrame.class.getName());

    /// Instrumented code is up to 12 times as long, and a method may have 65,535 bytes. A longer
    /// method is not tracked, and is treated like one of a library.
    private static final int MAX_CODE_LENGTH = 5_400;

    /// These are treated like libraries, which call them for their own purposes.
    private static final Set<String> UNTRACKED_METHODS =
            Set.of("<clinit>", "equals", "hashCode", "toString");

    private final MethodModel method;
    private final CodeAttribute code;
    private final CodeBuilder out;
    private final String transparentClass;
    private final Set<Label> handlers;
    private int line;
    private int branchCount;
    private boolean startsBranch;
    private boolean startsHandler;

    private FlowInstrumentation(
            MethodModel method, CodeAttribute code, CodeBuilder out, String transparentClass) {
        this.method = method;
        this.code = code;
        this.out = out;
        this.transparentClass = transparentClass;
        handlers =
                code.exceptionHandlers().stream()
                        .map(ExceptionCatch::handler)
                        .collect(Collectors.toSet());
    }

    static byte[] instrument(ClassFile classFile, byte[] bytes, String transparentClass) {
        var type = classFile.parse(bytes);
        var fileName =
                type.findAttribute(Attributes.sourceFile())
                        .map(it -> it.sourceFile().stringValue())
                        .orElse("");
        var owner = type.thisClass().asInternalName();
        return classFile.transformClass(
                type,
                (builder, element) -> {
                    if (element instanceof MethodModel method
                            && !UNTRACKED_METHODS.contains(method.methodName().stringValue())
                            && method.code().orElse(null) instanceof CodeAttribute code) {
                        Consumer<CodeBuilder> body =
                                out ->
                                        new FlowInstrumentation(method, code, out, transparentClass)
                                                .write(owner, fileName);
                        builder.withMethodBody(
                                method.methodName(),
                                method.methodType(),
                                method.flags().flagsMask(),
                                body);
                    } else {
                        builder.with(element);
                    }
                });
    }

    private void write(String owner, String fileName) {
        if (code.codeLength() > MAX_CODE_LENGTH) {
            out.invokestatic(FRAME, "enterUntracked", loadAll(List.of(), owner));
            code.forEach(out);
            return;
        }
        var signature = method.methodName().stringValue() + method.methodType().stringValue();
        out.new_(FRAME).dup();
        var constructor = loadAll(List.of(), owner, fileName, signature, code.maxLocals());
        out.invokespecial(FRAME, ConstantDescs.INIT_NAME, constructor).astore(code.maxLocals());
        identifyParameters();
        for (var element : code) {
            switch (element) {
                case Instruction instruction -> mirror(instruction);
                case LineNumber it -> line = it.line();
                case LabelTarget it -> {
                    startsBranch = true;
                    startsHandler |= handlers.contains(it.label());
                }
                default -> {}
            }
            out.with(element);
            if (element instanceof InvokeInstruction call) {
                endCall(call);
            } else if (element instanceof InvokeDynamicInstruction call
                    && lambdaBody(call).isEmpty()) {
                endCall(call.typeSymbol(), false);
            }
        }
    }

    private void identifyParameters() {
        boolean isStatic = method.flags().has(AccessFlag.STATIC);
        if (!isStatic && !isConstructor()) {
            out.aload(0);
            callWithTop(ConstantDescs.CD_Object, "parameter", 0);
        }
        int slot = isStatic ? 0 : 1;
        for (var type : method.methodTypeSymbol().parameterList()) {
            if (!type.isPrimitive()) {
                out.aload(slot);
                callWithTop(ConstantDescs.CD_Object, "parameter", slot);
            }
            slot += slotsOf(type);
        }
    }

    private boolean isConstructor() {
        return method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    private void mirror(Instruction instruction) {
        if (startsHandler) {
            call("catchException");
        }
        switch (instruction) {
            case LoadInstruction it -> call("load", it.slot(), it.typeKind().slotSize());
            case StoreInstruction it -> call("store", it.slot(), it.typeKind().slotSize());
            case IncrementInstruction it -> call("increment", it.slot());
            case ConstantInstruction it when startsBranch ->
                    call("pushSelected", it.typeKind().slotSize());
            case ConstantInstruction it -> combine(0, it.typeKind().slotSize());
            case StackInstruction it -> mirrorStack(it.opcode());
            case OperatorInstruction it -> mirrorOperator(it);
            case ConvertInstruction it -> combine(it.fromType().slotSize(), it.toType().slotSize());
            case TypeCheckInstruction it when it.opcode() == Opcode.INSTANCEOF -> combine(1, 1);
            case NewObjectInstruction _ -> combine(0, 1);
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> combine(1, 1);
            case NewMultiArrayInstruction it -> combine(it.dimensions(), 1);
            case ArrayLoadInstruction it -> combine(2, it.typeKind().slotSize());
            case ArrayStoreInstruction it -> call("storeElement", it.typeKind().slotSize());
            case MonitorInstruction _ -> combine(1, 0);
            case FieldInstruction it -> mirrorField(it);
            case BranchInstruction it when it.opcode().name().startsWith("IF") ->
                    call("branch", branchCount++, it.opcode().name().startsWith("IF_") ? 2 : 1);
            case TableSwitchInstruction _, LookupSwitchInstruction _ ->
                    call("branch", branchCount++, 1);
            case InvokeInstruction it -> beginCall(it);
            case InvokeDynamicInstruction it ->
                    lambdaBody(it)
                            .ifPresentOrElse(
                                    body -> call("capture", body, slotsOf(it.typeSymbol())),
                                    () -> call("beginCall", "", slotsOf(it.typeSymbol()), line));
            case ReturnInstruction it -> mirrorReturn(it);
            default -> {}
        }
        startsBranch = instruction instanceof BranchInstruction;
        startsHandler = false;
    }

    private void mirrorStack(Opcode opcode) {
        switch (opcode) {
            case POP -> combine(1, 0);
            case POP2 -> combine(2, 0);
            case DUP -> call("duplicate", 1, 0);
            case DUP_X1 -> call("duplicate", 1, 1);
            case DUP_X2 -> call("duplicate", 1, 2);
            case DUP2 -> call("duplicate", 2, 0);
            case DUP2_X1 -> call("duplicate", 2, 1);
            case DUP2_X2 -> call("duplicate", 2, 2);
            default -> call("swap");
        }
    }

    private void mirrorOperator(OperatorInstruction instruction) {
        int slots = instruction.typeKind().slotSize();
        switch (instruction.opcode()) {
            case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> combine(slots, slots);
            case LSHL, LSHR, LUSHR -> combine(3, 2);
            case LCMP, DCMPL, DCMPG -> combine(4, 1);
            default -> combine(2 * slots, slots);
        }
    }

    private void mirrorField(FieldInstruction field) {
        int slots = slotsOf(field.typeSymbol());
        var selector = "." + field.name().stringValue();
        switch (field.opcode()) {
            case GETFIELD -> call("getField", selector, slots);
            case PUTFIELD -> call("putField", selector, slots);
            case GETSTATIC -> combine(0, slots);
            default -> combine(slots, 0);
        }
    }

    private void mirrorReturn(ReturnInstruction instruction) {
        if (isConstructor()) {
            out.aload(0);
            callWithTop(ConstantDescs.CD_Object, "constructed");
        }
        if (method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_boolean)) {
            out.dup();
            callWithTop(ConstantDescs.CD_boolean, "leaveWith");
        } else {
            call("leave", instruction.typeKind().slotSize());
        }
    }

    private void beginCall(InvokeInstruction call) {
        var type = call.typeSymbol();
        boolean hasReceiver = call.opcode() != Opcode.INVOKESTATIC;
        var signature = call.name().stringValue() + call.type().stringValue();
        if (hasReceiver && signature.matches("get\\((I|Ljava/lang/Object;)\\)Ljava/lang/Object;")) {
            out.dup();
            if (type.parameterType(0).isPrimitive()) {
                var boxing = MethodTypeDesc.of(ConstantDescs.CD_Integer, ConstantDescs.CD_int);
                out.invokestatic(ConstantDescs.CD_Integer, "valueOf", boxing);
            }
            callWithTop(ConstantDescs.CD_Object, "selectElement");
        }
        call("beginCall", signature, slotsOf(type) + (hasReceiver ? 1 : 0), line);
    }

    private void endCall(InvokeInstruction call) {
        if (call.owner().asInternalName().equals(transparentClass)) {
            call("endTransparentCall", slotsOf(call.typeSymbol().returnType()));
        } else {
            endCall(call.typeSymbol(), call.opcode() != Opcode.INVOKESTATIC);
        }
    }

    private void endCall(MethodTypeDesc type, boolean hasReceiver) {
        if (type.returnType().isPrimitive()) {
            out.aconst_null();
        } else {
            out.dup();
        }
        callWithTop(ConstantDescs.CD_Object, "endCall", slotsOf(type.returnType()), hasReceiver);
    }

    /// Returns the owner, name and descriptor of the method that a new lambda runs.
    private static Optional<String> lambdaBody(InvokeDynamicInstruction call) {
        var arguments = call.bootstrapArgs();
        if (arguments.size() > 1
                && arguments.get(1) instanceof DirectMethodHandleDesc body
                && body.methodName().startsWith("lambda$")) {
            var owner = body.owner().descriptorString();
            return Optional.of(
                    owner.substring(1, owner.length() - 1)
                            + body.methodName()
                            + body.lookupDescriptor());
        }
        return Optional.empty();
    }

    private static int slotsOf(ClassDesc type) {
        return TypeKind.from(type).slotSize();
    }

    private static int slotsOf(MethodTypeDesc type) {
        return type.parameterList().stream().mapToInt(FlowInstrumentation::slotsOf).sum();
    }

    private void combine(int operandSlots, int resultSlots) {
        call("combine", operandSlots, resultSlots);
    }

    private void call(String name, Object... arguments) {
        out.aload(code.maxLocals());
        out.invokevirtual(FRAME, name, loadAll(List.of(), arguments));
    }

    /// Calls a method of the frame, whose first argument is taken from the stack.
    private void callWithTop(ClassDesc topType, String name, Object... arguments) {
        out.aload(code.maxLocals()).swap();
        out.invokevirtual(FRAME, name, loadAll(List.of(topType), arguments));
    }

    /// Loads constants, and returns the type of a method that takes them after other arguments.
    private MethodTypeDesc loadAll(List<ClassDesc> otherTypes, Object... constants) {
        var types = new ArrayList<>(otherTypes);
        for (var constant : constants) {
            out.loadConstant(
                    constant instanceof Boolean flag ? (flag ? 1 : 0) : (ConstantDesc) constant);
            types.add(
                    switch (constant) {
                        case Boolean _ -> ConstantDescs.CD_boolean;
                        case Integer _ -> ConstantDescs.CD_int;
                        default -> ConstantDescs.CD_String;
                    });
        }
        return MethodTypeDesc.of(ConstantDescs.CD_void, types);
    }
}
