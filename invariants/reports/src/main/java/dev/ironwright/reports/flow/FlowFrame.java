package dev.ironwright.reports.flow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The flows of one invocation's operand stack and variables, slot by slot. Only the code that
/// [FlowInstrumentation] inserts calls the public methods.
public final class FlowFrame {
    private static final Pattern MUTATOR =
            Pattern.compile(
                    "<init>|add|put|remove|retain|set\\(|merge|compute|replace|sort\\(|push|offer|append");

    private final FlowTracker tracker = FlowTracker.current();
    private final FlowCall entry = tracker.pendingCall;
    private final String owner;
    private final String fileName;
    private final String method;
    private final Flow[] variables;
    private final List<Flow> stack = new ArrayList<>();

    /// The inputs of the latest execution of each branch.
    private final Map<Integer, BitSet> decisions = new HashMap<>();

    private BitSet lastDecision = Flow.EMPTY;

    /// The number of leading parameter slots whose flows are known.
    private final int knownSlots;

    private FlowCall call = entry;
    private int line;

    /// Enters a method.
    ///
    /// @param method its name and descriptor
    public FlowFrame(String owner, String fileName, String method, int slotCount) {
        this.owner = owner;
        this.fileName = fileName;
        this.method = method;
        if (!method.startsWith("<init>")) {
            tracker.entered(owner);
        }
        boolean isDirect = !entry.isDirect && entry.method.equals(method);
        entry.isDirect |= isDirect;
        var known = isDirect ? entry.arguments : tracker.capturedBy(owner + method);
        knownSlots = Math.min(known.size(), slotCount);
        variables = Arrays.copyOf(known.toArray(Flow[]::new), slotCount);
        Arrays.fill(
                variables, knownSlots, slotCount, isDirect ? Flow.NONE : entry.callbackArgument());
        if (method.startsWith("<init>") && variables[0].fields.isEmpty()) {
            variables[0] = isDirect ? variables[0] : Flow.of(List.of());
            variables[0].fields = new HashMap<>();
            variables[0].statements = creatingStatements();
        }
    }

    /// Enters a method that is too long to have a frame.
    public static void enterUntracked(String owner) {
        FlowTracker.current().entered(owner);
    }

    /// Skips methods that only copy a record, so that the statement that uses them is found.
    private List<SourceLine> creatingStatements() {
        var lines = new ArrayList<SourceLine>();
        for (var frame = entry.caller; frame != null; frame = frame.entry.caller) {
            boolean onlyCopies = frame.owner.equals(owner) && frame.decisions.isEmpty();
            if (frame.line > 0 && !onlyCopies) {
                lines.add(new SourceLine(frame.fileName, frame.line));
            }
        }
        return lines;
    }

    /// Identifies an object that a library has passed in.
    public void parameter(@Nullable Object value, int slot) {
        if (slot >= knownSlots) {
            // The arguments of a step do not select each other.
            variables[slot] =
                    entry.caller == null
                            ? tracker.identifyInput(value)
                            : tracker.identify(value, variables[slot]);
        }
    }

    private List<Flow> pop(int slots) {
        var top = stack.subList(stack.size() - slots, stack.size());
        var flows = List.copyOf(top);
        top.clear();
        return flows;
    }

    private void push(Flow flow, int slots) {
        for (int i = 0; i < slots; i++) {
            stack.add(flow);
        }
    }

    public void load(int variable, int slots) {
        push(variables[variable], slots);
    }

    /// A constant that is assigned in a branch depends on the condition.
    public void store(int variable, int slots) {
        var flow = pop(slots).getFirst();
        variables[variable] = flow.data.isEmpty() ? flow.decidedBy(lastDecision) : flow;
        if (flow.isInput) {
            variables[variable] = flow.decidedBy(Flow.EMPTY);
            variables[variable].isChosen = true;
        }
    }

    public void increment(int variable) {
        variables[variable] = variables[variable].decidedBy(lastDecision);
    }

    /// Pushes a constant that a branch has selected, such as the result of a comparison.
    public void pushSelected(int slots) {
        push(Flow.NONE.decidedBy(lastDecision), slots);
    }

    public void combine(int operandSlots, int resultSlots) {
        push(Flow.of(pop(operandSlots)), resultSlots);
    }

    /// Copies the top slots to a position below some others.
    public void duplicate(int slots, int skippedSlots) {
        var top = List.copyOf(stack.subList(stack.size() - slots, stack.size()));
        stack.addAll(stack.size() - slots - skippedSlots, top);
    }

    public void swap() {
        Collections.swap(stack, stack.size() - 1, stack.size() - 2);
    }

    public void branch(int site, int operandSlots) {
        var operands = Flow.of(pop(operandSlots));
        lastDecision = operands.all();
        decisions.put(site, lastDecision);
        tracker.compared(operands.data);
    }

    public void getField(String selector, int slots) {
        push(tracker.partOf(stack.removeLast(), selector), slots);
    }

    public void putField(String selector, int slots) {
        var stored = pop(slots).getFirst().decidedBy(Flow.EMPTY);
        var object = stack.removeLast();
        // A copy of a record keeps the statements that wrote its other fields.
        if (!stored.storedIn.equals(owner + selector)) {
            stored.storedIn = owner + selector;
            stored.statements = object.statements;
        }
        object.absorb(stored);
        if (object.fields instanceof HashMap<String, Flow> fields) {
            fields.put(selector, stored);
        }
    }

    public void storeElement(int valueSlots) {
        var operands = pop(2 + valueSlots);
        operands.getFirst().absorb(operands.getLast().decidedBy(lastDecision));
    }

    /// Creates a lambda, whose body gets the captured values as its first parameters.
    public void capture(String body, int slots) {
        tracker.capture(body, pop(slots));
        push(Flow.NONE, 1);
    }

    /// Replaces an input list or map by the element that the following `get` returns.
    public void selectElement(@Nullable Object key) {
        int receiver = stack.size() - 2;
        if (stack.get(receiver).isInput) {
            stack.set(receiver, tracker.partOf(stack.get(receiver), ValuePath.selectorOf(key)));
        }
    }

    public void beginCall(String target, int argumentSlots, int sourceLine) {
        line = sourceLine;
        call = new FlowCall(this, target, pop(argumentSlots));
        tracker.begin(call);
    }

    /// Pushes the flow of the call's result.
    ///
    /// @param result the returned object, or null if it is a primitive
    public void endCall(@Nullable Object result, int slots, boolean hasReceiver) {
        tracker.pendingCall = entry;
        if (call.isDirect) {
            var flow = call.lastResult().orElse(Flow.NONE);
            if (slots == 0) {
                decisions.merge(-1, flow.control, Flow::union);
            }
            push(flow, slots);
            return;
        }
        var flow = call.libraryResult();
        if (hasReceiver && MUTATOR.matcher(call.method).lookingAt()) {
            call.arguments.getFirst().absorb(flow.decidedBy(lastDecision));
        }
        push(tracker.identifyResult(result, flow), slots);
    }

    /// Ends a call that returns its last argument.
    public void endTransparentCall(int slots) {
        tracker.pendingCall = entry;
        push(call.arguments.isEmpty() ? Flow.NONE : call.arguments.getLast(), slots);
    }

    public void catchException() {
        tracker.pendingCall = entry;
        stack.clear();
        stack.add(Flow.of(call.arguments));
    }

    public void constructed(Object object) {
        tracker.created(object, variables[0]);
    }

    public void leave(int slots) {
        leave(slots == 0 ? Flow.NONE : pop(slots).getFirst(), null);
    }

    private void leave(Flow result, @Nullable Boolean answer) {
        var conditions = decisions.values().stream().reduce(Flow.EMPTY, Flow::union);
        entry.addResult(
                method, conditions.isEmpty() ? result : result.decidedBy(conditions), answer);
    }

    public void leaveWith(boolean answer) {
        var result = stack.removeLast();
        tracker.compared(result.data);
        leave(result, answer);
    }
}
