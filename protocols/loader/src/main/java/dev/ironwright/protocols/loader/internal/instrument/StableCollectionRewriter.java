package dev.ironwright.protocols.loader.internal.instrument;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.ByteStreams;

import dev.ironwright.protocols.internal.bytecode.CollectionReplacements;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Superclass;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.function.Consumer;

/// Rewrites a class file to use sets and maps with a deterministic iteration order, as listed
/// in [CollectionReplacements].
public final class StableCollectionRewriter {

    private StableCollectionRewriter() {}

    /// Returns the rewritten class, or the same bytes if it uses none of these collections.
    public static byte[] rewrite(byte[] classFile, ClassFile classFileContext) {
        var classModel = classFileContext.parse(classFile);
        if (classModel.methods().stream().noneMatch(StableCollectionRewriter::needsRewriting)) {
            return replaceTypes(classModel, classFile);
        }
        ClassTransform superclassTransform =
                (builder, element) -> {
                    if (element instanceof Superclass superclass) {
                        var superclassDesc = superclass.superclassEntry().asSymbol();
                        builder.withSuperclass(
                                stableSubclass(superclassDesc).orElse(superclassDesc));
                    } else {
                        builder.with(element);
                    }
                };
        var methodBodyTransform =
                ClassTransform.transformingMethodBodies(
                        StableCollectionRewriter::needsRewriting,
                        (builder, element) ->
                                replacementEmitter(element)
                                        .ifPresentOrElse(
                                                emitter -> emitter.accept(builder),
                                                () -> builder.with(element)));
        var rewrittenClassFile =
                classFileContext.transformClass(
                        classModel, superclassTransform.andThen(methodBodyTransform));
        return replaceTypes(classFileContext.parse(rewrittenClassFile), rewrittenClassFile);
    }

    private static boolean needsRewriting(MethodModel method) {
        return method.code().stream()
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> replacementEmitter(element).isPresent());
    }

    private static Optional<Consumer<CodeBuilder>> replacementEmitter(CodeElement element) {
        return switch (element) {
            case NewObjectInstruction instruction ->
                    stableSubclass(instruction.className().asSymbol())
                            .map(type -> builder -> builder.new_(type));
            case InvokeInstruction instruction -> replaceCall(instruction);
            case InvokeDynamicInstruction instruction ->
                    ExactCallRewriter.remapBootstrapArguments(
                            instruction, StableCollectionRewriter::replaceMethodHandle);
            default -> Optional.empty();
        };
    }

    private static Optional<Consumer<CodeBuilder>> replaceCall(InvokeInstruction call) {
        var ownerClass = call.owner().asSymbol();
        var ownerName = qualifiedName(ownerClass);
        var methodName = call.name().stringValue();
        var methodType = call.typeSymbol();
        int parameterCount = methodType.parameterCount();
        if (methodName.equals("<init>")) {
            return stableSubclass(ownerClass)
                    .map(replacement ->
                            builder -> builder.invokespecial(replacement, methodName, methodType));
        }
        if (CollectionReplacements.dropsLastArgument(ownerName, methodName, parameterCount)) {
            return Optional.of(builder ->
                    builder.pop()
                            .invokestatic(
                                    ownerClass, methodName, methodType.dropParameterTypes(1, 2)));
        }
        var replacementName = CollectionReplacements.replacementMethodName(ownerName, methodName);
        if (!replacementName.equals(methodName)) {
            return Optional.of(builder ->
                    builder.invoke(call.opcode(), ownerClass, replacementName, methodType, false));
        }
        var wrapperMethod =
                CollectionReplacements.orderingWrapper(
                        ownerName, methodName, parameterCount, takesArray(methodType));
        if (wrapperMethod.isPresent()) {
            return wrapperMethod.map(replacement ->
                    builder ->
                            builder.with(call)
                                    .invokestatic(
                                            toClassDesc(replacement.owner()),
                                            replacement.name(),
                                            MethodTypeDesc.of(ownerClass, ownerClass)));
        }
        return CollectionReplacements.staticMethodReplacement(ownerName, methodName, parameterCount)
                .map(replacement ->
                        builder ->
                                builder.invokestatic(
                                        toClassDesc(replacement.owner()),
                                        replacement.name(),
                                        methodType));
    }

    private static ConstantDesc replaceMethodHandle(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc method)) {
            return argument;
        }
        var methodType = method.invocationType();
        return CollectionReplacements.methodRefReplacement(
                        qualifiedName(method.owner()),
                        method.methodName(),
                        methodType.parameterCount(),
                        takesArray(methodType))
                .<ConstantDesc>map(replacement ->
                        MethodHandleDesc.ofMethod(
                                DirectMethodHandleDesc.Kind.STATIC,
                                toClassDesc(replacement.owner()),
                                replacement.name(),
                                methodType))
                .orElse(argument);
    }

    /// Returns the class file with Guava's hash collection classes replaced by counterparts
    /// that have a deterministic iteration order. The names are replaced in the constant pool,
    /// which also updates descriptors, signatures and stack maps.
    private static byte[] replaceTypes(ClassModel classModel, byte[] classFile) {
        var rewrittenBytes = classFile;
        for (var entry : classModel.constantPool()) {
            if (entry instanceof Utf8Entry utf8Entry
                    && utf8Entry.stringValue().contains("collect/")) {
                var newText = utf8Entry.stringValue();
                for (var typeReplacement :
                        CollectionReplacements.REPLACEMENT_TYPE_NAMES.entrySet()) {
                    newText =
                            newText.replace(
                                    typeReplacement.getKey().replace('.', '/'),
                                    typeReplacement.getValue().replace('.', '/'));
                }
                if (!utf8Entry.equalsString(newText)) {
                    rewrittenBytes =
                            new String(rewrittenBytes, ISO_8859_1)
                                    .replace(
                                            encodeUtf8Entry(utf8Entry.stringValue()),
                                            encodeUtf8Entry(newText))
                                    .getBytes(ISO_8859_1);
                }
            }
        }
        return rewrittenBytes;
    }

    /// Returns the bytes of a `CONSTANT_Utf8` entry, as a string with one character per byte.
    private static String encodeUtf8Entry(String text) {
        var bytes = ByteStreams.newDataOutput();
        bytes.writeByte(PoolEntry.TAG_UTF8);
        bytes.writeUTF(text);
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    private static boolean takesArray(MethodTypeDesc type) {
        return type.parameterCount() == 1 && type.parameterType(0).isArray();
    }

    private static Optional<ClassDesc> stableSubclass(ClassDesc type) {
        return Optional.ofNullable(
                        CollectionReplacements.REPLACEMENT_SUBCLASSES.get(qualifiedName(type)))
                .map(StableCollectionRewriter::toClassDesc);
    }

    private static ClassDesc toClassDesc(Class<?> type) {
        return ClassDesc.of(type.getName());
    }

    private static String qualifiedName(ClassDesc type) {
        return type.packageName() + "." + type.displayName();
    }
}
