package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.lang.reflect.RecordComponent;
import java.util.Optional;

/// Derives a model whose [Now] components read the acting host's clock, for proofs of time
/// bounds. Their parameters get the type [Clock], and the actions receive the tick as a number.
public final class NowClocks {
    /// Limits only searches and samples. A proof has no last tick.
    private static final int LAST_TICK = 8;

    /// No method of the bounds can have this name, so the type selects the domain.
    private static final Optional<String> DOMAIN = Optional.of("@Now");

    private NowClocks() {}

    /// Returns the derived model, which equals the given one if that has no such component.
    ///
    /// @throws MistakeException if a component cannot hold a tick
    public static Model bind(Model model) {
        return new Model(
                model.type(),
                model.bounds(),
                Values.map(model.actions(), NowClocks::bind),
                model.claims(),
                model.limits(),
                model.pictures(),
                model.protocol());
    }

    private static ActionType bind(ActionType action) {
        var parameters = Values.map(action.parameters(), it -> bind(action, it));
        return new ActionType(
                action.record(), action.state(), action.message(), action.shared(), parameters);
    }

    private static Parameter bind(ActionType action, Parameter parameter) {
        if (!componentOf(action, parameter).isAnnotationPresent(Now.class)) {
            return parameter;
        }
        if (parameter.type() != long.class && parameter.type() != int.class) {
            throw Mistake.malformed(
                    action.record(),
                    "the @Now component %s.%s cannot hold the reading of a clock"
                            .formatted(action.name(), parameter.name()),
                    "Give it the type long.");
        }
        return new Parameter(parameter.name(), Clock.class, DOMAIN);
    }

    /// Returns true if [#bind(Model)] has changed this model.
    public static boolean isBound(Model model) {
        return model.actions().stream()
                .flatMap(it -> it.parameters().stream())
                .anyMatch(NowClocks::isBound);
    }

    /// Returns true if the parameter's component holds a tick as a number.
    public static boolean isBound(Parameter parameter) {
        return parameter.type() == Clock.class && parameter.in().equals(DOMAIN);
    }

    /// Returns the last tick of the clocks that are added to the model's setup, if any are.
    public static Optional<Integer> lastTickOf(Model model) {
        return isBound(model) ? Optional.of(LAST_TICK) : Optional.empty();
    }

    /// Returns the tick that an action holds for a parameter of the type [Clock].
    public static int tickOf(Instance.BoundAction action, Parameter parameter) {
        var reading = Records.get(componentOf(action.type(), parameter), action.action());
        return reading instanceof Number tick ? tick.intValue() : ((Clock) reading).tick();
    }

    static Setup withClocks(Model model, Setup setup) {
        return lastTickOf(model).map(setup::clocks).orElse(setup);
    }

    private static RecordComponent componentOf(ActionType action, Parameter parameter) {
        return Records.components(action.record()).stream()
                .filter(it -> it.getName().equals(parameter.name()))
                .findFirst()
                .orElseThrow();
    }
}
