package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.ActionText;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Generates the loops with which a server tries an action for every value of its parameters.
///
/// @param types the type names outside host classes
record ActionLoops(Layout layout, Instance instance, TypeNames types) {

    /// The name of the bounds variable in the generated code that calls actions.
    static final String BOUNDS = "bounds";

    /// An argument of a generated action call.
    ///
    /// @param value the loop variable, or an expression that reads the clock
    /// @param range the expression to iterate over; empty for the clock
    private record Argument(String value, Optional<String> range) {}

    /// Returns statements that call the action with every combination of parameter values.
    ///
    /// @param input the expression for the action's inbox, if it reads one
    String callForAllValues(ActionText text, ActionType action, Optional<String> input) {
        var callArguments = callArguments(action);
        var statement = wrapCall("tried", text, action, input) + ";";
        for (var parameter : callArguments.reversed()) {
            if (parameter.range().isPresent()) {
                statement =
                        "for (var %s : %s) %s"
                                .formatted(
                                        parameter.value(),
                                        parameter.range().get(),
                                        Indent.braced(List.of(statement)));
            }
        }
        return statement;
    }

    /// Returns an expression that is true if the action accepts the packet for some parameter
    /// values.
    String callUntilAccepted(ActionText text, ActionType action, String packet) {
        var callArguments = callArguments(action);
        var condition = wrapCall("took", text, action, Optional.of(packet));
        for (var parameter : callArguments.reversed()) {
            if (parameter.range().isPresent()) {
                condition =
                        "any(%s, %s -> %s)"
                                .formatted(parameter.range().get(), parameter.value(), condition);
            }
        }
        return condition;
    }

    /// Generates a call of the action, wrapped in a call of `method`, which handles the
    /// action's result.
    private String wrapCall(
            String method, ActionText text, ActionType action, Optional<String> input) {
        var callArguments = callArguments(action);
        var arguments = new ArrayList<>(List.of("\"" + action.name() + "\""));
        arguments.add(call(text, callArguments, input));
        callArguments.forEach(parameter -> arguments.add(parameter.value()));
        return "%s(%s)".formatted(method, String.join(", ", arguments));
    }

    private String call(ActionText text, List<Argument> callArguments, Optional<String> input) {
        var arguments = new ArrayList<>(callArguments.stream().map(Argument::value).toList());
        input.ifPresent(arguments::add);
        if (text.signature().matches(".*[(,] ?" + types.runtime("Choice") + " \\w+\\)")) {
            arguments.add("choice");
        }
        return "host.%s(%s)".formatted(text.name(), String.join(", ", arguments));
    }

    private List<Argument> callArguments(ActionType action) {
        return action.parameters().stream()
                .filter(parameter ->
                        !BoundsType.isPart(instance.bounds().getClass(), parameter.type()))
                .map(parameter -> callArgument(action, parameter))
                .toList();
    }

    private Argument callArgument(ActionType action, Parameter parameter) {
        var clock = clockExpression(action, parameter);
        return clock.map(value -> new Argument(value, Optional.empty()))
                .orElseGet(() -> {
                    var name =
                            Names.pick(java.util.Set.of("host", "it", "source"), parameter.name());
                    return new Argument(name, Optional.of(rangeExpression(action, parameter)));
                });
    }

    /// Returns the expression that reads the host's clock, if the parameter is a `Clock` or
    /// is annotated with `@Now`.
    private Optional<String> clockExpression(ActionType action, Parameter parameter) {
        if (parameter.type() == Clock.class) {
            return Optional.of("new " + types.runtime("Clock") + "(ticks())");
        }
        var isNow =
                Records.components(action.record()).stream()
                        .filter(component -> component.getName().equals(parameter.name()))
                        .anyMatch(component -> component.isAnnotationPresent(Now.class));
        return isNow
                ? Optional.of(parameter.type() == long.class ? "now()" : "ticks()")
                : Optional.empty();
    }

    private String rangeExpression(ActionType action, Parameter parameter) {
        return rangeFromBounds(parameter)
                .or(() -> rangeFromType(parameter))
                .orElseThrow(() ->
                        new Ungeneratable(
                                ("a server cannot enumerate the values of %s.%s; define them with a"
                                                + " method of the parameters record")
                                        .formatted(action.name(), parameter.name())));
    }

    private Optional<String> rangeFromBounds(Parameter parameter) {
        var methods = BoundsType.configured(instance.bounds()).getClass().getDeclaredMethods();
        return parameter.domainNames().stream()
                .filter(name ->
                        Arrays.stream(methods)
                                .filter(method -> method.getName().equals(name))
                                .filter(method -> method.getParameterCount() == 0)
                                .anyMatch(m -> Iterable.class.isAssignableFrom(m.getReturnType())))
                .findFirst()
                .map(name -> BOUNDS + "." + name + "()");
    }

    private Optional<String> rangeFromType(Parameter parameter) {
        if (parameter.type() == HostId.class) {
            return Optional.of(hostsExpression(parameter));
        }
        if (parameter.type() instanceof Class<?> type && type.isEnum()) {
            var name = layout.qualified(type).orElseThrow();
            return Optional.of(
                    "List.of(%s.values())".formatted(name.substring(layout.base().length() + 1)));
        }
        return parameter.type() == boolean.class || parameter.type() == Boolean.class
                ? Optional.of("List.of(false, true)")
                : Optional.empty();
    }

    /// Generates an expression that lists the hosts over which an action parameter ranges. If
    /// the parameter is named after a role, such as `acceptor`, these are the hosts of that
    /// role; otherwise they are all hosts.
    private String hostsExpression(Parameter parameter) {
        var names =
                Stream.concat(
                                parameter.domainNames().stream(),
                                parameter.in().map(in -> in.replaceFirst("s$", "")).stream())
                        .toList();
        return layout.roles().stream()
                .filter(role -> names.contains(Names.decapitalized(role.state().name())))
                .findFirst()
                .map(role -> "at.hosts(%s.class)".formatted(role.state().name()))
                .orElse("at.hosts()");
    }
}
