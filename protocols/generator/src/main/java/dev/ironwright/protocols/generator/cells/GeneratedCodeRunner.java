package dev.ironwright.protocols.generator.cells;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Invokes generated methods on the host states and inputs that the model checker recorded.
final class GeneratedCodeRunner {

    private final Target target;
    private final ValueTranslator translator;
    private final Instance instance;
    private final Set<Class<?>> boundsClasses;
    private final Record configuredBounds;
    private final Map<String, GeneratedHostClass> hostClassesByRole = new HashMap<>();
    private final Map<String, Method> methodsByAction = new HashMap<>();
    private final Map<HostId, Object> localsByHost = new HashMap<>();
    private final Supplier<Constructor<?>> outboxConstructor;
    private final Optional<Class<?>> choiceInterface;

    GeneratedCodeRunner(Target target, ValueTranslator translator, Instance instance) {
        this.target = target;
        this.translator = translator;
        this.instance = instance;
        this.boundsClasses = BoundsType.parts(instance.bounds().getClass());
        this.configuredBounds = BoundsType.configured(instance.bounds());
        this.outboxConstructor =
                Suppliers.memoize(() -> target.requireSupportClass("Outbox").getConstructors()[0]);
        this.choiceInterface = target.findSupportClass("Choice");
    }

    /// Runs the cell's action in the generated code and returns its result.
    ///
    /// @param input the action's packet or inbox, as an instance of a generated class
    ActionResult runAction(Cell testCase, Optional<Object> input) {
        return mergeResults(runChoices(testCase, input, Supplier::get));
    }

    /// Returns the action's result for each combination of its nondeterministic choices.
    ///
    /// @param caller makes each call of the generated method, and returns its result
    List<ActionResult> runChoices(
            Cell testCase, Optional<Object> input, Function<Supplier<Object>, Object> caller) {
        var host = testCase.host().orElseThrow();
        var stateValues = stateValues(testCase.state());
        var actionName = testCase.action().getClass().getSimpleName();
        var hostClass = hostClass(testCase.state().getClass(), instance.indexOf(host));
        var method =
                methodsByAction.computeIfAbsent(
                        actionName, name -> hostClass.actionMethod(methodName(name)));
        return ChoiceEnumerator.runAllCombinations(
                choiceInterface,
                choiceProxy -> {
                    var dependencies = constructorDependencies(host);
                    var generatedHost = hostClass.newInstance(dependencies, stateValues);
                    var arguments = new ArrayList<@Nullable Object>(actionArguments(testCase));
                    input.ifPresent(arguments::add);
                    if (method.getParameterCount() > arguments.size()) {
                        arguments.add(choiceProxy);
                    }
                    var stepResult = caller.apply(() -> invoke(method, generatedHost, arguments));
                    return toResult(
                            stepResult,
                            stateValues,
                            hostClass.readState(generatedHost),
                            dependencies);
                });
    }

    /// Runs the host's factory method and returns its possible initial states.
    ActionResult initialStates(HostId host, Class<?> stateType) {
        var hostClass = hostClass(stateType, instance.indexOf(host));
        var method = hostClass.factoryMethod();
        return mergeResults(
                ChoiceEnumerator.runAllCombinations(
                        choiceInterface,
                        choiceProxy -> {
                            var dependencies = constructorDependencies(host);
                            choiceInterface.ifPresent(type -> dependencies.put(type, choiceProxy));
                            var arguments = new ArrayList<@Nullable Object>();
                            for (var type : method.getParameterTypes()) {
                                arguments.add(dependencies.get(type));
                            }
                            var generatedHost = invoke(method, null, arguments);
                            return generatedHost instanceof ActionResult exceptionResult
                                    ? exceptionResult
                                    : transitionResult(
                                            hostClass.readState(generatedHost), dependencies);
                        }));
    }

    /// Returns the translated components of a state record, or the translated state alone if
    /// it is not a record.
    List<@Nullable Object> stateValues(Object state) {
        return state.getClass().isRecord()
                        && instance.setup().roles().stream()
                                .anyMatch(role -> role.state() == state.getClass())
                ? translator.translateComponents(state)
                : Arrays.asList(translator.translate(state));
    }

    private GeneratedHostClass hostClass(Class<?> stateType, int hostIndex) {
        var roleStateType = instance.role(hostIndex).state();
        return hostClassesByRole.computeIfAbsent(
                roleStateType.getName(),
                name ->
                        new GeneratedHostClass(
                                target.loadClass(hostClassName(name)),
                                stateComponentNames(stateType, roleStateType)));
    }

    private static List<String> stateComponentNames(Class<?> stateType, Class<?> roleStateType) {
        return stateType == roleStateType && stateType.isRecord()
                ? Records.components(stateType).stream()
                        .map(component -> component.getName())
                        .toList()
                : List.of();
    }

    private String hostClassName(String stateTypeName) {
        var className = target.hosts().get(stateTypeName);
        if (className == null) {
            throw new IllegalStateException("no class was generated for the role " + stateTypeName);
        }
        return className;
    }

    private String methodName(String actionName) {
        var methodName = target.methods().get(actionName);
        if (methodName == null) {
            throw new IllegalStateException("no method was generated for the action " + actionName);
        }
        return methodName;
    }

    /// Returns the arguments for the constructor of a generated host class, other than the
    /// host's state, keyed by type. They are a `Local` with the host ids, a new `Outbox` for
    /// sent messages, and the model's bounds.
    private Map<Class<?>, Object> constructorDependencies(HostId host) {
        var dependencies = new HashMap<Class<?>, Object>();
        var translatedHostId = translator.translateNonNull(host);
        var local =
                localsByHost.computeIfAbsent(
                        host,
                        _ ->
                                Records.construct(
                                        target.requireSupportClass("Local"),
                                        translatedHostId,
                                        translator.translateNonNull(instance.hosts())));
        dependencies.put(local.getClass(), local);
        try {
            var outbox = outboxConstructor.get().newInstance(translatedHostId);
            dependencies.put(outbox.getClass(), outbox);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate the generated Outbox class", e);
        }

        if (target.types().containsKey(configuredBounds.getClass().getName())) {
            var translatedBounds = translator.translateNonNull(configuredBounds);
            dependencies.put(translatedBounds.getClass(), translatedBounds);
        }
        return dependencies;
    }

    /// Returns the arguments for the generated action method. The model's bounds are omitted,
    /// because they are passed to the host's constructor instead.
    private List<@Nullable Object> actionArguments(Cell testCase) {
        var arguments = new ArrayList<@Nullable Object>();
        for (var component : Records.components(testCase.action().getClass())) {
            if (!boundsClasses.contains(component.getType())) {
                arguments.add(translator.translate(Records.get(component, testCase.action())));
            }
        }
        return arguments;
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
            Object stepResult,
            List<?> stateBefore,
            List<?> stateAfter,
            Map<Class<?>, Object> dependencies) {
        if (stepResult instanceof ActionResult exceptionResult) {
            return exceptionResult;
        }
        var effects = transitionResult(stateAfter, dependencies);
        if (!stepResult.getClass().getSimpleName().equals("Skipped")) {
            return effects;
        }
        var reason = Records.get(Records.components(stepResult.getClass()).getFirst(), stepResult);
        var nothing =
                new ActionResult.Transitions(
                        List.of(new ActionResult.Transition(stateBefore, List.of())));
        return effects.equals(nothing)
                ? new ActionResult.Skipped((String) reason)
                : new ActionResult.SkippedWithEffects(effects);
    }

    private static ActionResult transitionResult(
            List<?> stateValues, Map<Class<?>, Object> dependencies) {
        var outbox =
                dependencies.values().stream()
                        .filter(dependency ->
                                dependency.getClass().getSimpleName().endsWith("Outbox"))
                        .findFirst()
                        .orElseThrow();
        try {
            var sentPackets = (List<?>) outbox.getClass().getMethod("drain").invoke(outbox);
            return new ActionResult.Transitions(
                    List.of(new ActionResult.Transition(stateValues, sentPackets)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the packets in the generated Outbox", e);
        }
    }

    /// Merges the results of running an action once for each combination of nondeterministic
    /// choices. If the action was disabled or threw in some run, returns the first such
    /// result. Otherwise returns the transitions of all runs.
    private static ActionResult mergeResults(List<ActionResult> results) {
        if (results.size() == 1) {
            return results.getFirst();
        }
        var transitions = new ArrayList<ActionResult.Transition>();
        for (var result : results) {
            if (!(result instanceof ActionResult.Transitions alternatives)) {
                return result;
            }
            transitions.addAll(alternatives.transitions());
        }
        return new ActionResult.Transitions(transitions);
    }
}
