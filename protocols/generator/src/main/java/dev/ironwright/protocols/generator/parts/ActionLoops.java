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

    /// What the bounds are called where actions are called.
    static final String BOUNDS = "bounds";

    /// An argument of a generated action call.
    ///
    /// @param value the loop variable, or an expression that reads the clock
    /// @param range the expression to iterate over; empty for the clock
    private record Passed(String value, Optional<String> range) {}

    /// Statements that give the action a turn with each value of its parameters.
    ///
    /// @param read what it reads beside the host's state, when it does
    String all(ActionText text, ActionType action, Optional<String> read) {
        var passed = passed(action);
        var statement = told("tried", text, action, read) + ";";
        for (var parameter : passed.reversed()) {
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

    /// An expression that is true when the action takes a packet with one value of its parameters.
    String any(ActionText text, ActionType action, String packet) {
        var passed = passed(action);
        var condition = told("took", text, action, Optional.of(packet));
        for (var parameter : passed.reversed()) {
            if (parameter.range().isPresent()) {
                condition =
                        "any(%s, %s -> %s)"
                                .formatted(parameter.range().get(), parameter.value(), condition);
            }
        }
        return condition;
    }

    /// Wraps an action call in a call to the method that handles its result.
    private String told(String method, ActionText text, ActionType action, Optional<String> read) {
        var passed = passed(action);
        var arguments = new ArrayList<>(List.of("\"" + action.name() + "\""));
        arguments.add(call(text, passed, read));
        passed.forEach(parameter -> arguments.add(parameter.value()));
        return "%s(%s)".formatted(method, String.join(", ", arguments));
    }

    private String call(ActionText text, List<Passed> passed, Optional<String> read) {
        var arguments = new ArrayList<>(passed.stream().map(Passed::value).toList());
        read.ifPresent(arguments::add);
        if (text.signature().matches(".*[(,] ?" + types.runtime("Choice") + " \\w+\\)")) {
            arguments.add("choice");
        }
        return "host.%s(%s)".formatted(text.name(), String.join(", ", arguments));
    }

    private List<Passed> passed(ActionType action) {
        return action.parameters().stream()
                .filter(parameter ->
                        !BoundsType.isPart(instance.bounds().getClass(), parameter.type()))
                .map(parameter -> passed(action, parameter))
                .toList();
    }

    private Passed passed(ActionType action, Parameter parameter) {
        var clock = clock(action, parameter);
        return clock.map(value -> new Passed(value, Optional.empty()))
                .orElseGet(() -> {
                    var name =
                            Names.pick(java.util.Set.of("host", "it", "source"), parameter.name());
                    return new Passed(name, Optional.of(range(action, parameter)));
                });
    }

    /// What the host's clock shows, for a parameter that reads it.
    private Optional<String> clock(ActionType action, Parameter parameter) {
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

    private String range(ActionType action, Parameter parameter) {
        return ofBounds(parameter)
                .or(() -> byType(parameter))
                .orElseThrow(() ->
                        new Ungeneratable(
                                ("a server cannot enumerate the values of %s.%s; define them with a"
                                                + " method of the parameters record")
                                        .formatted(action.name(), parameter.name())));
    }

    private Optional<String> ofBounds(Parameter parameter) {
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

    private Optional<String> byType(Parameter parameter) {
        if (parameter.type() == HostId.class) {
            return Optional.of(hosts(parameter));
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

    /// The hosts of the role that the parameter is named after, or all.
    private String hosts(Parameter parameter) {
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
