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

    private static final Pattern DESCRIPTOR = Pattern.compile("L([^;<>()\\[:. ]+)[;<]");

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
    public static Optional<ClassModel> parse(ClassLoader loader, String name) {
        return read(loader, name).map(ClassFile.of()::parse);
    }

    /// Returns the bytes of a class file; empty if the loader does not provide it.
    public static Optional<byte[]> read(ClassLoader loader, String name) {
        try (var in = loader.getResourceAsStream(name + ".class")) {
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
    public static SortedSet<String> dependencies(ClassModel file) {
        var names = new TreeSet<String>();
        for (var entry : file.constantPool()) {
            if (entry instanceof ClassEntry type && !type.asInternalName().startsWith("[")) {
                names.add(type.asInternalName());
            }
        }
        for (var field : file.fields()) {
            addNamesIn(field.fieldType(), names);
            field.findAttribute(Attributes.signature())
                    .ifPresent(generic -> addNamesIn(generic.signature(), names));
        }
        return names;
    }

    /// Returns the [#dependencies] and all other classes that a class file names, in descriptors,
    /// annotations, or string constants that look like descriptors.
    ///
    /// The code digests in stored checkpoints depend on this result and on its order.
    public static SortedSet<String> references(ClassModel file) {
        var names = dependencies(file);
        for (var entry : file.constantPool()) {
            if (entry instanceof Utf8Entry text) {
                addNamesIn(text, names);
            }
        }
        return names;
    }

    private static void addNamesIn(Utf8Entry descriptor, SortedSet<String> names) {
        DESCRIPTOR
                .matcher(descriptor.stringValue())
                .results()
                .forEach(match -> names.add(match.group(1)));
    }
}
