package dev.ironwright.reports.explain;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Inboxes;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;
import dev.ironwright.reports.flow.FlowTracker;
import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.flow.ValuePath;
import dev.ironwright.reports.flow.ValueSource;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds where the values of a trace come from: the step that last changed a value, the statement
/// that stored it, and the values that this statement and the step's conditions read.
///
/// The *writer* of a value is the step that last changed it; see [#writerOf]. Passing a field
/// directly to the new state does not assign it. The writing statement is the one that creates the
/// record which holds the value, such as a `new` or a `with`.
///
/// It runs a tracked copy of the model, which needs no sources. If that fails, it still finds the
/// steps that changed values, but no origins. This class is thread-safe.
public final class Provenance {

    private static final int MAX_VALUE_LENGTH = 44;

    /// The number of a host's steps that are tracked to find an assignment that changed nothing.
    private static final int MAX_SEARCHED_STEPS = 20;

    /// The copies refer to their models, so weak keys alone would never be cleared.
    private static final Cache<Class<?>, ModelCopy> COPIES =
            CacheBuilder.newBuilder().weakKeys().softValues().maximumSize(4).build();

    /// The values that decided a step or a claim.
    ///
    /// @param last those of the last condition
    /// @param all those of all conditions
    public record Conditions(List<ValueLocation> last, List<ValueLocation> all) {
        static final Conditions NONE = new Conditions(List.of(), List.of());
    }

    private record StepFlow(Map<ValuePath, ValueSource> sources, Conditions conditions) {}

    private final Instance instance;
    private final Trace trace;
    private final Consumer<Throwable> failureListener;
    private final Map<Integer, StepFlow> flowsByState = new ConcurrentHashMap<>();

    /// The states that result from sending each packet, in order.
    private final Supplier<ListMultimap<ValueTree, Integer>> sendings =
            Suppliers.memoize(this::findSendings);

    private final Map<ValueTree, Packet<?>> packetsByTree = new ConcurrentHashMap<>();

    public Provenance(Instance instance, Trace trace) {
        this(instance, trace, _ -> {});
    }

    /// @param failureListener receives each exception that prevents tracking
    public Provenance(Instance instance, Trace trace, Consumer<Throwable> failureListener) {
        this.instance = instance;
        this.trace = trace;
        this.failureListener = failureListener;
    }

    private ListMultimap<ValueTree, Integer> findSendings() {
        var found = ArrayListMultimap.<ValueTree, Integer>create();
        for (int i = 0; i < trace.length(); i++) {
            for (var packet : i == 0 ? trace.initial().network() : sentTo(i)) {
                var tree = ValueTrees.of(packet);
                packetsByTree.put(tree, packet);
                // A packet that is still in flight owes nothing to its retransmission.
                if (i == 0 || !trace.stateAt(i - 1).network().contains(packet)) {
                    found.put(tree, i);
                }
            }
        }
        return found;
    }

    /// A fault sends the notifications of resets that were not in flight before it.
    private List<Packet<?>> sentTo(int stateIndex) {
        var transition = trace.transitions().get(stateIndex - 1);
        return transition.step() instanceof Step.Taken it
                ? it.sent()
                : Values.filter(
                        transition.after().network(),
                        it -> it.message() instanceof ConnectionReset);
    }

    /// Returns the value at a location, unless it does not exist in that state.
    public Optional<Object> valueAt(ValueLocation location) {
        return ownerValue(location).flatMap(location.path()::select);
    }

    /// Returns a short text such as `server0.term = 2`, or for a whole packet its message.
    public String describe(ValueLocation location) {
        return describe(location, "%s has %s", "%s is absent");
    }

    /// Like [#describe], but returns a noun phrase with which a sentence can begin.
    public String describeAsSubject(ValueLocation location) {
        return describe(location, "The element %2$s of %1$s", "The absence of %s");
    }

    private String describe(ValueLocation location, String elementFormat, String absenceFormat) {
        var path = location.path();
        var value =
                valueAt(location)
                        .map(it -> Expressions.abbreviate(ValueText.of(it), MAX_VALUE_LENGTH));
        int elementStart = Iterables.indexOf(path.parts(), it -> it.startsWith("{"));
        if (elementStart >= 0) {
            var set = path.prefix(elementStart);
            var element =
                    valueAt(
                            new ValueLocation(
                                    location.stateIndex(), path.prefix(elementStart + 1)));
            return element.map(it -> Expressions.abbreviate(ValueText.of(it), MAX_VALUE_LENGTH))
                    .map(it -> elementFormat.formatted(set, it))
                    .orElseGet(() -> absenceFormat.formatted(path.prefix(elementStart + 1)));
        }
        return path.packet().isPresent() && path.parts().isEmpty()
                ? value.orElse(path.owner())
                : value.map(it -> path + " = " + it).orElseGet(() -> absenceFormat.formatted(path));
    }

    private Optional<Object> ownerValue(ValueLocation location) {
        var path = location.path();
        var state = trace.stateAt(location.stateIndex());
        if (path.packet().isPresent()) {
            return path.packet()
                    .filter(sendings.get()::containsKey)
                    .map(packetsByTree::get)
                    .map(Packet::message);
        }
        return switch (path.owner()) {
            case ValuePath.SHARED -> state.shared();
            case ValuePath.GHOST -> state.ghost();
            default ->
                    state.hosts().stream()
                            .filter(it -> it.id().toString().equals(path.owner()))
                            .findFirst()
                            .map(At::state);
        };
    }

    /// Returns the same value in the state after the step that last changed or sent it. If it has
    /// never changed, the writer is the last step that assigned it, or else the initial state.
    public ValueLocation writerOf(ValueLocation location) {
        var changed = lastChangeOf(location);
        if (changed.stateIndex() > 0 || location.path().packet().isPresent()) {
            return changed;
        }
        return IntStream.iterate(location.stateIndex(), i -> i > 0, i -> i - 1)
                .filter(i -> isStepOf(location.path().owner(), i))
                .limit(MAX_SEARCHED_STEPS)
                .mapToObj(i -> new ValueLocation(i, location.path()))
                .filter(this::isAssigned)
                .findFirst()
                .orElse(changed);
    }

    private boolean isStepOf(String host, int stateIndex) {
        return trace.transitions().get(stateIndex - 1).step() instanceof Step.Taken it
                && it.host().toString().equals(host);
    }

    private boolean isAssigned(ValueLocation location) {
        var source =
                flowOf(location.stateIndex())
                        .sources()
                        .getOrDefault(location.path(), ValueSource.UNKNOWN);
        // A record is created again whenever one of its fields changes.
        return !source.isKept()
                && !source.statements().isEmpty()
                && !(valueAt(location).orElse(null) instanceof Record);
    }

    /// Like [#writerOf], but ignores assignments that change nothing. Runs no model code.
    public ValueLocation lastChangeOf(ValueLocation location) {
        var path = location.path();
        int index = location.stateIndex();
        if (path.packet().isPresent()) {
            var indices = sendings.get().get(path.packet().get()).stream().mapToInt(it -> it);
            return new ValueLocation(
                    indices.filter(it -> it <= location.stateIndex()).max().orElse(0), path);
        }
        var value = valueAt(location);
        while (index > 0 && valueAt(new ValueLocation(index - 1, path)).equals(value)) {
            index--;
        }
        return new ValueLocation(index, path);
    }

    /// Returns how a step computed a value. The origins of a record are those of its changed parts.
    ///
    /// @param written a result of [#writerOf]
    public ValueSource sourceOf(ValueLocation written) {
        if (written.stateIndex() == 0) {
            return ValueSource.UNKNOWN;
        }
        var sources = flowOf(written.stateIndex()).sources();
        var path = written.path();
        // A removed value has the source of what contained it.
        while (!sources.containsKey(path) && !path.parts().isEmpty()) {
            path = path.prefix(path.parts().size() - 1);
        }
        var source = sources.getOrDefault(path, ValueSource.UNKNOWN);
        if (path.packet().isPresent()
                || !(valueAt(written).orElse(null) instanceof Record record)) {
            return source;
        }
        var changedParts =
                ValuePath.partsOf(record).keySet().stream()
                        .map(it -> new ValueLocation(written.stateIndex(), written.path().with(it)))
                        .filter(it -> lastChangeOf(it).equals(it))
                        .map(this::sourceOf)
                        .toList();
        var origins = changedParts.stream().flatMap(it -> it.origins().stream()).distinct();
        return changedParts.isEmpty()
                ? source
                : new ValueSource(changedParts.getFirst().statements(), origins.toList(), false);
    }

    /// Returns the values that decided the step that leads to a state, with its packets.
    public Conditions conditionsOf(int stateIndex) {
        return stateIndex == 0 ? Conditions.NONE : flowOf(stateIndex).conditions();
    }

    /// Returns the values that violate a safety claim, or that reach a goal, in the last state.
    public Conditions conditionsOfClaim(String claimName) {
        return attempt(
                Conditions.NONE,
                () -> {
                    var call = CopiedCall.ofClaim(modelCopy(), instance, trace, claimName);
                    if (call.isEmpty()) {
                        return Conditions.NONE;
                    }
                    var tracker = new FlowTracker(call.get().inputs());
                    var causes = tracker.causesOf(run(call.get(), tracker));
                    return new Conditions(
                            Values.filter(tracker.lastCondition(), causes::contains), causes);
                });
    }

    private StepFlow flowOf(int stateIndex) {
        var unknown = new StepFlow(Map.of(), Conditions.NONE);
        return flowsByState.computeIfAbsent(
                stateIndex, _ -> attempt(unknown, () -> trackStep(stateIndex).orElse(unknown)));
    }

    private Optional<StepFlow> trackStep(int stateIndex) throws Exception {
        var transition = trace.transitions().get(stateIndex - 1);
        if (transition.step() instanceof Step.Environmental) {
            return Optional.empty();
        }
        var call = CopiedCall.ofStep(modelCopy(), instance, trace, stateIndex);
        if (call.isEmpty()) {
            return Optional.empty();
        }
        var tracker = new FlowTracker(call.get().inputs());
        var outcome = (Outcome<?>) run(call.get(), tracker);
        var sources = new HashMap<ValuePath, ValueSource>();
        var before = trace.stateAt(stateIndex - 1);
        var real = StepInputs.of(instance, before, transition).orElseThrow();
        var move = real.moveIn(outcome, before, transition);
        if (move.isPresent()) {
            real.resultsOf(move.get(), transition.step())
                    .forEach((path, it) -> sources.putAll(tracker.sourcesOf(path, it)));
        }
        var oldGhosts = before.ghost().map(Ghosts::in).orElse(List.of());
        for (int i = 0; i < oldGhosts.size(); i++) {
            var ghosts = transition.after().ghost().orElseThrow();
            if (!oldGhosts.get(i).equals(Ghosts.in(ghosts).get(i))) {
                var update = CopiedCall.ofGhost(modelCopy(), trace, stateIndex, i);
                var ghostTracker = new FlowTracker(update.inputs());
                sources.putAll(
                        ghostTracker.sourcesOf(
                                ValuePath.ofGhosts(ghosts).get(i), run(update, ghostTracker)));
            }
        }
        // A packet enables its step even if no condition reads it.
        var tested = new LinkedHashSet<>(tracker.conditions());
        Inboxes.packetsRead(instance, before, transition.step())
                .forEach(it -> tested.add(new ValueLocation(stateIndex - 1, ValuePath.of(it))));
        return Optional.of(
                new StepFlow(
                        sources, new Conditions(tracker.lastCondition(), List.copyOf(tested))));
    }

    private static Object run(CopiedCall call, FlowTracker tracker)
            throws ReflectiveOperationException {
        var result = tracker.run(call.code());
        call.verify(result);
        return result;
    }

    private ModelCopy modelCopy() throws ExecutionException {
        var type = instance.model().type();
        var classNames = Stream.of(type.getNestMembers()).map(Class::getName).toList();
        return COPIES.get(type, () -> new ModelCopy(instance.model(), type, classNames));
    }

    /// A trace is useful without origins, so a model that cannot be copied is no error.
    private <T> T attempt(T unknown, Callable<T> work) {
        try {
            return work.call();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            failureListener.accept(e);
            return unknown;
        }
    }
}
