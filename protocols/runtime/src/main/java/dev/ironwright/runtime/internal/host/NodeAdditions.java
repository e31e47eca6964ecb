package dev.ironwright.runtime.internal.host;

import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Set;

/// What generated node classes have gained since 0.2.0. That release's [CodeDigest] covered the
/// node if a state machine was nested in a class that used it, so digests ignore these additions.
final class NodeAdditions {

    private static final String NODE = "Ldev/ironwright/runtime/EmbeddedNode";

    private static final Set<String> METHODS =
            Set.of(
                    "keepOpenAtExit()V",
                    "leaderTerm()Ljava/util/OptionalLong;",
                    "health()" + NODE + "$Health;");

    private NodeAdditions() {}

    /// Returns whether a generated node has gained this method.
    static boolean includes(MethodModel method) {
        return METHODS.contains(
                        method.methodName().stringValue() + method.methodType().stringValue())
                && method.parent().orElseThrow().fields().stream()
                        .anyMatch(it -> it.fieldType().equalsString(NODE + ";"));
    }

    /// Returns whether this is the call by which a library completes a node or its view.
    static boolean isLibraryCall(CodeElement element) {
        return element instanceof InvokeInstruction call && isLibraryMethod(call.method());
    }

    static boolean isLibraryMethod(MemberRefEntry method) {
        return method.name().equalsString("forLibrary")
                && method.type().stringValue().startsWith("(" + NODE);
    }
}
