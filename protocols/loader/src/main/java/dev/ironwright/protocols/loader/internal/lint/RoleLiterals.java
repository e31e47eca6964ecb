package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Mistake;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds misspelt roles in `new HostId("…", …)`. Such an id equals that of no host.
///
/// A name that differs from a role only in case is an error. Any other similar name causes a
/// warning, because it may be a placeholder such as "none".
final class RoleLiterals {

    private static final int MAX_STATEMENT_LINES = 10;

    private record RoleLiteral(String name, Mistake.Site site) {}

    private RoleLiterals() {}

    static Stream<IneffectiveCode> find(ModelClasses classes, ReachableCode code, Sources sources) {
        var literals = new ArrayList<RoleLiteral>();
        for (var type : classes.allClasses().stream().filter(code::isClassUsed).toList()) {
            ClassFiles.parse(type)
                    .map(ClassModel::methods)
                    .orElse(List.of())
                    .forEach(method -> addLiterals(type, method, literals));
        }
        literals.removeIf(literal ->
                classes.allClasses().stream()
                        .anyMatch(type -> roleName(type).equals(literal.name)));
        if (literals.isEmpty()) {
            return Stream.empty();
        }
        var roles =
                classes.buildModel().actions().stream()
                        .filter(action -> !action.isOfNoHost())
                        .map(ActionType::state)
                        .map(RoleLiterals::roleName)
                        .distinct()
                        .toList();
        return literals.stream()
                .filter(literal -> !roles.contains(literal.name))
                .flatMap(literal ->
                        ClosestName.findClosest(literal.name, roles)
                                .map(role -> misspelling(literal, role, sources))
                                .stream());
    }

    private static IneffectiveCode misspelling(RoleLiteral literal, String role, Sources sources) {
        return new IneffectiveCode(
                exactSite(literal, sources),
                "no host has the role \"%s\", so this HostId equals no host's id"
                        .formatted(literal.name),
                "Write \"%s\": a role is named after its state class, with a lowercase first letter."
                        .formatted(role),
                role.equalsIgnoreCase(literal.name));
    }

    /// Returns the source location of a string literal that names a role. The bytecode gives
    /// only the line on which the statement starts, so the source is searched from that line
    /// on.
    private static Mistake.Site exactSite(RoleLiteral literal, Sources sources) {
        var site = literal.site;
        var lines = sources.locate(site).map(span -> span.file().lines()).orElse(List.of());
        int line =
                IntStream.rangeClosed(
                                Math.max(1, site.line()),
                                Math.min(lines.size(), site.line() + MAX_STATEMENT_LINES))
                        .filter(number -> lines.get(number - 1).contains('"' + literal.name + '"'))
                        .findFirst()
                        .orElse(site.line());
        return new Mistake.Site(site.type(), site.member(), line, site.action(), site.state());
    }

    private static void addLiterals(Class<?> type, MethodModel method, List<RoleLiteral> literals) {
        var calls =
                method.code()
                        .map(code -> OperandStack.uses(code, RoleLiterals::constructsHostId))
                        .orElse(List.of());
        for (var call : calls) {
            if (call.operands().get(1).source().orElse(null) instanceof ConstantInstruction constant
                    && constant.constantValue() instanceof String name) {
                var location =
                        new ReachableCode.LocatedInstruction(
                                type,
                                method.methodName().stringValue(),
                                call.line(),
                                call.instruction());
                literals.add(new RoleLiteral(name, location.site()));
            }
        }
    }

    private static boolean constructsHostId(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && call.name().equalsString("<init>")
                && call.owner().name().equalsString(ClassFiles.internalName(HostId.class));
    }

    private static String roleName(Class<?> state) {
        var name = state.getSimpleName();
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
