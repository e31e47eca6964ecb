package dev.ironwright.protocols.generator.internal.coverage;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.internal.bytecode.MemberName;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Set;

/// Finds the methods of records that nothing in a project can call, such as those that only the
/// model's claims use. The methods of a record that implements an interface all count as used.
final class UnusedMethods {
    private static final Set<String> IMPLICITLY_USED =
            Set.of("<init>", "<clinit>", "equals", "hashCode", "toString");

    private final ListMultimap<MemberName, MethodModel> unused = ArrayListMultimap.create();

    UnusedMethods(Collection<ClassModel> classes) {
        var pending = new ArrayDeque<MethodModel>();
        for (var type : classes) {
            boolean isPlainRecord =
                    type.findAttribute(Attributes.record()).isPresent()
                            && type.interfaces().isEmpty();
            for (var method : type.methods()) {
                if (isPlainRecord && !IMPLICITLY_USED.contains(method.methodName().stringValue())) {
                    unused.put(nameOf(method), method);
                } else {
                    pending.add(method);
                }
            }
        }
        while (!pending.isEmpty()) {
            pending.remove().code().stream()
                    .flatMap(CodeModel::elementStream)
                    .flatMap(MemberName::calledBy)
                    .forEach(callee -> pending.addAll(unused.removeAll(callee)));
        }
    }

    boolean contains(MethodModel method) {
        return unused.containsKey(nameOf(method));
    }

    private static MemberName nameOf(MethodModel method) {
        return new MemberName(
                method.parent().orElseThrow().thisClass().asInternalName(),
                method.methodName().stringValue());
    }
}
