package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the classes of a model that a client's code may instantiate.
///
/// It follows calls by the method's name. Any instance method of an instantiated class counts as
/// called, and using a class runs its static initializer.
final class CreatedTypes {

    private static final String CONSTRUCTOR = "<init>";

    private final ModelClassIndex index;
    private final Set<String> createdClasses = new HashSet<>();
    private final Set<Call> calls = new HashSet<>();
    private final Queue<Call> unvisited = new ArrayDeque<>();

    private record Call(String owner, String name) {}

    /// @param clientClasses the classes whose instances run in the client
    CreatedTypes(Class<?> protocol, List<? extends Class<?>> clientClasses) {
        index = new ModelClassIndex(protocol);
        clientClasses.forEach(type -> add(ClassFiles.internalName(type), CONSTRUCTOR));
        while (!unvisited.isEmpty()) {
            var call = unvisited.remove();
            index.classFile(call.owner).ifPresent(type -> visit(type, call.name));
        }
    }

    boolean contains(Class<?> type) {
        return createdClasses.contains(ClassFiles.internalName(type));
    }

    private void add(String owner, String name) {
        for (var call : new Call[] {new Call(owner, name), new Call(owner, "<clinit>")}) {
            if (index.isModelClass(owner) && calls.add(call)) {
                unvisited.add(call);
            }
        }
    }

    private void visit(ClassModel type, String name) {
        boolean isCreated = name.equals(CONSTRUCTOR);
        if (isCreated) {
            createdClasses.add(type.thisClass().asInternalName());
        }
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .forEach(supertype -> add(supertype.asInternalName(), name));
        for (var method : type.methods()) {
            if (method.methodName().equalsString(name) || (isCreated && !isStatic(method))) {
                method.code().ifPresent(code -> code.forEach(this::visit));
            }
        }
    }

    private static boolean isStatic(MethodModel method) {
        return method.flags().has(AccessFlag.STATIC);
    }

    private void visit(CodeElement element) {
        switch (element) {
            case InvokeInstruction call ->
                    add(call.owner().asInternalName(), call.name().stringValue());
            case FieldInstruction field -> add(field.owner().asInternalName(), "<clinit>");
            case InvokeDynamicInstruction call -> {
                for (var argument : call.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        add(ClassFiles.internalName(target.owner()), target.methodName());
                    }
                }
            }
            default -> {}
        }
    }
}
