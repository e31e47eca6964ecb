package dev.ironwright.launcher.build;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;

/// A class file, and what other source files can observe of it.
final class CompiledClass {

    /// A new constant pool has only the entries that the transformed class uses.
    private static final ClassFile FORMAT =
            ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private final String module;
    private final byte[] bytes;
    private final ClassModel model;

    CompiledClass(String module, byte[] bytes) {
        this.module = module;
        this.bytes = bytes;
        model = FORMAT.parse(bytes);
    }

    byte[] bytes() {
        return bytes;
    }

    /// Returns the binary name, with slashes.
    String name() {
        return model.thisClass().asInternalName();
    }

    SourceFile source() {
        // The classes that Maven adds for packages without annotations lack the attribute.
        var file =
                model.findAttribute(Attributes.sourceFile())
                        .map(it -> it.sourceFile().stringValue())
                        .orElse("package-info.java");
        return SourceFile.java(module, name().substring(0, name().lastIndexOf('/') + 1) + file);
    }

    /// Returns whether the class is local or anonymous, so that no other file can name it.
    boolean isLocal() {
        return model.findAttribute(Attributes.enclosingMethod()).isPresent();
    }

    /// Returns the class file without its code and private members, with one character for each
    /// byte. Everything else is kept, so an unknown attribute counts as a part of the interface.
    String signatures() {
        var stub = FORMAT.transformClass(model, this::copyIfVisible);
        return new String(stub, StandardCharsets.ISO_8859_1);
    }

    private void copyIfVisible(ClassBuilder builder, ClassElement element) {
        switch (element) {
            case FieldModel field when field.flags().has(AccessFlag.PRIVATE) -> {}
            case FieldModel field when field.flags().has(AccessFlag.SYNTHETIC) -> {}
            case MethodModel method when method.flags().has(AccessFlag.PRIVATE) -> {}
            case MethodModel method when method.methodName().equalsString("<clinit>") -> {}
            case MethodModel method ->
                    builder.transformMethod(
                            method, MethodTransform.dropping(CodeModel.class::isInstance));
            // These two also list the classes that only the code uses.
            case NestMembersAttribute _ -> {}
            case InnerClassesAttribute attribute -> {
                for (var inner : attribute.classes()) {
                    // Only this entry has the modifiers of a nested class.
                    if (inner.innerClass().equals(model.thisClass())) {
                        builder.with(InnerClassesAttribute.of(inner));
                    }
                }
            }
            default -> builder.with(element);
        }
    }
}
