package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Fault;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;
import dev.ironwright.protocols.generator.source.Escapes;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.runtime.ActionTimer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes the server method that reports the timers of [Triggered] actions to the runtime.
final class TimersText {

    private static final int TIMEOUT_MILLIS = 1000;
    private static final int PERIOD_MILLIS = 100;

    private TimersText() {}

    /// Returns the timers of the actions that servers take.
    static List<ActionTimer> timersOf(Instance instance) {
        return serverActions(instance)
                .filter(action -> !isFault(action))
                .flatMap(action -> timerOf(action, instance.model()).stream())
                .toList();
    }

    static Stream<ActionType> serverActions(Instance instance) {
        var model = instance.model();
        return model.actions().stream()
                .filter(action ->
                        !model.isOfSearch(action) && !instance.setup().isOutside(action.state()));
    }

    static boolean isFault(ActionType action) {
        var fault = action.record().getAnnotation(Fault.class);
        return fault != null && fault.value();
    }

    /// Writes the method that lists the replayable faults, which are never due.
    static Optional<String> faultsMethodCode(Instance instance) {
        var names = new ArrayList<String>();
        for (var action : serverActions(instance).filter(TimersText::isFault).toList()) {
            if (Receive.class.isAssignableFrom(action.record()) || ApplicationAction.is(action)) {
                throw new Ungeneratable(
                        action.name()
                                + " cannot be a replayable fault, because a packet or the"
                                + " application triggers it; remove `replayable`");
            }
            names.add(Escapes.literal(action.name()));
        }
        return Optional.of(
                        """
                        @Override
                        public List<String> faultActions() {
                            return List.of(%s);
                        }\
                        """
                                .formatted(String.join(", ", names)))
                .filter(_ -> !names.isEmpty());
    }

    private static Optional<ActionTimer> timerOf(ActionType action, Model model) {
        var annotation = action.record().getAnnotation(Triggered.class);
        int millis = annotation == null ? -1 : annotation.millis();
        List<Class<?>> restarting =
                annotation == null ? List.of() : List.of(annotation.restartedBy());
        if (millis == 0 || !canHaveTimer(action)) {
            if (millis > 0 || !restarting.isEmpty()) {
                throw new Ungeneratable(
                        action.name()
                                + " has no timer to configure; use millis and restartedBy only on a"
                                + " TIMEOUT or PERIODIC action that receives no packet and reads no"
                                + " clock");
            }
            return Optional.empty();
        }
        for (var type : restarting) {
            if (model.actions().stream()
                    .noneMatch(it -> it.record() == type && it.state() == action.state())) {
                throw new Ungeneratable(
                        "%s cannot restart the timer of %s; name an action of the same role"
                                .formatted(type.getSimpleName(), action.name()));
            }
        }
        boolean isTimeout = Trigger.of(action.record()) == Trigger.TIMEOUT;
        int defaultMillis = isTimeout ? TIMEOUT_MILLIS : PERIOD_MILLIS;
        var restartedBy = restarting.stream().map(Class::getSimpleName).toList();
        return Optional.of(
                new ActionTimer(
                        action.name(),
                        millis < 0 ? defaultMillis : millis,
                        isTimeout,
                        restartedBy));
    }

    private static boolean canHaveTimer(ActionType action) {
        var trigger = Trigger.of(action.record());

        return (trigger == Trigger.TIMEOUT || trigger == Trigger.PERIODIC)
                && !action.readsClock()
                && !Receive.class.isAssignableFrom(action.record());
    }

    /// @param className the name of [ActionTimer] in the generated file
    static Optional<String> methodCode(Instance instance, String className) {
        var timers =
                timersOf(instance).stream()
                        .map(timer -> constructorCall(timer, className))
                        .toList();
        if (timers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                """
                @Override
                public List<%s> timers() {
                    return List.of(%s);
                }\
                """
                        .formatted(className, String.join(", ", timers)));
    }

    private static String constructorCall(ActionTimer timer, String className) {
        var restartedBy = timer.restartedBy().stream().map(Escapes::literal).toList();
        return "new %s(%s, %s, %s, List.of(%s))"
                .formatted(
                        className,
                        Escapes.literal(timer.action()),
                        timer.millis(),
                        timer.isRandomized(),
                        String.join(", ", restartedBy));
    }
}
