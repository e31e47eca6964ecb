package dev.ironwright.protocols.loader;

import com.google.common.collect.Maps;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.regex.Pattern;

/// Compares the non-private declarations of class files, ignoring method bodies, to decide
/// whether dependent files must be recompiled.
final class ClassSignatures {

    /// Matches local and anonymous classes, which other files cannot refer to.
    private static final Pattern LOCAL_CLASS_NAME = Pattern.compile(".*\\$\\d.*");

    private static final ClassFile CLASS_FILE_CONTEXT =
            ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private ClassSignatures() {}

    /// Whether the classes differ in their code alone.
    ///
    /// @param oldClassFiles by binary name
    static boolean haveSameDeclarations(
            Map<String, byte[]> oldClassFiles, Map<String, byte[]> newClassFiles) {
        return declarationsByClass(oldClassFiles).equals(declarationsByClass(newClassFiles));
    }

    private static Map<String, ByteBuffer> declarationsByClass(Map<String, byte[]> classFiles) {
        var namedClasses =
                Maps.filterKeys(classFiles, name -> !LOCAL_CLASS_NAME.matcher(name).matches());
        return Map.copyOf(
                Maps.transformValues(
                        namedClasses, classBytes -> ByteBuffer.wrap(declarationsOnly(classBytes))));
    }

    private static byte[] declarationsOnly(byte[] classBytes) {
        var classModel = CLASS_FILE_CONTEXT.parse(classBytes);
        ClassTransform transform =
                (builder, element) -> copyDeclaration(classModel, builder, element);
        return CLASS_FILE_CONTEXT.transformClass(classModel, transform);
    }

    private static void copyDeclaration(
            ClassModel classModel, ClassBuilder builder, ClassElement element) {
        switch (element) {
            case MethodModel method when isPrivateOrSynthetic(method.flags().flagsMask()) -> {}
            case MethodModel method ->
                    builder.transformMethod(
                            method, MethodTransform.dropping(CodeModel.class::isInstance));
            case FieldModel field when isPrivateOrSynthetic(field.flags().flagsMask()) -> {}
            // The attribute also lists classes that method bodies use. Keep only this class.
            case InnerClassesAttribute innerClasses ->
                    builder.with(
                            InnerClassesAttribute.of(
                                    innerClasses.classes().stream()
                                            .filter(innerClassInfo ->
                                                    innerClassInfo
                                                            .innerClass()
                                                            .equals(classModel.thisClass()))
                                            .toList()));
            case NestMembersAttribute _ -> {}
            default -> builder.with(element);
        }
    }

    private static boolean isPrivateOrSynthetic(int flags) {
        return (flags & (ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC)) != 0;
    }
}
