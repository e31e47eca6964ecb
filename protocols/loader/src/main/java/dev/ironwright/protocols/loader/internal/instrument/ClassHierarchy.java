package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.CopyMethods;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Answers questions about types from their class files, without loading them. Not thread-safe.
public final class ClassHierarchy {

    private static final ClassDesc COPYABLE = ClassDesc.of(Copyable.class.getName());

    private final Function<String, Optional<byte[]>> classFileReader;
    private final Map<ClassDesc, Optional<ClassModel>> classFilesByType = new HashMap<>();

    /// @param classFileReader returns the class file with an internal name
    public ClassHierarchy(Function<String, Optional<byte[]>> classFileReader) {
        this.classFileReader = classFileReader;
    }

    Optional<ClassModel> classFile(ClassDesc type) {
        return type.isClassOrInterface()
                ? classFilesByType.computeIfAbsent(
                        type,
                        _ ->
                                classFileReader
                                        .apply(ClassFiles.internalName(type))
                                        .map(ClassFile.of()::parse))
                : Optional.empty();
    }

    /// Returns the components of a record that inherits [Copyable#with]. Returns none for other
    /// types, including a record that overrides the method.
    List<RecordComponentInfo> copyableComponents(ClassModel type) {
        var components =
                type.findAttribute(Attributes.record())
                        .map(RecordAttribute::components)
                        .orElse(List.of());
        if (components.isEmpty()) {
            return components;
        }
        var declarers =
                withSupertypes(type, false)
                        .filter(ClassHierarchy::declaresWith)
                        .map(declarer -> declarer.thisClass().asSymbol())
                        .distinct();
        return declarers.toList().equals(List.of(COPYABLE)) ? components : List.of();
    }

    private static boolean declaresWith(ClassModel type) {
        return type.methods().stream()
                .anyMatch(method ->
                        CopyMethods.isWith(
                                method.methodName().stringValue(), method.methodTypeSymbol()));
    }

    boolean isSubtype(ClassDesc subtype, ClassDesc supertype) {
        return subtype.equals(supertype)
                || supertype.equals(ConstantDescs.CD_Object)
                || classFile(subtype).stream()
                        .flatMap(type -> withSupertypes(type, true))
                        .anyMatch(type -> type.thisClass().asSymbol().equals(supertype));
    }

    /// Returns true if neither type is a subtype of the other, and a model cannot have a reason
    /// to combine them: one is final, or both are in `java.util`.
    boolean areUnrelated(ClassDesc first, ClassDesc second) {
        if (isSubtype(first, second) || isSubtype(second, first)) {
            return false;
        }
        var classFiles =
                Stream.of(first, second).flatMap(type -> classFile(type).stream()).toList();
        return classFiles.size() == 2
                && (classFiles.stream().anyMatch(type -> type.flags().has(AccessFlag.FINAL))
                        || Stream.of(first, second)
                                .allMatch(type -> type.packageName().equals("java.util")));
    }

    private Stream<ClassModel> withSupertypes(ClassModel type, boolean includesJdk) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(type.superclass().stream(), type.interfaces().stream())
                        .filter(supertype ->
                                includesJdk || !supertype.asInternalName().startsWith("java/"))
                        .flatMap(supertype -> classFile(supertype.asSymbol()).stream())
                        .flatMap(supertype -> withSupertypes(supertype, includesJdk)));
    }
}
