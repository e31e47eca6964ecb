package dev.ironwright.reports.flow;

import dev.ironwright.protocols.Part;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/// Runs code of a [FlowLoader]'s classes once, and finds the inputs behind its results.
///
/// Libraries are not tracked. Their result depends on all their arguments and callbacks, unless
/// it is a part of an argument or an object that tracked code has created. If the same object is
/// stored in several arguments, each of them counts.
public final class FlowTracker {
    private static final ScopedValue<FlowTracker> CURRENT = ScopedValue.newInstance();

    /// A step or claim that makes more calls has no origins, which limits the time to explain it.
    private static final int MAX_CALLS = 3_000_000;

    private final FlowInputs inputs;
    private final FlowCall root;
    private final IdentityHashMap<Object, Flow> createdObjects = new IdentityHashMap<>();

    /// The values that the latest instance of each lambda has captured.
    private final Map<String, List<Flow>> captures = new HashMap<>();

    private final Set<String> enteredClasses = new HashSet<>();

    private BitSet lastComparison = Flow.EMPTY;
    private int callCount;

    /// The innermost call that has not returned.
    FlowCall pendingCall;

    public FlowTracker(FlowInputs inputs) {
        this.inputs = inputs;
        root = new FlowCall(null, "", List.of(new Flow(inputs.roots(), Flow.EMPTY, false)));
        pendingCall = root;
    }

    /// Code also runs without a tracker, as when its values are copied.
    static FlowTracker current() {
        return CURRENT.isBound() ? CURRENT.get() : new FlowTracker(new FlowInputs(0));
    }

    /// Runs the code.
    ///
    /// @throws CancellationException if it runs for too long
    public <T> T run(Supplier<T> code) {
        return ScopedValue.where(CURRENT, this).call(code::get);
    }

    void entered(String owner) {
        enteredClasses.add(owner);
    }

    /// Returns the internal names of the classes whose methods have run. Constructors,
    /// initializers and the methods of `Object` do not count.
    public Set<String> enteredClasses() {
        return Set.copyOf(enteredClasses);
    }

    void begin(FlowCall call) {
        if (++callCount > MAX_CALLS) {
            throw new CancellationException("the evaluation is too long to track");
        }
        pendingCall = call;
    }

    void capture(String lambda, List<Flow> values) {
        captures.put(lambda, values);
    }

    List<Flow> capturedBy(String lambda) {
        return captures.getOrDefault(lambda, List.of());
    }

    void created(Object object, Flow flow) {
        createdObjects.put(object, flow);
    }

    void compared(BitSet operands) {
        if (inputs.hasLocation(operands)) {
            lastComparison = operands;
        }
    }

    Flow partOf(Flow whole, String selector) {
        var field = whole.fields.get(selector);
        if (field != null) {
            return field;
        }
        var parts = whole.isInput ? inputs.select(whole.data, selector) : Flow.EMPTY;
        return parts.isEmpty() ? Flow.of(List.of(whole)) : new Flow(parts, whole.control, true);
    }

    /// Returns the flow of an object that may have been taken from the given values.
    Flow identify(@Nullable Object value, Flow containers) {
        var known = createdObjects.get(value);
        if (known == null && value != null) {
            var found = inputs.find(value, containers.data);
            known = found.isEmpty() ? null : new Flow(found, Flow.EMPTY, true);
        }
        if (known == null) {
            return containers;
        }
        // The other values, such as an index or the keys of a maximum, have selected this one.
        var selectors = inputs.withoutContainers(containers.data, known.data);
        return known.decidedBy(Flow.union(containers.control, selectors));
    }

    /// Returns the flow of a value that the checker passes to the model.
    Flow identifyInput(@Nullable Object value) {
        var found = value == null ? Flow.EMPTY : inputs.find(value, root.arguments.getFirst().data);
        return found.isEmpty() ? Flow.NONE : new Flow(found, Flow.EMPTY, true);
    }

    /// Also remembers a library's new record, such as a part of a claim.
    Flow identifyResult(@Nullable Object result, Flow arguments) {
        var flow = identify(result, arguments);
        if (result instanceof Part) {
            createdObjects.putIfAbsent(result, flow);
        }
        return flow;
    }

    private Flow resultFlow() {
        return root.lastResult().orElseGet(root::libraryResult);
    }

    /// Returns the values that the conditions of the finished code read.
    public List<ValueLocation> conditions() {
        return inputs.locationsOf(resultFlow().control);
    }

    /// Returns the values of the last condition that read any.
    public List<ValueLocation> lastCondition() {
        return inputs.locationsOf(lastComparison);
    }

    /// Returns all values that decided a claim's result, which may be its false part.
    public List<ValueLocation> causesOf(Object result) {
        var flow =
                root.endsWithFalse()
                        ? resultFlow()
                        : createdObjects.getOrDefault(result, resultFlow());
        return inputs.locationsOf(flow.all());
    }

    /// Returns the source of a result, such as a next state or a message, and of all its parts.
    public Map<ValuePath, ValueSource> sourcesOf(ValuePath path, Object result) {
        var sources = new HashMap<ValuePath, ValueSource>();
        var containers = new Flow(resultFlow().data, Flow.EMPTY, false);
        addSources(path, result, identify(result, containers), List.of(), sources);
        return sources;
    }

    private void addSources(
            ValuePath path,
            Object value,
            Flow flow,
            List<SourceLine> outerStatements,
            Map<ValuePath, ValueSource> sources) {
        var statements = flow.statements.isEmpty() ? outerStatements : flow.statements;
        var origins = inputs.locationsOf(flow.data);
        boolean isKept =
                flow.isInput
                        && !flow.isChosen
                        && origins.stream().anyMatch(it -> it.path().equals(path));
        sources.put(path, new ValueSource(statements, origins, isKept));
        var content =
                value instanceof Optional<?> it && it.isPresent() ? identify(it.get(), flow) : flow;
        ValuePath.partsOf(value)
                .forEach((selector, part) -> {
                    boolean isKnown = content.isInput || content.fields.containsKey(selector);
                    var partFlow =
                            isKnown
                                    ? partOf(content, selector)
                                    : identify(part, Flow.of(List.of(content)));
                    addSources(path.with(selector), part, partFlow, statements, sources);
                });
    }

    /// Returns the origins of the last argument of the transparent call that is in progress, or
    /// else the values that selected it.
    public static List<ValueLocation> originsOfArgument() {
        var tracker = current();
        var flow = tracker.pendingCall.arguments.getLast();
        var origins = tracker.inputs.locationsOf(flow.data);
        return origins.isEmpty() ? tracker.inputs.locationsOf(flow.control) : origins;
    }

    /// Returns the origins of a parameter of the method that makes the transparent call.
    public static List<ValueLocation> originsOfParameter(@Nullable Object value) {
        var tracker = current();
        var parameters = tracker.pendingCall.arguments.getLast();
        var found = value == null ? Flow.EMPTY : tracker.inputs.find(value, parameters.data);
        return tracker.inputs.locationsOf(found);
    }
}
