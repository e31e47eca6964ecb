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
public final class StableCollections {

    private StableCollections() {}

    /// Returns the rewritten class, or the same bytes if it uses none of these collections.
    public static byte[] in(byte[] classFile, ClassFile file) {
        var type = file.parse(classFile);
        if (type.methods().stream().noneMatch(StableCollections::needsRewriting)) {
            return replaceTypes(type, classFile);
        }
        ClassTransform superclass =
                (to, element) -> {
                    if (element instanceof Superclass parent) {
                        var name = parent.superclassEntry().asSymbol();
                        to.withSuperclass(stableSubclass(name).orElse(name));
                    } else {
                        to.with(element);
                    }
                };
        var bodies =
                ClassTransform.transformingMethodBodies(
                        StableCollections::needsRewriting,
                        (to, element) ->
                                replacement(element)
                                        .ifPresentOrElse(
                                                code -> code.accept(to), () -> to.with(element)));
        var rewrittenClassFile = file.transformClass(type, superclass.andThen(bodies));
        return replaceTypes(file.parse(rewrittenClassFile), rewrittenClassFile);
    }

    private static boolean needsRewriting(MethodModel method) {
        return method.code().stream()
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> replacement(element).isPresent());
    }

    private static Optional<Consumer<CodeBuilder>> replacement(CodeElement element) {
        return switch (element) {
            case NewObjectInstruction it ->
                    stableSubclass(it.className().asSymbol()).map(type -> to -> to.new_(type));
            case InvokeInstruction it -> replaceCall(it);
            case InvokeDynamicInstruction it ->
                    ExactCallRewriter.redirect(it, StableCollections::replaceReference);
            default -> Optional.empty();
        };
    }

    private static Optional<Consumer<CodeBuilder>> replaceCall(InvokeInstruction call) {
        var target = call.owner().asSymbol();
        var owner = name(target);
        var name = call.name().stringValue();
        var type = call.typeSymbol();
        int count = type.parameterCount();
        if (name.equals("<init>")) {
            return stableSubclass(target).map(it -> to -> to.invokespecial(it, name, type));
        }
        if (CollectionReplacements.dropsLastArgument(owner, name, count)) {
            return Optional.of(
                    to -> to.pop().invokestatic(target, name, type.dropParameterTypes(1, 2)));
        }
        var replacementName = CollectionReplacements.renamed(owner, name);
        if (!replacementName.equals(name)) {
            return Optional.of(
                    to -> to.invoke(call.opcode(), target, replacementName, type, false));
        }
        var wrapper = CollectionReplacements.wrapper(owner, name, count, takesArray(type));
        if (wrapper.isPresent()) {
            return wrapper.map(it ->
                    to ->
                            to.with(call)
                                    .invokestatic(
                                            descriptor(it.owner()),
                                            it.name(),
                                            MethodTypeDesc.of(target, target)));
        }
        return CollectionReplacements.factory(owner, name, count)
                .map(it -> to -> to.invokestatic(descriptor(it.owner()), it.name(), type));
    }

    private static ConstantDesc replaceReference(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc method)) {
            return argument;
        }
        var type = method.invocationType();
        return CollectionReplacements.reference(
                        name(method.owner()),
                        method.methodName(),
                        type.parameterCount(),
                        takesArray(type))
                .<ConstantDesc>map(it ->
                        MethodHandleDesc.ofMethod(
                                DirectMethodHandleDesc.Kind.STATIC,
                                descriptor(it.owner()),
                                it.name(),
                                type))
                .orElse(argument);
    }

    /// Replaces the names of Guava's hash collections with those of their ordered
    /// counterparts. Editing the constant pool covers descriptors, signatures and stack maps
    /// at once.
    private static byte[] replaceTypes(ClassModel type, byte[] classFile) {
        var result = classFile;
        for (var entry : type.constantPool()) {
            if (entry instanceof Utf8Entry text && text.stringValue().contains("collect/")) {
                var newText = text.stringValue();
                for (var names : CollectionReplacements.TYPES.entrySet()) {
                    newText =
                            newText.replace(
                                    names.getKey().replace('.', '/'),
                                    names.getValue().replace('.', '/'));
                }
                if (!text.equalsString(newText)) {
                    result =
                            new String(result, ISO_8859_1)
                                    .replace(poolEntry(text.stringValue()), poolEntry(newText))
                                    .getBytes(ISO_8859_1);
                }
            }
        }
        return result;
    }

    /// Returns the bytes of a `CONSTANT_Utf8` entry, as a string with one character per byte.
    private static String poolEntry(String text) {
        var bytes = ByteStreams.newDataOutput();
        bytes.writeByte(PoolEntry.TAG_UTF8);
        bytes.writeUTF(text);
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    private static boolean takesArray(MethodTypeDesc type) {
        return type.parameterCount() == 1 && type.parameterType(0).isArray();
    }

    private static Optional<ClassDesc> stableSubclass(ClassDesc type) {
        return Optional.ofNullable(CollectionReplacements.SUBCLASSES.get(name(type)))
                .map(StableCollections::descriptor);
    }

    private static ClassDesc descriptor(Class<?> type) {
        return ClassDesc.of(type.getName());
    }

    private static String name(ClassDesc type) {
        return type.packageName() + "." + type.displayName();
    }
}
