package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The bytecode of the [model classes][ModelClassIndex] that a model may run, without the tests and
/// other protocols that surround a nested protocol.
///
/// All overridable methods of a class count as reachable once the class is used.
public final class ReachableCode {

    /// Matches a lambda's method, with the name of the method around it, or an initializer.
    private static final Pattern GENERATED_METHOD = Pattern.compile("^lambda\\$(.*)\\$\\d+$|^<.*");

    /// An instruction and its source location.
    record LocatedInstruction(
            Class<?> declaringClass, String methodName, int line, Instruction instruction) {

        Mistake.Site site() {
            var memberName = GENERATED_METHOD.matcher(methodName).replaceAll("$1");
            return new Mistake.Site(
                    declaringClass.getName(), memberName, line, Optional.empty(), Optional.empty());
        }

        /// The method that the instruction calls, or that its lambda or method reference runs.
        Optional<MemberRefEntry> targetMethod() {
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

        /// The field that the instruction accesses, or else its [#targetMethod].
        Optional<MemberRefEntry> targetMember() {
            return instruction instanceof FieldInstruction field
                    ? Optional.of(field.field())
                    : targetMethod();
        }

        boolean isLambda() {
            return instruction instanceof InvokeDynamicInstruction call
                    && call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory");
        }
    }

    private record ClassMethod(Class<?> declaringClass, MethodModel methodModel) {

        List<LocatedInstruction> bodyInstructions() {
            var body = new ArrayList<LocatedInstruction>();
            int line = 0;
            for (var element :
                    methodModel
                            .code()
                            .map(codeModel -> codeModel.elementList())
                            .orElse(List.of())) {
                if (element instanceof LineNumber lineNumber) {
                    line = lineNumber.line();
                } else if (element instanceof Instruction instruction) {
                    body.add(
                            new LocatedInstruction(
                                    declaringClass,
                                    methodModel.methodName().stringValue(),
                                    line,
                                    instruction));
                }
            }
            return body;
        }
    }

    private final ModelClassIndex classIndex;
    private final Class<?> nestHost;

    /// The classes that were compiled with the protocol, without helpers from its class path.
    private final Set<Class<?>> ownModelClasses;

    private final Map<Class<?>, List<ClassMethod>> methodsOfUsedClasses = new LinkedHashMap<>();
    private final Deque<ClassMethod> pendingMethods = new ArrayDeque<>();
    private final Set<ClassMethod> visitedMethods = new HashSet<>();
    private final List<LocatedInstruction> instructions = new ArrayList<>();

    ReachableCode(ModelClasses classes) {
        classIndex = new ModelClassIndex(classes.protocolClass());
        nestHost = classes.protocolClass().getNestHost();
        ownModelClasses = Set.copyOf(classes.allClasses());
        markUsed(classes.protocolClass());
        Model.parts(classes.protocolClass()).forEach(this::markUsed);
        classes.unnestedRecords().includedTypes().forEach(this::markUsed);
        while (!pendingMethods.isEmpty()) {
            var method = pendingMethods.remove();
            if (visitedMethods.add(method)) {
                method.bodyInstructions().forEach(this::visit);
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
                .filter(method -> isCompiledWithProtocol(method.declaringClass))
                .flatMap(method -> method.bodyInstructions().stream())
                .toList();
    }

    /// Returns true if the class was compiled with the protocol, and is not from its class path.
    boolean isCompiledWithProtocol(Class<?> type) {
        return ownModelClasses.contains(type);
    }

    /// The model classes that reachable code uses.
    Set<Class<?>> usedClasses() {
        return methodsOfUsedClasses.keySet();
    }

    /// Loads any class without initializing it.
    Optional<Class<?>> owner(MemberRefEntry member) {
        return classIndex.load(member.owner().asInternalName());
    }

    /// Returns true if the model may run the method, or access the field, that contains a site.
    /// Unlike [#instructions], it does not count a method that nothing can call.
    public boolean mayUse(Mistake.Site site) {
        var name = site.member();
        return usedClasses().stream()
                .filter(type -> type.getName().equals(site.type()))
                .anyMatch(type ->
                        !declaresMember(type, name)
                                || mayOverride(type, name)
                                || isReferenced(type, name));
    }

    /// Returns false for a constructor or an initializer, which runs whenever its class is used.
    private boolean declaresMember(Class<?> type, String name) {
        return classIndex.classFile(ClassFiles.internalName(type)).stream()
                .anyMatch(file ->
                        file.methods().stream().anyMatch(it -> it.methodName().equalsString(name))
                                || file.fields().stream()
                                        .anyMatch(it -> it.fieldName().equalsString(name)));
    }

    /// A library, or a caller that sees only the supertype, may call an overriding method.
    private static boolean mayOverride(Class<?> type, String name) {
        return Stream.<Class<?>>concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(supertype ->
                        Stream.of(supertype.getDeclaredMethods())
                                        .anyMatch(it -> it.getName().equals(name))
                                || mayOverride(supertype, name));
    }

    private boolean isReferenced(Class<?> type, String name) {
        return instructions.stream()
                .filter(it ->
                        !(it.methodName.equals("<clinit>")
                                && it.instruction.opcode() == Opcode.PUTSTATIC))
                .flatMap(it -> it.targetMember().stream())
                .filter(it -> it.name().equalsString(name))
                .anyMatch(it -> owner(it).filter(type::isAssignableFrom).isPresent());
    }

    boolean isClassUsed(Class<?> type) {
        return methodsOfUsedClasses.containsKey(type);
    }

    /// The instructions of a method of the model; empty for any other method.
    List<LocatedInstruction> instructionsOf(MemberRefEntry method) {
        return resolveMethod(method).map(ClassMethod::bodyInstructions).orElse(List.of());
    }

    /// Loads a class of the model or of Ironwright without initializing it; empty for others.
    Optional<Class<?>> loadType(ClassDesc classDesc) {
        if (!classDesc.isClassOrInterface()) {
            return Optional.empty();
        }
        var internalName = ClassFiles.internalName(classDesc);
        return loadModelClass(internalName)
                .or(() ->
                        internalName.startsWith("dev/ironwright/protocols/")
                                ? classIndex.load(internalName)
                                : Optional.empty());
    }

    /// Loads the named class if it belongs to the model. Returns empty for any other class,
    /// including a test class that encloses the protocol.
    private Optional<Class<?>> loadModelClass(String internalName) {
        return classIndex.isModelClass(internalName)
                ? classIndex
                        .load(internalName)
                        .filter(type ->
                                isCompiledWithProtocol(type) || type.getNestHost() != nestHost)
                : Optional.empty();
    }

    private void visit(LocatedInstruction instruction) {
        instructions.add(instruction);
        instruction
                .targetMember()
                .flatMap(memberRef -> loadModelClass(memberRef.owner().asInternalName()))
                .ifPresent(this::markUsed);
        instruction.targetMethod().flatMap(this::resolveMethod).ifPresent(pendingMethods::add);
    }

    private void markUsed(Class<?> type) {
        var internalName = ClassFiles.internalName(type);
        if (isClassUsed(type) || loadModelClass(internalName).isEmpty()) {
            return;
        }
        var declaredMethods =
                classIndex.classFile(internalName).map(ClassModel::methods).orElse(List.of());
        var methods =
                declaredMethods.stream().map(method -> new ClassMethod(type, method)).toList();
        methodsOfUsedClasses.put(type, methods);
        for (var method : methods) {
            var flags = method.methodModel.flags();
            if (method.methodModel.methodName().stringValue().startsWith("<")
                    || !(flags.has(AccessFlag.STATIC) || flags.has(AccessFlag.PRIVATE))) {
                pendingMethods.add(method);
            }
        }
        Optional.ofNullable(type.getSuperclass()).ifPresent(this::markUsed);
        List.of(type.getInterfaces()).forEach(this::markUsed);
    }

    private Optional<ClassMethod> resolveMethod(MemberRefEntry member) {
        Class<?> type = loadModelClass(member.owner().asInternalName()).orElse(null);
        for (; type != null; type = type.getSuperclass()) {
            for (var method : methodsOfUsedClasses.getOrDefault(type, List.of())) {
                if (method.methodModel.methodName().equalsString(member.name().stringValue())
                        && method.methodModel
                                .methodType()
                                .equalsString(member.type().stringValue())) {
                    return Optional.of(method);
                }
            }
        }
        return Optional.empty();
    }
}
