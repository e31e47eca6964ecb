package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.ReplicaView;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.Set;

/// The methods with which a generated [ReplicaView] compares replicas. They take no step, and
/// earlier releases lack them, so a [CodeDigest] ignores them.
final class OperatorMethods {

    private static final String APPLIED_STATE = "appliedState";
    private static final Set<String> OF_LIBRARY = Set.of("executedRequests", "votedRequests");

    private OperatorMethods() {}

    static boolean includes(MethodModel method) {
        var name = method.methodName().stringValue();
        if (method.flags().has(AccessFlag.STATIC)) {
            var returnType = method.methodTypeSymbol().returnType();
            return name.equals(APPLIED_STATE) && returnType.equals(ConstantDescs.CD_Object);
        }
        return (name.equals(APPLIED_STATE) || OF_LIBRARY.contains(name))
                && isReplicaView(method.parent().orElseThrow());
    }

    /// Returns the classes that a type uses for nothing but these methods.
    static Set<String> classesOnlyUsedIn(ClassModel type) {
        if (!isReplicaView(type)) {
            return Set.of();
        }
        var libraries = new HashSet<String>();
        var others = new HashSet<String>();
        for (var entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                var owners = OF_LIBRARY.contains(member.name().stringValue()) ? libraries : others;
                owners.add(member.owner().asInternalName());
            }
        }
        libraries.removeAll(others);
        return libraries;
    }

    private static boolean isReplicaView(ClassModel type) {
        return DigestedClasses.supertypesOf(type)
                .contains(DigestedClasses.nameOf(ReplicaView.class));
    }
}
