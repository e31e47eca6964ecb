package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates a host's factory method from the initial state given in the protocol's `setup`.
final class HostFactoryGenerator {

    private final ModelSource model;
    private final HelperMethodRegistry helperMethods;
    private final Role role;
    private final boolean hasOutbox;

    /// @param hasOutbox whether the host has an outbox field
    HostFactoryGenerator(ModelSource model, HelperMethodRegistry helperMethods, boolean hasOutbox) {
        this.model = model;
        this.helperMethods = helperMethods;
        this.hasOutbox = hasOutbox;
        this.role = helperMethods.role();
    }

    StartText generate() {
        var alternatives = alternatives();
        var isNondeterministic =
                alternatives.stream()
                        .flatMap(StartBody::code)
                        .anyMatch(ChoiceParameters::isNondeterministic);
        var parameterNames = names(alternatives, isNondeterministic);
        var usage = new InitialStateConverter.Usage();
        var blocks =
                alternatives.stream().map(call -> call.generate(parameterNames, usage)).toList();
        var body = blocks.size() == 1 ? blocks.getFirst() : Indent.braced(blocks);
        var factoryName = helperMethods.reserveMethodName("initial", "starting", "fresh");
        var parameters =
                new ArrayList<>(List.of(new StartText.Given("Local", parameterNames.at())));
        if (hasOutbox || usage.sends) {
            parameters.add(
                    new StartText.Given(
                            helperMethods.typeNames().runtime("Outbox"),
                            parameterNames.outboxName()));
        }
        if (role.readsBounds(model) || alternatives.stream().anyMatch(StartBody::readsBounds)) {
            parameters.add(new StartText.Given(model.bounds(), parameterNames.bounds()));
        }
        if (isNondeterministic) {
            parameters.add(
                    new StartText.Given(
                            new ChoiceParameters(helperMethods).choiceTypeName(),
                            parameterNames.choiceExpression()));
        }
        var parameterList =
                parameters.stream()
                        .map(parameter -> parameter.type() + " " + parameter.name())
                        .collect(Collectors.joining(", "));
        return new StartText(
                factoryName,
                List.copyOf(parameters),
                "/// Creates a host in its initial state.\npublic static %s %s(%s) %s"
                        .formatted(role.host(), factoryName, parameterList, body),
                usage.appliesOutcome,
                usage.takesState);
    }

    /// Returns the alternative pieces of code that compute a host's initial state, one for
    /// each `Setup.hosts` call for the host's role. There are several if the model's
    /// parameters select between different initial states.
    private List<StartBody> alternatives() {
        var calls = HostsCall.of(model, role);
        if (calls.isEmpty()) {
            throw new Ungeneratable(
                    "%s: cannot find the initial state of %s; pass the literal %2$s.class to `hosts`, in setup or in a method that it calls"
                            .formatted(Text.location(model.setup()), role.state().name()));
        }
        var alternatives = new ArrayList<StartBody>();
        for (int i = 0; i < calls.size(); i++) {
            var call = calls.get(i);
            var laterCalls = calls.subList(i + 1, calls.size());
            var isLast = laterCalls.stream().allMatch(laterCall -> hasSameStart(call, laterCall));
            alternatives.add(new StartBody(helperMethods, call, !isLast));
            if (isLast) {
                break;
            }
        }
        return alternatives;
    }

    /// Returns whether two `Setup.hosts` calls are known to define the same initial state.
    /// Both must be directly in `setup`, and their initial-state functions must have the same
    /// syntax and capture the same variables.
    private static boolean hasSameStart(HostsCall first, HostsCall second) {
        return first.path().size() == 1
                && second.path().size() == 1
                && first.startFunction().equals(second.startFunction())
                && freeSymbols(first.startFunction()).equals(freeSymbols(second.startFunction()));
    }

    private static List<Symbol> freeSymbols(Node code) {
        return Symbols.in(code).stream()
                .filter(symbol -> symbol.declaration().filter(code::isAncestorOf).isEmpty())
                .toList();
    }

    private InitialStateConverter.FactoryNames names(
            List<StartBody> alternatives, boolean isNondeterministic) {
        var bounds = Symbols.of(model.setup().getParameter(0)).map(Symbol::name).orElse("bounds");
        var at =
                Names.pick(
                        Set.of(bounds),
                        alternatives.getFirst().function().parameterName().orElse(role.at()));
        var usedNames = new HashSet<>(List.of(at, bounds));
        alternatives.stream()
                .flatMap(StartBody::code)
                .forEach(code -> usedNames.addAll(Names.variablesDeclaredIn(code)));
        var out = Names.pick(usedNames, role.out(), "outbox");
        var choice =
                isNondeterministic
                        ? Names.pick(usedNames, "choice", "chooser")
                        : new ChoiceParameters(helperMethods).noChoiceExpression();
        var dependencies = new ArrayList<>(List.of(at));
        if (hasOutbox) {
            dependencies.add(out);
        }
        if (role.readsBounds(model)) {
            dependencies.add(bounds);
        }
        return new InitialStateConverter.FactoryNames(
                List.copyOf(dependencies), at, bounds, out, choice);
    }
}
