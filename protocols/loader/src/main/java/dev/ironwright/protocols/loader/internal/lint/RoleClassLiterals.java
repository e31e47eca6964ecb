package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.model.Mistake;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds calls of `HostId.of` and `HostId.all` with a class that is not the state of a role.
///
/// Reports nothing unless the model's code names all its roles with class literals.
final class RoleClassLiterals {

    /// @param literal the first argument, if it is a class literal
    private record Call(Optional<ClassDesc> literal, Mistake.Site site) {}

    private RoleClassLiterals() {}

    static Stream<IneffectiveCode> find(ModelClasses classes, ReachableCode code) {
        var usedClasses = classes.allClasses().stream().filter(code::isClassUsed).toList();
        var idCalls = findCalls(usedClasses, HostId.class, Set.of("of", "all"));
        if (idCalls.isEmpty()) {
            return Stream.empty();
        }
        var roleCalls = findCalls(classes.allClasses(), Setup.class, Set.of("hosts"));
        if (roleCalls.isEmpty() || roleCalls.stream().anyMatch(call -> call.literal.isEmpty())) {
            return Stream.empty();
        }
        // An id holds only the simple name, so a class of another model with that name is valid.
        var roleNames = new HashSet<String>();
        roleCalls.forEach(call -> roleNames.add(simpleName(call.literal.orElseThrow())));
        classes.buildModel().actions().stream()
                .filter(action -> !action.isOfNoHost())
                .forEach(action -> roleNames.add(action.state().getSimpleName()));
        return idCalls.stream()
                .flatMap(call ->
                        call
                                .literal
                                .map(RoleClassLiterals::simpleName)
                                .filter(name -> !roleNames.contains(name))
                                .map(name -> unknownRole(call.site, name))
                                .stream());
    }

    private static IneffectiveCode unknownRole(Mistake.Site site, String className) {
        return new IneffectiveCode(
                site,
                "%s is not the state of a role, so this HostId equals no host's id"
                        .formatted(className),
                "Pass `HostId.of` and `HostId.all` the same state class as `hosts(…)`.",
                true);
    }

    private static String simpleName(ClassDesc type) {
        return type.displayName().replaceFirst(".*\\$\\d*", "");
    }

    private static List<Call> findCalls(
            List<Class<?>> callers, Class<?> owner, Set<String> methodNames) {
        var calls = new ArrayList<Call>();
        for (var caller : callers) {
            for (var method : ClassFiles.parse(caller).map(ClassModel::methods).orElse(List.of())) {
                var uses =
                        method.code()
                                .map(code ->
                                        OperandStack.uses(
                                                code, it -> invokes(it, owner, methodNames)))
                                .orElse(List.of());
                for (var use : uses) {
                    var location =
                            new ReachableCode.LocatedInstruction(
                                    caller,
                                    method.methodName().stringValue(),
                                    use.line(),
                                    use.instruction());
                    calls.add(new Call(firstArgumentLiteral(use), location.site()));
                }
            }
        }
        return calls;
    }

    private static Optional<ClassDesc> firstArgumentLiteral(OperandStack.Use call) {
        int argumentCount = ((InvokeInstruction) call.instruction()).typeSymbol().parameterCount();
        var firstArgument = call.operands().get(call.operands().size() - argumentCount);
        return firstArgument.source().orElse(null) instanceof ConstantInstruction constant
                        && constant.constantValue() instanceof ClassDesc literal
                ? Optional.of(literal)
                : Optional.empty();
    }

    private static boolean invokes(
            Instruction instruction, Class<?> owner, Set<String> methodNames) {
        return instruction instanceof InvokeInstruction call
                && methodNames.contains(call.name().stringValue())
                && call.owner().name().equalsString(ClassFiles.internalName(owner));
    }
}
