package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.Sets;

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
import java.util.Set;
import java.util.stream.Stream;

/// Generates the loops with which a server tries an action for every value of its parameters.
///
/// @param typeNames the type names outside host classes
record ActionCallGenerator(ProjectLayout layout, Instance instance, TypeNames typeNames) {

    /// The name of the bounds variable in the generated code that calls actions.
    static final String BOUNDS_VARIABLE = "bounds";

    /// The fields and variables that are in scope where the generated code calls actions.
    private static final Set<String> RESERVED_VARIABLES =
            Set.of(
                    "host",
                    "it",
                    "source",
                    "message",
                    "at",
                    BOUNDS_VARIABLE,
                    "choice",
                    "received",
                    "isRead");

    /// The further variables that are in scope where an application's action is called.
    private static final Set<String> CALL_VARIABLES =
            Sets.union(RESERVED_VARIABLES, Set.of("action", "from"));

    /// An argument of a generated action call.
    ///
    /// @param valueExpression the loop variable, or an expression that reads the clock
    /// @param rangeExpression the expression to iterate over; empty for the clock
    private record CallArgument(String valueExpression, Optional<String> rangeExpression) {}

    /// Returns statements that call the action with every combination of parameter values.
    ///
    /// @param inputExpression the expression for the action's inbox, if it reads one
    String callForAllValues(
            ActionText actionText, ActionType action, Optional<String> inputExpression) {
        var callArguments = callArguments(action);
        var statement = wrapCall("tried", actionText, callArguments, inputExpression) + ";";
        for (var argument : callArguments.reversed()) {
            if (argument.rangeExpression().isPresent()) {
                statement =
                        "for (var %s : %s) %s"
                                .formatted(
                                        argument.valueExpression(),
                                        argument.rangeExpression().get(),
                                        Indent.braced(List.of(statement)));
            }
        }
        return statement;
    }

    /// Returns an expression that is true if the action accepts the packet for some parameter
    /// values.
    String callUntilAccepted(ActionText actionText, ActionType action, String packetExpression) {
        var callArguments = callArguments(action);
        var condition = wrapCall("took", actionText, callArguments, Optional.of(packetExpression));
        for (var argument : callArguments.reversed()) {
            if (argument.rangeExpression().isPresent()) {
                condition =
                        "any(%s, %s -> %s)"
                                .formatted(
                                        argument.rangeExpression().get(),
                                        argument.valueExpression(),
                                        condition);
            }
        }
        return condition;
    }

    /// Returns the action with the parameters that an application supplies.
    ApplicationAction applicationAction(ActionText actionText, ActionType action) {
        var arguments = parameters(action).filter(it -> clockExpression(action, it).isEmpty());
        return new ApplicationAction(actionText, action, arguments.toList());
    }

    /// Returns the statements of a switch case that reads an application's arguments from `from`,
    /// and calls the action with them.
    List<String> callWithArguments(ApplicationAction action) {
        var statements = new ArrayList<String>();
        var callArguments = new ArrayList<CallArgument>();
        for (var parameter : parameters(action.type()).toList()) {
            var clock = clockExpression(action.type(), parameter);
            var variable = Names.pick(CALL_VARIABLES, parameter.name());
            callArguments.add(new CallArgument(clock.orElse(variable), Optional.empty()));
            if (clock.isEmpty()) {
                statements.add(
                        "var %s = %s.%s(from);"
                                .formatted(
                                        variable,
                                        CodecFile.className(layout),
                                        action.readerName(parameter)));
            }
        }
        var call = wrapCall("called", action.text(), callArguments, Optional.empty());
        statements.add("yield %s;".formatted(call));
        return statements;
    }

    /// Generates an expression that calls the action's method and passes its result to the
    /// method named `resultHandlerName`.
    private String wrapCall(
            String resultHandlerName,
            ActionText actionText,
            List<CallArgument> callArguments,
            Optional<String> inputExpression) {
        var argumentTexts = new ArrayList<>(List.of("\"" + actionText.action() + "\""));
        argumentTexts.add(callExpression(actionText, callArguments, inputExpression));
        callArguments.forEach(argument -> argumentTexts.add(argument.valueExpression()));
        return "%s(%s)".formatted(resultHandlerName, String.join(", ", argumentTexts));
    }

    private String callExpression(
            ActionText actionText,
            List<CallArgument> callArguments,
            Optional<String> inputExpression) {
        var argumentTexts =
                new ArrayList<>(callArguments.stream().map(CallArgument::valueExpression).toList());
        inputExpression.ifPresent(argumentTexts::add);
        if (actionText.signature().matches(".*[(,] ?" + typeNames.runtime("Choice") + " \\w+\\)")) {
            argumentTexts.add("choice");
        }
        return "host.%s(%s)".formatted(actionText.name(), String.join(", ", argumentTexts));
    }

    /// Returns the parameters of the action's method: all but the bounds.
    private Stream<Parameter> parameters(ActionType action) {
        return action.parameters().stream()
                .filter(it -> !BoundsType.isPart(instance.bounds().getClass(), it.type()));
    }

    private List<CallArgument> callArguments(ActionType action) {
        return parameters(action).map(parameter -> callArgument(action, parameter)).toList();
    }

    private CallArgument callArgument(ActionType action, Parameter parameter) {
        var clockRead = clockExpression(action, parameter);
        return clockRead
                .map(valueExpression -> new CallArgument(valueExpression, Optional.empty()))
                .orElseGet(() -> {
                    var loopVariable = Names.pick(RESERVED_VARIABLES, parameter.name());
                    return new CallArgument(
                            loopVariable, Optional.of(rangeExpression(action, parameter)));
                });
    }

    /// Returns the expression that reads the host's clock, if the parameter is a `Clock` or
    /// is annotated with `@Now`.
    private Optional<String> clockExpression(ActionType action, Parameter parameter) {
        var ticks = new ClockText(layout.modelSource(), instance).ticksExpression();
        if (parameter.type() == Clock.class) {
            return Optional.of("new %s(%s)".formatted(typeNames.runtime("Clock"), ticks));
        }
        var hasNowAnnotation =
                Records.components(action.record()).stream()
                        .filter(component -> component.getName().equals(parameter.name()))
                        .anyMatch(component -> component.isAnnotationPresent(Now.class));
        return hasNowAnnotation
                ? Optional.of(parameter.type() == long.class ? "now()" : ticks)
                : Optional.empty();
    }

    private String rangeExpression(ActionType action, Parameter parameter) {
        var element = instance.domains().subsetElement(parameter);
        if (element.isPresent()) {
            return "%s.subsets(%s)"
                    .formatted(typeNames.runtime("Values"), rangeExpression(action, element.get()));
        }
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
                .filter(domainName ->
                        Arrays.stream(methods)
                                .filter(method -> method.getName().equals(domainName))
                                .filter(method -> method.getParameterCount() == 0)
                                .anyMatch(domainMethod ->
                                        Iterable.class.isAssignableFrom(
                                                domainMethod.getReturnType())))
                .findFirst()
                .map(domainName -> BOUNDS_VARIABLE + "." + domainName + "()");
    }

    private Optional<String> rangeFromType(Parameter parameter) {
        if (parameter.type() == HostId.class) {
            return Optional.of(hostsExpression(parameter));
        }
        if (parameter.type() instanceof Class<?> type && type.isEnum()) {
            return Optional.of("List.of(%s.values())".formatted(layout.relativeName(type)));
        }
        return parameter.type() == boolean.class || parameter.type() == Boolean.class
                ? Optional.of("List.of(false, true)")
                : Optional.empty();
    }

    /// Generates an expression that lists the hosts over which an action parameter ranges. If
    /// the parameter is named after a role, such as `acceptor`, these are the hosts of that
    /// role; otherwise they are all hosts.
    private String hostsExpression(Parameter parameter) {
        var stateNames = layout.roles().stream().map(role -> role.state().name()).toList();
        var roleNames = stateNames.stream().map(Names::decapitalized).toList();
        return parameter
                .roleAmong(roleNames)
                .map(role ->
                        "at.hosts(%s.class)".formatted(stateNames.get(roleNames.indexOf(role))))
                .orElse("at.hosts()");
    }
}
