package dev.ironwright.protocols.generator.cells;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Invokes generated methods on the host states and inputs that the model checker recorded.
final class Runner {

    private final Target target;
    private final ValueTranslator translator;
    private final Instance instance;
    private final Map<String, HostClass> classes = new HashMap<>();
    private final Map<String, Method> methods = new HashMap<>();
    private final Optional<Class<?>> choice;

    Runner(Target target, ValueTranslator translator, Instance instance) {
        this.target = target;
        this.translator = translator;
        this.instance = instance;
        this.choice = target.findSupportClass("Choice");
    }

    /// Runs the cell's action in the generated code and returns its result.
    ///
    /// @param input the action's packet or inbox, as an instance of a generated class
    ActionResult run(Cell testCase, Optional<Object> input) {
        var host = testCase.host().orElseThrow();
        var state = stateValues(testCase.state());
        var action = testCase.action().getClass().getSimpleName();
        var hostClass = hostClass(testCase.state().getClass(), instance.indexOf(host));
        var method =
                methods.computeIfAbsent(action, name -> hostClass.actionMethod(methodName(name)));
        var choiceResults =
                ChoiceEnumerator.runAll(
                        choice,
                        choiceProxy -> {
                            var dependencies = dependencies(host);
                            var generatedHost = hostClass.newInstance(dependencies, state);
                            var arguments = new ArrayList<@Nullable Object>(parameters(testCase));
                            input.ifPresent(arguments::add);
                            if (method.getParameterCount() > arguments.size()) {
                                arguments.add(choiceProxy);
                            }
                            var step = invoke(method, generatedHost, arguments);
                            return toResult(step, hostClass.readState(generatedHost), dependencies);
                        });
        return mergeResults(choiceResults);
    }

    /// Runs the host's factory method and returns its possible initial states.
    ActionResult initialStates(HostId host, Class<?> state) {
        var hostClass = hostClass(state, instance.indexOf(host));
        var method = hostClass.factoryMethod();
        return mergeResults(
                ChoiceEnumerator.runAll(
                        choice,
                        choiceProxy -> {
                            var dependencies = dependencies(host);
                            choice.ifPresent(type -> dependencies.put(type, choiceProxy));
                            var arguments = new ArrayList<@Nullable Object>();
                            for (var type : method.getParameterTypes()) {
                                arguments.add(dependencies.get(type));
                            }
                            var generatedHost = invoke(method, null, arguments);
                            return generatedHost instanceof ActionResult thrown
                                    ? thrown
                                    : moveResult(hostClass.readState(generatedHost), dependencies);
                        }));
    }

    /// Returns the translated components of a state record, or the translated state alone if
    /// it is not a record.
    List<@Nullable Object> stateValues(Object state) {
        return state.getClass().isRecord()
                        && instance.setup().roles().stream()
                                .anyMatch(r -> r.state() == state.getClass())
                ? translator.translateComponents(state)
                : Arrays.asList(translator.translate(state));
    }

    private HostClass hostClass(Class<?> state, int index) {
        var role = instance.role(index).state();
        return classes.computeIfAbsent(
                role.getName(),
                name -> new HostClass(target.load(hostClassName(name)), components(state, role)));
    }

    private static List<String> components(Class<?> state, Class<?> role) {
        return state == role && state.isRecord()
                ? Records.components(state).stream().map(c -> c.getName()).toList()
                : List.of();
    }

    private String hostClassName(String state) {
        var name = target.hosts().get(state);
        if (name == null) {
            throw new IllegalStateException("no class was generated for the role " + state);
        }
        return name;
    }

    private String methodName(String action) {
        var name = target.methods().get(action);
        if (name == null) {
            throw new IllegalStateException("no method was generated for the action " + action);
        }
        return name;
    }

    /// Returns the arguments that a generated host's constructor needs besides the state,
    /// keyed by type: the host's `Local`, a new `Outbox` and the model's bounds.
    private Map<Class<?>, Object> dependencies(HostId host) {
        var dependencies = new HashMap<Class<?>, Object>();
        var self = translator.translateNonNull(host);
        var local = target.supportClass("Local");
        var outbox = target.supportClass("Outbox");
        dependencies.put(
                local,
                Records.construct(local, self, translator.translateNonNull(instance.hosts())));
        try {
            dependencies.put(outbox, outbox.getConstructors()[0].newInstance(self));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate the generated Outbox class", e);
        }
        var configuredBounds = BoundsType.configured(instance.bounds());
        if (target.types().containsKey(configuredBounds.getClass().getName())) {
            var bounds = translator.translateNonNull(configuredBounds);
            dependencies.put(bounds.getClass(), bounds);
        }
        return dependencies;
    }

    /// Returns the arguments for the generated action method. The model's bounds are omitted,
    /// because they are passed to the host's constructor instead.
    private List<@Nullable Object> parameters(Cell testCase) {
        var values = new ArrayList<@Nullable Object>();
        for (var component : Records.components(testCase.action().getClass())) {
            if (!BoundsType.isPart(instance.bounds().getClass(), component.getType())) {
                values.add(translator.translate(Records.get(component, testCase.action())));
            }
        }
        return values;
    }

    private static Object invoke(Method method, @Nullable Object host, List<?> arguments) {
        try {
            return method.invoke(host, arguments.toArray());
        } catch (InvocationTargetException e) {
            return new ActionResult.Threw(String.valueOf(e.getTargetException()));
        } catch (IllegalAccessException | IllegalArgumentException e) {
            return new ActionResult.Threw(e + " by " + method);
        }
    }

    private static ActionResult toResult(
            Object step, List<?> state, Map<Class<?>, Object> dependencies) {
        if (step instanceof ActionResult thrown) {
            return thrown;
        }
        return step.getClass().getSimpleName().equals("Skipped")
                ? new ActionResult.Skipped(
                        (String) Records.get(step.getClass().getRecordComponents()[0], step))
                : moveResult(state, dependencies);
    }

    private static ActionResult moveResult(List<?> state, Map<Class<?>, Object> dependencies) {
        var outbox =
                dependencies.values().stream()
                        .filter(each -> each.getClass().getSimpleName().endsWith("Outbox"))
                        .findFirst()
                        .orElseThrow();
        try {
            var sent = (List<?>) outbox.getClass().getMethod("drain").invoke(outbox);
            return new ActionResult.Moves(List.of(new ActionResult.Move(state, sent)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the packets in the generated Outbox", e);
        }
    }

    /// Merges the results of running an action once for each combination of nondeterministic
    /// choices. Returns the first run that was skipped or threw, or else the transitions of
    /// all runs.
    private static ActionResult mergeResults(List<ActionResult> results) {
        if (results.size() == 1) {
            return results.getFirst();
        }
        var moves = new ArrayList<ActionResult.Move>();
        for (var result : results) {
            if (!(result instanceof ActionResult.Moves alternatives)) {
                return result;
            }
            moves.addAll(alternatives.moves());
        }
        return new ActionResult.Moves(moves);
    }
}
