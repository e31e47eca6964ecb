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
final class Declarations {

    /// Matches local and anonymous classes, which other files cannot refer to.
    private static final Pattern LOCAL = Pattern.compile(".*\\$\\d.*");

    private static final ClassFile CLASS_FILES =
            ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private Declarations() {}

    /// Whether the classes differ in their code alone.
    ///
    /// @param before by binary name
    static boolean areSame(Map<String, byte[]> before, Map<String, byte[]> after) {
        return of(before).equals(of(after));
    }

    private static Map<String, ByteBuffer> of(Map<String, byte[]> classes) {
        var namedClasses = Maps.filterKeys(classes, name -> !LOCAL.matcher(name).matches());
        return Map.copyOf(
                Maps.transformValues(
                        namedClasses, code -> ByteBuffer.wrap(declarationsOnly(code))));
    }

    private static byte[] declarationsOnly(byte[] code) {
        var type = CLASS_FILES.parse(code);
        ClassTransform transform = (builder, element) -> copyDeclaration(type, builder, element);
        return CLASS_FILES.transformClass(type, transform);
    }

    private static void copyDeclaration(
            ClassModel type, ClassBuilder builder, ClassElement element) {
        switch (element) {
            case MethodModel method when isPrivateOrSynthetic(method.flags().flagsMask()) -> {}
            case MethodModel method ->
                    builder.transformMethod(
                            method, MethodTransform.dropping(CodeModel.class::isInstance));
            case FieldModel field when isPrivateOrSynthetic(field.flags().flagsMask()) -> {}
            // The attribute also lists classes that method bodies use. Keep only this class.
            case InnerClassesAttribute inner ->
                    builder.with(
                            InnerClassesAttribute.of(
                                    inner.classes().stream()
                                            .filter(each ->
                                                    each.innerClass().equals(type.thisClass()))
                                            .toList()));
            case NestMembersAttribute _ -> {}
            default -> builder.with(element);
        }
    }

    private static boolean isPrivateOrSynthetic(int flags) {
        return (flags & (ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC)) != 0;
    }
}
