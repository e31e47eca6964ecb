package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The bytecode of the [model classes][ClassIndex] that a model may run, without the tests and
/// other protocols that surround a nested protocol.
///
/// All overridable methods of a class count as reachable once the class is used.
final class ReachableCode {

    /// An instruction and its source location.
    record LocatedInstruction(Class<?> type, String method, int line, Instruction instruction) {

        Mistake.Site site() {
            var member = method.replaceAll("^lambda\\$(.*)\\$\\d+$|^<.*", "$1");
            return new Mistake.Site(
                    type.getName(), member, line, Optional.empty(), Optional.empty());
        }

        /// The method that the instruction calls, or that its lambda or method reference runs.
        Optional<MemberRefEntry> target() {
            return switch (instruction) {
                case InvokeInstruction call -> Optional.of(call.method());
                case InvokeDynamicInstruction call
                        when isLambda()
                                && call.invokedynamic().bootstrap().arguments().get(1)
                                        instanceof MethodHandleEntry handle ->
                        Optional.of(handle.reference());
                default -> Optional.empty();
            };
        }

        boolean isLambda() {
            return instruction instanceof InvokeDynamicInstruction call
                    && call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory");
        }
    }

    private record Method(Class<?> type, MethodModel model) {

        List<LocatedInstruction> body() {
            var body = new ArrayList<LocatedInstruction>();
            int line = 0;
            for (var element : model.code().map(it -> it.elementList()).orElse(List.of())) {
                if (element instanceof LineNumber number) {
                    line = number.line();
                } else if (element instanceof Instruction instruction) {
                    body.add(
                            new LocatedInstruction(
                                    type, model.methodName().stringValue(), line, instruction));
                }
            }
            return body;
        }
    }

    private final ClassIndex index;
    private final Class<?> nestHost;

    /// The classes that were compiled with the protocol, without helpers from its class path.
    private final Set<Class<?>> ownClasses;

    private final Map<Class<?>, List<Method>> methodsOfUsedClasses = new LinkedHashMap<>();
    private final Deque<Method> pending = new ArrayDeque<>();
    private final Set<Method> visited = new HashSet<>();
    private final List<LocatedInstruction> instructions = new ArrayList<>();

    ReachableCode(ModelClasses classes) {
        index = new ClassIndex(classes.protocol());
        nestHost = classes.protocol().getNestHost();
        ownClasses = Set.copyOf(classes.all());
        markUsed(classes.protocol());
        Model.parts(classes.protocol()).forEach(this::markUsed);
        UnnestedRecords.of(classes).included().forEach(this::markUsed);
        while (!pending.isEmpty()) {
            var method = pending.remove();
            if (visited.add(method)) {
                method.body().forEach(this::visit);
            }
        }
    }

    /// The reachable instructions; those of one method are consecutive.
    List<LocatedInstruction> instructions() {
        return instructions;
    }

    /// The instructions of the model's own used classes, including methods that are never called.
    List<LocatedInstruction> declaredInstructions() {
        return methodsOfUsedClasses.values().stream()
                .flatMap(List::stream)
                .filter(method -> isOwn(method.type))
                .flatMap(method -> method.body().stream())
                .toList();
    }

    /// Returns true if the class was compiled with the protocol, and is not from its class path.
    boolean isOwn(Class<?> type) {
        return ownClasses.contains(type);
    }

    /// The model classes that reachable code uses.
    Set<Class<?>> usedClasses() {
        return methodsOfUsedClasses.keySet();
    }

    /// Loads any class without initializing it.
    Optional<Class<?>> owner(MemberRefEntry member) {
        return index.load(member.owner().asInternalName());
    }

    boolean uses(Class<?> type) {
        return methodsOfUsedClasses.containsKey(type);
    }

    /// The instructions of a method of the model; empty for any other method.
    List<LocatedInstruction> body(MemberRefEntry method) {
        return resolve(method).map(Method::body).orElse(List.of());
    }

    /// Loads a class of the model or of Ironwright without initializing it; empty for others.
    Optional<Class<?>> type(ClassDesc type) {
        if (!type.isClassOrInterface()) {
            return Optional.empty();
        }
        var name = ClassFiles.internalName(type);
        return modelClass(name)
                .or(() ->
                        name.startsWith("dev/ironwright/protocols/")
                                ? index.load(name)
                                : Optional.empty());
    }

    /// Loads the named class if it belongs to the model. Returns empty for any other class,
    /// including a test class that encloses the protocol.
    private Optional<Class<?>> modelClass(String name) {
        return index.isModelClass(name)
                ? index.load(name).filter(type -> isOwn(type) || type.getNestHost() != nestHost)
                : Optional.empty();
    }

    private void visit(LocatedInstruction instruction) {
        instructions.add(instruction);
        var member =
                instruction.instruction instanceof FieldInstruction field
                        ? Optional.<MemberRefEntry>of(field.field())
                        : instruction.target();
        member.flatMap(it -> modelClass(it.owner().asInternalName())).ifPresent(this::markUsed);
        instruction.target().flatMap(this::resolve).ifPresent(pending::add);
    }

    private void markUsed(Class<?> type) {
        var name = ClassFiles.internalName(type);
        if (uses(type) || modelClass(name).isEmpty()) {
            return;
        }
        var declaredMethods = index.classFile(name).map(ClassModel::methods).orElse(List.of());
        var methods = declaredMethods.stream().map(method -> new Method(type, method)).toList();
        methodsOfUsedClasses.put(type, methods);
        for (var method : methods) {
            var flags = method.model.flags();
            if (method.model.methodName().stringValue().startsWith("<")
                    || !(flags.has(AccessFlag.STATIC) || flags.has(AccessFlag.PRIVATE))) {
                pending.add(method);
            }
        }
        Optional.ofNullable(type.getSuperclass()).ifPresent(this::markUsed);
        List.of(type.getInterfaces()).forEach(this::markUsed);
    }

    private Optional<Method> resolve(MemberRefEntry member) {
        Class<?> type = modelClass(member.owner().asInternalName()).orElse(null);
        for (; type != null; type = type.getSuperclass()) {
            for (var method : methodsOfUsedClasses.getOrDefault(type, List.of())) {
                if (method.model.methodName().equalsString(member.name().stringValue())
                        && method.model.methodType().equalsString(member.type().stringValue())) {
                    return Optional.of(method);
                }
            }
        }
        return Optional.empty();
    }
}
