package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Object;

import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Copies the bodies of small methods that return a stream into their callers, so that a
/// [StreamPipeline] can begin in such a method.
///
/// @param classes finds a class, with its overflow checks, by its internal name
record StreamMethodInliner(ClassModel caller, Function<String, Optional<ClassModel>> classes) {
    private static final Set<String> API_RECORDS =
            Set.of(ClassFiles.internalName(Hosts.class), ClassFiles.internalName(Inbox.class));

    /// The methods of those records that use only components and public methods.
    private static final Set<String> API_METHODS = Set.of("stream", "states", "messages");

    /// Returns code that replaces a call, or empty if the call must stay.
    ///
    /// @param firstSlot the first local variable that the caller does not use
    Optional<List<CodeElement>> inline(InvokeInstruction call, int firstSlot) {
        var owner = call.owner().asInternalName();
        if (!call.type().stringValue().endsWith("Stream;") || owner.startsWith("java/")) {
            return Optional.empty();
        }
        return classes
                .apply(owner)
                .filter(type ->
                        API_RECORDS.contains(owner)
                                        && API_METHODS.contains(call.name().stringValue())
                                || mayShareCode(type))
                .stream()
                .filter(type ->
                        call.opcode() == Opcode.INVOKESTATIC || type.flags().has(AccessFlag.FINAL))
                .flatMap(type -> type.methods().stream())
                .filter(method ->
                        method.methodName().equalsString(call.name().stringValue())
                                && method.methodType().equalsString(call.type().stringValue())
                                && !method.flags().has(AccessFlag.SYNCHRONIZED))
                .findFirst()
                .flatMap(MethodModel::code)
                .filter(code -> code.elementStream().allMatch(StreamMethodInliner::isMovable))
                .map(code -> copy(call, code, firstSlot));
    }

    /// Returns true if the caller can access whatever the class can.
    private boolean mayShareCode(ClassModel type) {
        var superclass = type.superclass().orElseThrow().asInternalName();
        return nestOf(type).equals(nestOf(caller))
                && type.majorVersion() >= ClassFile.JAVA_17_VERSION
                && (superclass.equals("java/lang/Record") || superclass.equals("java/lang/Object"));
    }

    private static String nestOf(ClassModel type) {
        return type.findAttribute(Attributes.nestHost())
                .map(it -> it.nestHost())
                .orElse(type.thisClass())
                .asInternalName();
    }

    private static boolean isMovable(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                    call.opcode() != Opcode.INVOKESPECIAL && !call.name().equalsString("clone");
            case FieldInstruction field ->
                    field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC;
            case InvokeDynamicInstruction call ->
                    call.bootstrapMethod().methodName().equals("metafactory");
            case LoadInstruction _,
                    ConstantInstruction _,
                    StackInstruction _,
                    TypeCheckInstruction _,
                    ReturnInstruction _ ->
                    true;
            case Instruction _, ExceptionCatch _ -> false;
            default -> true;
        };
    }

    private static List<CodeElement> copy(InvokeInstruction call, CodeModel code, int firstSlot) {
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        var operands =
                isStatic ? call.typeSymbol() : call.typeSymbol().insertParameterTypes(0, CD_Object);
        var body = new ArrayList<CodeElement>();
        int slot = firstSlot;
        for (var operand : operands.parameterList()) {
            body.addFirst(StoreInstruction.of(TypeKind.from(operand).asLoadable(), slot));
            slot += TypeKind.from(operand).slotSize();
        }
        if (!isStatic) {
            // The call would have thrown for a null receiver.
            body.add(LoadInstruction.of(TypeKind.REFERENCE, firstSlot));
            body.add(callOf(CD_Object, "getClass", ClassDesc.of("java.lang.Class")));
            body.add(StackInstruction.of(Opcode.POP));
        }
        for (var element : code) {
            if (element instanceof LoadInstruction load) {
                body.add(LoadInstruction.of(load.typeKind(), firstSlot + load.slot()));
            } else if (element instanceof FieldInstruction field
                    && API_RECORDS.contains(field.owner().asInternalName())) {
                body.add(
                        callOf(
                                field.owner().asSymbol(),
                                field.name().stringValue(),
                                field.typeSymbol()));
            } else if (element instanceof LineNumber
                    && !API_RECORDS.contains(call.owner().asInternalName())) {
                body.add(element);
            } else if (element instanceof Instruction && !(element instanceof ReturnInstruction)) {
                body.add(element);
            }
        }
        return body;
    }

    private static InvokeInstruction callOf(ClassDesc owner, String name, ClassDesc result) {
        return InvokeInstruction.of(
                Opcode.INVOKEVIRTUAL,
                ConstantPoolBuilder.of().methodRefEntry(owner, name, MethodTypeDesc.of(result)));
    }
}
