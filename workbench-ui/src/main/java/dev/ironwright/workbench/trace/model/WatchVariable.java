package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Inboxes;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// A variable of watch expressions at one step.
///
/// @param declaredType the Java type that the model declares, which may be a sealed interface
/// @param actualType the Java type of this value
record WatchVariable(Object value, String declaredType, String actualType) {
    /// The parameters of an action, which only some steps have.
    static final Set<String> STEP_VARIABLES = Set.of("self", "in", "at");

    /// Returns the variables by name. Hosts, `shared`, `ghost` and `network` have their values
    /// after the step. `self`, `in` and `at` are the arguments of its action.
    static Map<String, WatchVariable> allAt(Instance instance, Trace trace, int stateIndex) {
        var state = stateAt(trace, stateIndex);
        var variables = new LinkedHashMap<String, WatchVariable>();
        for (int i = 0; i < state.hosts().size(); i++) {
            variables.put(state.hosts().get(i).id().toString(), ofHost(instance, state, i));
        }
        state.shared().ifPresent(it -> variables.put(WatchedExpression.SHARED_VARIABLE, of(it)));
        state.ghost().ifPresent(it -> variables.put(WatchedExpression.GHOST_VARIABLE, of(it)));
        variables.put(
                "network",
                of(state.network(), "java.util.List<" + typeName(Packet.class) + "<?>>"));
        variables.put("bounds", of(instance.bounds()));
        if (stateIndex > 0) {
            var before = stateAt(trace, stateIndex - 1);
            var step = trace.transitions().get(stateIndex - 1).step();
            if (step instanceof Step.Taken taken) {
                int hostIndex = instance.indexOf(taken.host());
                variables.put("self", ofHost(instance, before, hostIndex));
                variables.put("at", of(instance.local(hostIndex), typeName(Local.class)));
                instance.model()
                        .action(taken.action().getClass().getSimpleName())
                        .flatMap(ActionType::message)
                        .ifPresent(type ->
                                variables.put("in", ofInput(instance, before, taken, type)));
            } else if (step instanceof Step.Shared) {
                before.shared().ifPresent(it -> variables.put("self", of(it)));
            }
        }
        return variables;
    }

    private static GlobalState stateAt(Trace trace, int stateIndex) {
        return stateIndex == 0 ? trace.initial() : trace.transitions().get(stateIndex - 1).after();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static WatchVariable ofInput(
            Instance instance, GlobalState before, Step.Taken step, Class<?> messageType) {
        if (step.received().isPresent()) {
            var packet = step.received().get();
            return new WatchVariable(
                    packet,
                    typeName(Packet.class, messageType),
                    typeName(Packet.class, packet.message().getClass()));
        }
        var packets =
                Values.filter(
                        before.network(),
                        it ->
                                it.destination().equals(step.host())
                                        && Inboxes.actionReadsMessage(
                                                instance, step.action(), it.message()));
        return of(new Inbox(step.host(), packets), typeName(Inbox.class, messageType));
    }

    private static WatchVariable ofHost(Instance instance, GlobalState state, int hostIndex) {
        Object value = state.hosts().get(hostIndex).state();
        return new WatchVariable(
                value, typeName(instance.role(hostIndex).state()), typeName(value.getClass()));
    }

    private static WatchVariable of(Object value) {
        return of(value, typeName(value.getClass()));
    }

    private static WatchVariable of(Object value, String type) {
        return new WatchVariable(value, type, type);
    }

    private static String typeName(Class<?> type, Class<?> argument) {
        return typeName(type) + "<" + typeName(argument) + ">";
    }

    private static String typeName(Class<?> type) {
        return Objects.requireNonNullElse(type.getCanonicalName(), "Object");
    }
}
