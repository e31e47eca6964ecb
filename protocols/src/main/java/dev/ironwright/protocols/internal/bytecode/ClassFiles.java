package dev.ironwright.protocols.internal.bytecode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.ClassDesc;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds and parses class files as they were compiled, before any instrumentation.
///
/// Classes are identified by their internal names, such as `java/util/Map$Entry`.
public final class ClassFiles {

    private static final Pattern CLASS_DESCRIPTOR_PATTERN =
            Pattern.compile("L([^;<>()\\[:. ]+)[;<]");

    private ClassFiles() {}

    public static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /// Returns the internal name of a class or interface, which must not be an array.
    public static String internalName(ClassDesc type) {
        var descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }

    /// Parses the file of a loaded class; empty if its loader does not provide the file.
    public static Optional<ClassModel> parse(Class<?> type) {
        var loader =
                Objects.requireNonNullElseGet(
                        type.getClassLoader(), ClassLoader::getPlatformClassLoader);
        return parse(loader, internalName(type));
    }

    /// Parses a class file; empty if the loader does not provide it.
    public static Optional<ClassModel> parse(ClassLoader loader, String internalName) {
        return read(loader, internalName).map(ClassFile.of()::parse);
    }

    /// Returns the bytes of a class file; empty if the loader does not provide it.
    public static Optional<byte[]> read(ClassLoader loader, String internalName) {
        try (var in = loader.getResourceAsStream(internalName + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the classes whose code a class can cause to run: those that its instructions and
    /// declaration name, its nested classes, and the types of its fields. The checker creates the
    /// values of record components by reflection, so no instruction needs to name their types.
    ///
    /// A class that only an annotation names, such as the server code in `@Replicated`, is omitted.
    public static SortedSet<String> dependencies(ClassModel classModel) {
        var classNames = new TreeSet<String>();
        for (var poolEntry : classModel.constantPool()) {
            if (poolEntry instanceof ClassEntry type && !type.asInternalName().startsWith("[")) {
                classNames.add(type.asInternalName());
            }
        }
        for (var field : classModel.fields()) {
            addClassNamesIn(field.fieldType(), classNames);
            field.findAttribute(Attributes.signature())
                    .ifPresent(signatureAttribute ->
                            addClassNamesIn(signatureAttribute.signature(), classNames));
        }
        return classNames;
    }

    /// Returns the [#dependencies] and all other classes that a class file names, in descriptors,
    /// annotations, or string constants that look like descriptors.
    ///
    /// The code digests in stored checkpoints depend on this result and on its order.
    public static SortedSet<String> referencedClasses(ClassModel classModel) {
        var classNames = dependencies(classModel);
        for (var poolEntry : classModel.constantPool()) {
            if (poolEntry instanceof Utf8Entry utf8Entry) {
                addClassNamesIn(utf8Entry, classNames);
            }
        }
        return classNames;
    }

    private static void addClassNamesIn(Utf8Entry descriptor, SortedSet<String> classNames) {
        CLASS_DESCRIPTOR_PATTERN
                .matcher(descriptor.stringValue())
                .results()
                .forEach(match -> classNames.add(match.group(1)));
    }
}
