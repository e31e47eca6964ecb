package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Doc;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.ElementKind;

/// The generated members of one host class.
///
/// @param constants the static fields copied from actions
/// @param helpers the private methods, callers first
/// @param performs whether an action applies an `Outcome` value by calling `perform(…)`
/// @param sends whether an action sends packets
/// @param takesSnapshot whether an action reads the whole state by calling `snapshot`
/// @param replacesState whether an action replaces the whole state by calling `become`
/// @param assigned the fields that actions assign individually
public record HostCode(
        Role role,
        StartText start,
        List<ActionText> actions,
        List<String> constants,
        List<String> helpers,
        boolean performs,
        boolean sends,
        boolean takesSnapshot,
        boolean replacesState,
        Set<String> assigned) {

    /// Names of methods that every host may have.
    static final Set<String> RESERVED_METHOD_NAMES =
            Set.of("snapshot", "become", "perform", "startOf", "initial", "toString");

    /// Generates the members for a role.
    ///
    /// @param verbatimActionNames the actions to copy instead of rewriting
    /// @throws Ungeneratable if an action or the initial state has an unsupported form
    public static HostCode of(
            ModelSource model, Role role, TypeNames typeNames, Set<String> verbatimActionNames) {
        var helperMethods =
                new HelperMethodRegistry(
                        role, typeNames.inside(role), usedMethodNames(model, role));
        var actions = new ArrayList<ActionText>();
        var constants = new LinkedHashSet<String>();
        var emittedEffects = new EmittedEffects();
        for (var action : role.actions()) {
            var actionText =
                    generateActionMethod(
                            action,
                            helperMethods,
                            verbatimActionNames.contains(action.type().getSimpleName()));
            actions.add(actionText);
            emittedEffects.add(helperMethods.currentEffects());
            if (!helperMethods.currentEffects().callsActionRecord) {
                constants.addAll(copiedConstants(action, helperMethods));
            }
        }
        var calledHelpers = usedHelpers(actions, helperMethods);
        calledHelpers.forEach(helper -> emittedEffects.add(helperMethods.effectsOf(helper)));
        var sendsPackets = emittedEffects.appliesOutcome || emittedEffects.sendsPackets;
        return new HostCode(
                role,
                new HostFactoryGenerator(model, helperMethods, sendsPackets).generate(),
                List.copyOf(actions),
                List.copyOf(constants),
                calledHelpers.stream().map(HelperMethod::methodSource).toList(),
                emittedEffects.appliesOutcome,
                sendsPackets,
                emittedEffects.takesSnapshot,
                emittedEffects.replacesState || emittedEffects.appliesOutcome,
                Set.copyOf(emittedEffects.assignedFields));
    }

    private static Set<String> usedMethodNames(ModelSource model, Role role) {
        var usedNames = new HashSet<>(RESERVED_METHOD_NAMES);
        usedNames.remove("initial");
        role.actions().forEach(action -> usedNames.add(Names.method(action)));
        model.methods().forEach(method -> usedNames.add(method.getNameAsString()));
        // A helper must not hide a static method that the host's code calls by its simple name.
        for (var type : Stream.concat(Stream.of(role.state()), role.actions().stream()).toList()) {
            type.node().findAll(MethodCallExpr.class, call -> call.getScope().isEmpty()).stream()
                    .flatMap(call -> Symbols.of(call).stream())
                    .filter(method -> method.isStatic() && !method.owner().orElseThrow().isAction())
                    .forEach(method -> usedNames.add(method.generatedName()));
        }
        Symbols.reachableFrom(model.setup()).stream()
                .filter(member -> member.owner().filter(it -> it.isApi("Values")).isPresent())
                .forEach(method -> usedNames.add(method.name()));
        HostMembers.of(role).stream()
                .flatMap(member -> Symbols.declaredBy(member).stream())
                .filter(member -> member.kind() == ElementKind.METHOD)
                .forEach(method -> usedNames.add(method.name()));
        return usedNames;
    }

    private static ActionText generateActionMethod(
            Declared action, HelperMethodRegistry helperMethods, boolean copyVerbatim) {
        var stepMethod = action.apiMethod("step");
        var methodName = Names.method(action);
        if (!copyVerbatim && stepMethod.isPresent()) {
            try {
                return new ActionMethodGenerator(helperMethods, action, stepMethod.get())
                        .generate(methodName);
            } catch (UnconvertibleException _) {
                // Fall back to copying the action.
            }
        }
        return new VerbatimActionGenerator(helperMethods, action, stepMethod).generate(methodName);
    }

    private static List<String> copiedConstants(
            Declared action, HelperMethodRegistry helperMethods) {
        return action.fields().stream()
                .filter(FieldDeclaration::isStatic)
                .filter(field -> !CheckerOnly.isOmitted(field))
                .map(field -> copied(action.text(), field, helperMethods.typeNames()))
                .toList();
    }

    /// Returns the helpers that the actions call, directly or indirectly, in order of first
    /// call.
    private static List<HelperMethod> usedHelpers(
            List<ActionText> actions, HelperMethodRegistry helperMethods) {
        var calledHelpers = new ArrayList<HelperMethod>();
        for (int i = 0; i < actions.size() + calledHelpers.size(); i++) {
            var callerSource =
                    i < actions.size()
                            ? actions.get(i).text()
                            : calledHelpers.get(i - actions.size()).methodSource();
            methodsCalledOnThis(callerSource).stream()
                    .flatMap(name ->
                            helperMethods.convertedHelpers().stream()
                                    .filter(helper -> helper.name().equals(name)))
                    .filter(helper -> !calledHelpers.contains(helper))
                    .forEach(calledHelpers::add);
        }
        return calledHelpers;
    }

    /// Returns the names of the methods that the code calls without a qualifier or refers to
    /// with `this::`. A name is enough to identify a helper method, because generated helpers
    /// are never overloaded.
    private static Set<String> methodsCalledOnThis(String code) {
        var names = new LinkedHashSet<String>();
        var tokens = Tokens.significant(code);
        for (int i = 2; i < tokens.size() - 1; i++) {
            var previousToken = tokens.get(i - 1);
            if (previousToken.is("::")
                    ? tokens.get(i - 2).is("this")
                    : !previousToken.is(".") && tokens.get(i + 1).is("(")) {
                names.add(tokens.get(i).text());
            }
        }
        return names;
    }

    /// Returns a member's doc comment and source, with the type names of the generated code.
    public static String copied(Text text, BodyDeclaration<?> member, TypeNames typeNames) {
        var lines = new ArrayList<>(Doc.of(member).commentWithTags());
        lines.add(
                Indent.stripContinuationLines(
                        Edits.apply(text, member, typeNames), text.indent(member)));
        return String.join("\n", lines);
    }
}
