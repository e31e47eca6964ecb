package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Doc;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The generated members of one host class.
///
/// @param constants the static fields copied from actions
/// @param helpers the private methods, callers first
/// @param performs whether an action applies an `Outcome` value by calling `perform`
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

    /// Creates a host whose actions may read and replace the whole state.
    public HostCode(
            Role role,
            StartText start,
            List<ActionText> actions,
            List<String> constants,
            List<String> helpers,
            boolean performs,
            boolean sends) {
        this(role, start, actions, constants, helpers, performs, sends, true, true, Set.of());
    }

    /// Names of methods that every host may have.
    static final Set<String> RESERVED_METHODS =
            Set.of("snapshot", "become", "perform", "startOf", "initial", "toString");

    /// Generates the members for a role.
    ///
    /// @param verbatimActions the actions to copy instead of rewriting
    /// @throws Ungeneratable if an action or the initial state has an unsupported form
    public static HostCode of(
            ModelSource model, Role role, TypeNames types, Set<String> verbatimActions) {
        var helpers =
                new Helpers(role, types.inside(role), model.bounds(), usedMethodNames(model, role));
        var actions = new ArrayList<ActionText>();
        var constants = new LinkedHashSet<String>();
        var emitted = new Emitted();
        for (var action : role.actions()) {
            var text = action(action, helpers, verbatimActions.contains(action.name()));
            actions.add(text);
            emitted.add(helpers.emitted());
            if (text.rule().isEmpty()) {
                constants.addAll(constants(action, helpers));
            }
        }
        var calledHelpers = usedHelpers(actions, helpers);
        calledHelpers.forEach(helper -> emitted.add(helpers.emitted(helper)));
        var sends = emitted.appliesOutcome || emitted.sends;
        return new HostCode(
                role,
                new Starts(model, helpers, sends).generate(),
                List.copyOf(actions),
                List.copyOf(constants),
                calledHelpers.stream().map(Helper::text).toList(),
                emitted.appliesOutcome,
                sends,
                emitted.takesSnapshot,
                emitted.replacesState || emitted.appliesOutcome,
                Set.copyOf(emitted.assigned));
    }

    private static Set<String> usedMethodNames(ModelSource model, Role role) {
        var usedNames = new HashSet<>(RESERVED_METHODS);
        usedNames.remove("initial");
        role.actions().forEach(action -> usedNames.add(Names.method(action.name())));
        model.methods().forEach(method -> usedNames.add(method.getNameAsString()));
        return usedNames;
    }

    private static ActionText action(Declared action, Helpers helpers, boolean copyVerbatim) {
        var step = stepMethod(action);
        var name = Names.method(action.name());
        if (!copyVerbatim) {
            try {
                return new ActionMethods(helpers, action, step).generate(name);
            } catch (Unconvertible _) {
                // Fall back to copying the action.
            }
        }
        return new VerbatimAction(helpers, action, step).generate(name);
    }

    private static MethodDeclaration stepMethod(Declared action) {
        return action.method("step")
                .orElseThrow(() ->
                        new Ungeneratable(
                                "cannot generate code from an inherited or overloaded"
                                        + " `step` method; declare exactly one in "
                                        + action.name()));
    }

    private static List<String> constants(Declared action, Helpers helpers) {
        return action.fields().stream()
                .filter(FieldDeclaration::isStatic)
                .map(field -> copied(action.text(), field, helpers.types()))
                .toList();
    }

    /// Returns the helpers that the actions call, directly or indirectly, in order of first
    /// call.
    private static List<Helper> usedHelpers(List<ActionText> actions, Helpers helpers) {
        var calledHelpers = new ArrayList<Helper>();
        for (int i = 0; i < actions.size() + calledHelpers.size(); i++) {
            var text =
                    i < actions.size()
                            ? actions.get(i).text()
                            : calledHelpers.get(i - actions.size()).text();
            helpers.convertedHelpers().stream()
                    .filter(helper ->
                            firstCallIndex(text, helper) >= 0 && !calledHelpers.contains(helper))
                    .sorted(Comparator.comparingInt(helper -> firstCallIndex(text, helper)))
                    .forEach(calledHelpers::add);
        }
        return calledHelpers;
    }

    /// Returns the index of the first call of the helper in the text, or -1.
    private static int firstCallIndex(String text, Helper helper) {
        var name = helper.name();
        var call =
                Pattern.compile("(?<![.\\w])" + name + "\\(|this::" + name + "\\b").matcher(text);
        return call.find() ? call.start() : -1;
    }

    /// Returns a member's doc comment and source, with the type names of the generated code.
    public static String copied(Text text, BodyDeclaration<?> member, TypeNames types) {
        var lines = new ArrayList<>(Doc.of(member).commentWithTags());
        lines.add(
                Indent.stripContinuationLines(
                        Edits.apply(text, member, types), text.indent(member)));
        return String.join("\n", lines);
    }
}
