package dev.ironwright.protocols.generator.internal;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.internal.bytecode.MemberName;
import dev.ironwright.protocols.model.Instance;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds generated server code that may list or count the clients. A model's hosts know all
/// clients, but a server knows none in advance.
///
/// All classes count as server code, except the support classes, the clients' actions, and the
/// helpers of the bounds that no generated code calls, such as the conditions of claims.
public final class ClientReferences {

    private static final Set<String> OWN_ROLE_METHODS =
            Set.of("<init>", "self", "index", "role", "peers", "next");

    private final Set<String> serverRoleClasses = new HashSet<>();
    private final Set<String> clientRoleClasses = new HashSet<>();
    private final Set<String> usedMethodNames = new HashSet<>();
    private final Set<String> countBounds;
    private final String boundsClass;
    private final String supportPackage;

    private ClientReferences(GeneratedProject project, Instance instance, Set<String> countBounds) {
        this.countBounds = countBounds;
        for (var role : instance.setup().roles()) {
            var classes =
                    instance.setup().isOutside(role.state())
                            ? clientRoleClasses
                            : serverRoleClasses;
            Stream.of(project.hosts(), project.types())
                    .flatMap(names -> Stream.ofNullable(names.get(role.state().getName())))
                    .forEach(classes::add);
        }
        var bounds = instance.model().bounds();
        boundsClass = bounds.parameters().orElse(bounds.record()).getSimpleName();
        supportPackage = ClassDesc.of(project.server().orElseThrow()).packageName() + ".runtime";
    }

    /// Returns the simple name of the first such class.
    ///
    /// @param countBounds the bounds that give the numbers of clients
    public static Optional<String> firstIn(
            GeneratedProject project, Instance instance, Set<String> countBounds) {
        var references = new ClientReferences(project, instance, countBounds);
        var compiled = InMemory.compile(project.sources());
        if (!compiled.errors().isEmpty()) {
            return Optional.of("code that does not compile");
        }
        var parser =
                ClassFile.of(
                        ClassFile.DebugElementsOption.DROP_DEBUG,
                        ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
        var types = new TreeMap<>(compiled.classes()).values().stream().map(parser::parse).toList();
        var methods = types.stream().flatMap(type -> type.methods().stream()).toList();
        references.findUsedNames(methods);
        return methods.stream()
                .filter(references::mayRun)
                .filter(references::isReferringServerCode)
                .map(method -> method.parent().orElseThrow().thisClass().asSymbol().displayName())
                .findFirst();
    }

    private void findUsedNames(List<MethodModel> methods) {
        List<String> names;
        do {
            names =
                    methods.stream()
                            .filter(this::mayRun)
                            .flatMap(method -> method.code().stream())
                            .flatMap(CodeModel::elementStream)
                            .flatMap(MemberName::calledBy)
                            .map(MemberName::name)
                            .toList();
        } while (usedMethodNames.addAll(names));
    }

    /// Libraries may call a public method, so only other methods of the bounds can be unused.
    private boolean mayRun(MethodModel method) {
        var owner = method.parent().orElseThrow().thisClass().asSymbol();
        var name = method.methodName().stringValue();
        return !owner.displayName().equals(boundsClass)
                || method.flags().has(AccessFlag.PUBLIC)
                || name.startsWith("<")
                || usedMethodNames.contains(name);
    }

    private boolean isReferringServerCode(MethodModel method) {
        var owner = method.parent().orElseThrow().thisClass().asSymbol();
        // A server may call the static methods of a client's class.
        boolean isClientCode =
                isOneOf(owner, clientRoleClasses) && !method.flags().has(AccessFlag.STATIC);
        if (isClientCode
                || owner.packageName().equals(supportPackage)
                || isCount(owner, method.methodName().stringValue())) {
            return false;
        }
        var code = method.code().map(CodeModel::elementList).orElse(List.of());
        boolean followsServerRole = false;
        for (var element : code) {
            if (refersToClients(element, followsServerRole)) {
                return true;
            }
            followsServerRole =
                    element instanceof ConstantInstruction constant
                            && constant.constantValue() instanceof ClassDesc type
                            && isOneOf(type, serverRoleClasses);
        }
        return false;
    }

    private boolean refersToClients(CodeElement element, boolean followsServerRole) {
        return switch (element) {
            case FieldInstruction field ->
                    field.opcode() == Opcode.GETFIELD
                            && isCount(field.owner().asSymbol(), field.name().stringValue());
            case InvokeInstruction call ->
                    !followsServerRole
                            && mayReturnClients(call.owner().asSymbol(), call.name().stringValue());
            case InvokeDynamicInstruction call ->
                    call.bootstrapArgs().stream()
                            .anyMatch(argument ->
                                    argument instanceof DirectMethodHandleDesc target
                                            && target.kind() != DirectMethodHandleDesc.Kind.GETTER
                                            && mayReturnClients(
                                                    target.owner(), target.methodName()));
            default -> false;
        };
    }

    private boolean mayReturnClients(ClassDesc owner, String method) {
        return owner.equals(ClassDesc.of(supportPackage, "Local"))
                ? !OWN_ROLE_METHODS.contains(method)
                : isCount(owner, method);
    }

    private boolean isCount(ClassDesc owner, String member) {
        return countBounds.contains(member) && owner.displayName().contains(boundsClass);
    }

    private static boolean isOneOf(ClassDesc type, Set<String> classNames) {
        return classNames.stream().map(ClassDesc::of).anyMatch(type::equals);
    }
}
