package dev.ironwright.protocols.generator.internal.equivalence;

import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/// A method as a call names it.
///
/// @param opcode an invocation, or `NEW` for a constructor that also creates the object
record Target(Class<?> owner, String name, MethodTypeDesc type, Opcode opcode) {

    static Target of(Method method) {
        var type = MethodTypeDesc.ofDescriptor(Program.descriptor(method));
        var opcode =
                Modifier.isStatic(method.getModifiers())
                        ? Opcode.INVOKESTATIC
                        : Opcode.INVOKEVIRTUAL;
        return new Target(method.getDeclaringClass(), method.getName(), type, opcode);
    }

    boolean hasReceiver() {
        return opcode != Opcode.INVOKESTATIC && opcode != Opcode.NEW;
    }

    /// Returns the type of an argument. The receiver, if any, is the first.
    ClassDesc argumentType(int index) {
        if (!hasReceiver()) {
            return type.parameterType(index);
        }
        return index == 0
                ? ClassDesc.ofDescriptor(owner.descriptorString())
                : type.parameterType(index - 1);
    }
}
