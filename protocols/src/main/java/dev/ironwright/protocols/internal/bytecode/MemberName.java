package dev.ironwright.protocols.internal.bytecode;

import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.stream.Stream;

/// A field or method, for the analyses that follow calls by name. Overloads share a name, and so
/// do a record's field and its accessor.
///
/// @param owner the internal name of the class
public record MemberName(String owner, String name) {

    public static MemberName of(Class<?> owner, String name) {
        return new MemberName(ClassFiles.internalName(owner), name);
    }

    public static MemberName of(MemberRefEntry entry) {
        return new MemberName(entry.owner().asInternalName(), entry.name().stringValue());
    }

    /// Returns what an instruction calls, either directly or through a method handle, as a lambda
    /// and the generated methods of a record do.
    public static Stream<MemberName> calledBy(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> Stream.of(of(call.method()));
            case InvokeDynamicInstruction call ->
                    call.bootstrapArgs().stream()
                            .filter(DirectMethodHandleDesc.class::isInstance)
                            .map(DirectMethodHandleDesc.class::cast)
                            .filter(it -> it.owner().isClassOrInterface())
                            .map(MemberName::targetOf);
            default -> Stream.empty();
        };
    }

    private static MemberName targetOf(DirectMethodHandleDesc handle) {
        return new MemberName(ClassFiles.internalName(handle.owner()), handle.methodName());
    }
}
