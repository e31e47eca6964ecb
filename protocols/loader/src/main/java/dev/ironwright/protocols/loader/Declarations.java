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

    /// Only the code around them names them.
    private static final Pattern LOCAL = Pattern.compile(".*\\$\\d.*");

    private static final ClassFile COMPARED =
            ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private Declarations() {}

    /// Whether the classes differ in their code alone.
    ///
    /// @param before by binary name
    static boolean areSame(Map<String, byte[]> before, Map<String, byte[]> after) {
        return of(before).equals(of(after));
    }

    private static Map<String, ByteBuffer> of(Map<String, byte[]> classes) {
        var named = Maps.filterKeys(classes, name -> !LOCAL.matcher(name).matches());
        return Map.copyOf(Maps.transformValues(named, code -> ByteBuffer.wrap(declared(code))));
    }

    private static byte[] declared(byte[] code) {
        var type = COMPARED.parse(code);
        ClassTransform transform = (builder, element) -> keep(type, builder, element);
        return COMPARED.transformClass(type, transform);
    }

    private static void keep(ClassModel type, ClassBuilder builder, ClassElement element) {
        switch (element) {
            case MethodModel method when isHidden(method.flags().flagsMask()) -> {}
            case MethodModel method ->
                    builder.transformMethod(
                            method, MethodTransform.dropping(CodeModel.class::isInstance));
            case FieldModel field when isHidden(field.flags().flagsMask()) -> {}
            // Lists what the code names, too: only what a class says of itself is declared.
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

    private static boolean isHidden(int flags) {
        return (flags & (ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC)) != 0;
    }
}
