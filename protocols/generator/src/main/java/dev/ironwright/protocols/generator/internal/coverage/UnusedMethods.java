package dev.ironwright.protocols.generator.internal.coverage;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the methods of records that nothing in a project can call, such as those that only the
/// model's claims use. The methods of a record that implements an interface all count as used.
final class UnusedMethods {
    private static final Set<String> IMPLICITLY_USED =
            Set.of("<init>", "<clinit>", "equals", "hashCode", "toString");

    /// Overloads share a name.
    private record Name(ClassDesc owner, String method) {}

    private final ListMultimap<Name, MethodModel> unused = ArrayListMultimap.create();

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
                    .flatMap(UnusedMethods::callees)
                    .forEach(callee -> pending.addAll(unused.removeAll(callee)));
        }
    }

    boolean contains(MethodModel method) {
        return unused.containsKey(nameOf(method));
    }

    private static Name nameOf(MethodModel method) {
        return new Name(
                method.parent().orElseThrow().thisClass().asSymbol(),
                method.methodName().stringValue());
    }

    private static Stream<Name> callees(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                    Stream.of(new Name(call.owner().asSymbol(), call.name().stringValue()));
            case InvokeDynamicInstruction call ->
                    call.bootstrapArgs().stream()
                            .filter(DirectMethodHandleDesc.class::isInstance)
                            .map(DirectMethodHandleDesc.class::cast)
                            .map(it -> new Name(it.owner(), it.methodName()));
            default -> Stream.empty();
        };
    }
}
