package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.HashReplacements;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.bytecode.ModelConstants;
import dev.ironwright.protocols.internal.bytecode.ValueComparisons;
import dev.ironwright.protocols.internal.collect.ValueHash;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Rewrites a class file so that `==` and hash codes do not depend on the identity of values.
/// See [ModelConstants] and [ValueHash].
public final class ValueSemantics {

    private static final ClassDesc CONSTANTS = ClassDesc.of(ModelConstants.class.getName());
    private static final ClassDesc HASH = ClassDesc.of(ValueHash.class.getName());
    private static final MethodTypeDesc HASH_OF_OBJECT = MethodTypeDesc.of(CD_int, CD_Object);
    private static final MethodTypeDesc HASH_OF_ARRAY =
            MethodTypeDesc.of(CD_int, CD_Object.arrayType());

    /// The library types of fields that can hold a model's record.
    private static final Set<String> RECORD_SUPERTYPES =
            Set.of(
                    "java/lang/Object",
                    "java/lang/Record",
                    "java/lang/Comparable",
                    "java/io/Serializable");

    private ValueSemantics() {}

    /// Returns the rewritten class, or the same bytes if it needs no change.
    ///
    /// @param classes provides the class files of the types that the code uses
    public static byte[] in(byte[] classFile, ClassFile file, ClassLoader classes) {
        var type = file.parse(classFile);
        var editsByMethod = new HashMap<MethodModel, Map<Integer, Consumer<CodeBuilder>>>();
        for (var method : type.methods()) {
            var edits = edits(method, classes);
            if (!edits.isEmpty()) {
                editsByMethod.put(method, edits);
            }
        }
        ClassTransform transform =
                (builder, element) -> {
                    if (element instanceof MethodModel method
                            && editsByMethod.containsKey(method)) {
                        builder.transformMethod(method, applying(editsByMethod.get(method)));
                    } else {
                        builder.with(element);
                    }
                };
        return editsByMethod.isEmpty() ? classFile : file.transformClass(type, transform);
    }

    private static MethodTransform applying(Map<Integer, Consumer<CodeBuilder>> edits) {
        return (builder, methodElement) -> {
            if (!(methodElement instanceof CodeModel code)) {
                builder.with(methodElement);
                return;
            }
            builder.withCode(out -> {
                int index = 0;
                for (var element : code) {
                    edits.getOrDefault(index++, to -> to.with(element)).accept(out);
                }
            });
        };
    }

    /// Finds the method's instructions that depend on object identity, such as `==` on
    /// records. Returns a map from each one's index to a function that emits value-based code
    /// in its place.
    private static Map<Integer, Consumer<CodeBuilder>> edits(
            MethodModel method, ClassLoader classes) {
        var edits = new HashMap<Integer, Consumer<CodeBuilder>>();
        var elements = method.code().map(CodeModel::elementList).orElse(List.of());
        for (int i = 0; i < elements.size(); i++) {
            int index = i;
            replacement(elements.get(i), method).ifPresent(edit -> edits.put(index, edit));
        }
        for (var comparison : ValueComparisons.in(method, classes)) {
            var branch = (BranchInstruction) comparison.instruction();
            var test = branch.opcode() == Opcode.IF_ACMPEQ ? Opcode.IFNE : Opcode.IFEQ;
            var type = MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object);
            edits.put(
                    comparison.index(),
                    to -> to.invokestatic(CONSTANTS, "same", type).branch(test, branch.target()));
        }
        return edits;
    }

    private static Optional<Consumer<CodeBuilder>> replacement(
            CodeElement element, MethodModel method) {
        return switch (element) {
            case FieldInstruction store when mayStoreConstant(store, method) -> {
                var type = MethodTypeDesc.of(CD_void, CD_Object);
                yield Optional.of(
                        to -> to.dup().invokestatic(CONSTANTS, "register", type).with(store));
            }
            case InvokeInstruction call when call.opcode() != Opcode.INVOKESPECIAL ->
                    hashReplacement(
                                    call.owner().asSymbol(),
                                    call.name().stringValue(),
                                    call.typeSymbol(),
                                    call.opcode() == Opcode.INVOKESTATIC)
                            .map(it ->
                                    to ->
                                            to.invokestatic(
                                                    HASH, it.methodName(), it.invocationType()));
            case InvokeDynamicInstruction call -> replaceMethodReference(call);
            default -> Optional.empty();
        };
    }

    private static boolean mayStoreConstant(FieldInstruction store, MethodModel method) {
        if (store.opcode() != Opcode.PUTSTATIC || !store.typeSymbol().isClassOrInterface()) {
            return false;
        }
        boolean isEnumConstant =
                store.typeSymbol().equals(store.owner().asSymbol())
                        && method.parent().orElseThrow().flags().has(AccessFlag.ENUM);
        var type = ClassFiles.internalName(store.typeSymbol());
        return !isEnumConstant
                && (RECORD_SUPERTYPES.contains(type) || !ModelClassIndex.isKnownLibrary(type));
    }

    private static Optional<Consumer<CodeBuilder>> replaceMethodReference(
            InvokeDynamicInstruction call) {
        // A captured receiver must have exactly the parameter type of the replacement.
        var type =
                call.typeSymbol().parameterCount() == 1
                        ? call.typeSymbol().changeParameterType(0, CD_Object)
                        : call.typeSymbol();
        return ExactCallRewriter.remapBootstrapArguments(call, type, ValueSemantics::replaceHandle);
    }

    private static ConstantDesc replaceHandle(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc method)
                || !ExactCallRewriter.isMethodHandleCall(method)) {
            return argument;
        }
        return hashReplacement(
                        method.owner(),
                        method.methodName(),
                        MethodTypeDesc.ofDescriptor(method.lookupDescriptor()),
                        method.kind() == DirectMethodHandleDesc.Kind.STATIC
                                || method.kind() == DirectMethodHandleDesc.Kind.INTERFACE_STATIC)
                .orElse(method);
    }

    private static Optional<DirectMethodHandleDesc> hashReplacement(
            ClassDesc owner, String name, MethodTypeDesc type, boolean isStatic) {
        if (!type.returnType().equals(CD_int)) {
            return Optional.empty();
        }
        var ownerName = owner.packageName() + "." + owner.displayName();
        var replacement =
                isStatic
                        ? HashReplacements.ofStaticMethod(ownerName, name)
                                .filter(_ ->
                                        type.equals(HASH_OF_OBJECT) || type.equals(HASH_OF_ARRAY))
                        : HashReplacements.ofInstanceMethod(ownerName, name)
                                .filter(_ -> type.parameterCount() == 0);
        return replacement.map(it ->
                MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC,
                        HASH,
                        it,
                        isStatic ? type : HASH_OF_OBJECT));
    }
}
