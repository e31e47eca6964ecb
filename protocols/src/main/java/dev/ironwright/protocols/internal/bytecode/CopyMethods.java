package dev.ironwright.protocols.internal.bytecode;

import static java.lang.constant.ConstantDescs.CD_Object;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.internal.RecordCopier;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/// Identifies [Copyable#with] in bytecode, and the methods that replace it.
public final class CopyMethods {

    public static final ClassDesc ACCESSOR = ClassDesc.of(Copyable.Accessor.class.getName());
    public static final ClassDesc RECORD_COPIER = ClassDesc.of(RecordCopier.class.getName());

    /// Precedes the component's name in the name of a generated copy method.
    public static final String GENERATED_PREFIX = "with$";

    private CopyMethods() {}

    /// Returns true for [Copyable#with] and its overrides.
    public static boolean isWith(String methodName, MethodTypeDesc methodType) {
        return methodName.equals("with")
                && methodType.parameterList().equals(List.of(ACCESSOR, CD_Object));
    }

    /// Returns true for a method that reads a record's fields and calls its constructor by
    /// reflection. No analysis sees those accesses.
    public static boolean isReflective(
            ClassDesc owner, String methodName, MethodTypeDesc methodType) {
        return owner.equals(RECORD_COPIER) || isWith(methodName, methodType);
    }
}
