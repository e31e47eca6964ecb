package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Bound;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/// Replaces what a loop changes by variables, and runs its body once. Two loops with equal initial
/// values and equal bodies are equal, by induction on the number of iterations.
///
/// Each value is first assumed to be constant. If an iteration changes it, the loop is run again.
final class Loops {

    private static final String HEAP = "heap";
    private static final String SENT = "sent";
    private static final String LOCAL = "local ";
    private static final String FIELD = "field ";

    /// Names the assumption that a loop writes only to objects that the step has allocated.
    private static final String WRITES_SHARED = "writes shared objects";

    /// Names the assumption that a variable stays an immutable copy.
    private static final String NO_COPY = " is no copy";

    /// A loop that a path has entered.
    ///
    /// @param head the values at the start of an iteration, by name
    /// @param variables the names of the values and components that are variables, in order
    /// @param copies for the variables that are assumed to be immutable copies, the copying method
    /// @param refuted the names of the refuted assumptions, which all entries of this loop share
    record Loop(
            int number,
            Map<String, Term> head,
            List<String> variables,
            Map<String, Call> copies,
            Set<String> refuted) {}

    private static final class AssumptionRefutedException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int depth;
        private final int loopNumber;

        AssumptionRefutedException(int depth, int loopNumber) {
            super(null, null, false, false);
            this.depth = depth;
            this.loopNumber = loopNumber;
        }
    }

    private final Interpreter interpreter;
    private final Map<List<Object>, Set<String>> refutedByLoop = new HashMap<>();

    Loops(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    Term arriveAtHead(Path path) {
        var loop = path.top().loops.get(path.top().next);
        if (loop != null) {
            return repeat(path, loop);
        }
        var refuted =
                refutedByLoop.computeIfAbsent(
                        List.of(path.top().code, path.top().next), _ -> new HashSet<>());
        while (true) {
            try {
                return enter(path.copy(), refuted);
            } catch (AssumptionRefutedException e) {
                if (e.depth != path.depth || e.loopNumber != path.loopCount) {
                    throw e;
                }
            }
        }
    }

    /// Returns everything that an iteration could change, by name.
    private static Map<String, Term> valuesOf(Path path) {
        var frame = path.top();
        var values = new LinkedHashMap<String, Term>();
        frame.liveLocals(frame.next).forEach((slot, value) -> values.put(LOCAL + slot, value));
        path.fields.forEach((name, value) -> values.put(FIELD + name, value));
        values.put(HEAP, path.heap);
        values.put(SENT, path.sent);
        values.put("operand stack", Term.of(Tag.TUPLE, frame.stack));
        values.put("choice", path.hasChosen ? Term.TRUE : Term.FALSE);
        values.put(WRITES_SHARED, path.hasWrittenShared ? Term.TRUE : Term.FALSE);
        return values;
    }

    private Term enter(Path path, Set<String> refuted) {
        path.hasWrittenShared |= refuted.contains(WRITES_SHARED);
        if (refuted.stream().anyMatch(it -> it.startsWith(FIELD))) {
            path.spend(path.lazyValues::containsKey);
        }
        var entry = valuesOf(path);
        entry.remove(WRITES_SHARED);
        var initial = new LinkedHashMap<String, Term>();
        entry.forEach((name, value) -> findVariables(name, value, refuted, initial));
        initial.replaceAll((_, value) -> interpreter.lambdas.stored(path, value));
        // The order must not depend on whether a program keeps a value in a local or in a field.
        var sorted = new ArrayList<>(initial.entrySet());
        sorted.sort(Map.Entry.comparingByValue(Term.ORDER));
        var variables = new LinkedHashMap<String, Term>();
        var copies = new HashMap<String, Call>();
        for (var value : sorted) {
            var variable = Term.of(new Bound(path.depth, path.loopCount + "." + variables.size()));
            variables.put(value.getKey(), variable);
            if (value.getValue().operator instanceof Call call
                    && LibraryTable.isImmutableCopy(call)
                    && !refuted.contains(value.getKey() + NO_COPY)) {
                copies.put(value.getKey(), call);
                ImmutableCopies.assume(path, variable, call);
            }
        }
        entry.forEach((name, value) -> {
            var general = withVariables(name, value, variables);
            if (!general.equals(value)) {
                assign(path, name, general);
            }
        });
        var loop =
                new Loop(
                        path.loopCount++,
                        valuesOf(path),
                        List.copyOf(variables.keySet()),
                        copies,
                        refuted);
        path.top().loops.put(path.top().next, loop);
        var initialValues = Term.of(Tag.TUPLE, sorted.stream().map(Map.Entry::getValue).toList());
        return Term.of(Tag.LOOP, initialValues, interpreter.runLoopBody(path));
    }

    /// A record that stays a record has a variable for each component that changes.
    private static void findVariables(
            String name, Term value, Set<String> refuted, Map<String, Term> found) {
        if (refuted.contains(name)) {
            found.put(name, value);
        } else if (hasOwnComponents(value)) {
            for (int i = 0; i < value.arguments.size(); i++) {
                findVariables(name + "/" + i, value.get(i), refuted, found);
            }
        }
    }

    private static boolean hasOwnComponents(Term value) {
        return value.operator instanceof Instance it && !it.type().startsWith("api.");
    }

    private static Term withVariables(String name, Term value, Map<String, Term> variables) {
        if (variables.containsKey(name) || !hasOwnComponents(value)) {
            return variables.getOrDefault(name, value);
        }
        var components =
                IntStream.range(0, value.arguments.size())
                        .mapToObj(i -> withVariables(name + "/" + i, value.get(i), variables))
                        .toList();
        return Term.of(value.operator, components);
    }

    private static void assign(Path path, String name, Term value) {
        if (name.startsWith(LOCAL)) {
            path.top().locals.put(Integer.valueOf(name.substring(LOCAL.length())), value);
        } else if (name.startsWith(FIELD)) {
            path.fields.put(name.substring(FIELD.length()), value);
        } else if (name.equals(HEAP)) {
            path.heap = value;
        } else if (name.equals(SENT)) {
            path.sent = value;
        } else {
            throw new UnsupportedCodeException(
                    "a loop in %s changes the %s".formatted(path.top().code, name));
        }
    }

    private Term repeat(Path path, Loop loop) {
        var current = valuesOf(path);
        if (!current.keySet().equals(loop.head.keySet())) {
            throw new UnsupportedCodeException(
                    "a loop in %s creates a host".formatted(path.top().code));
        }
        var next = new HashMap<String, Term>();
        var changed = new ArrayList<String>();
        current.forEach((name, value) -> {
            var atHead = Objects.requireNonNull(loop.head.get(name));
            compare(loop, name, List.of(atHead, value), next, changed);
        });
        next.forEach((name, value) -> {
            var copy = loop.copies.get(name);
            if (copy != null && !ImmutableCopies.isCopy(interpreter.context, path, value, copy)) {
                changed.add(name + NO_COPY);
            }
        });
        if (!changed.isEmpty()) {
            loop.refuted.addAll(changed);
            throw new AssumptionRefutedException(path.depth, loop.number);
        }
        var values = new ArrayList<>(List.of(Term.number(loop.number)));
        for (var name : loop.variables) {
            values.add(interpreter.lambdas.stored(path, Objects.requireNonNull(next.get(name))));
        }
        return path.leaf(Tag.REPEATS, values, List.of());
    }

    /// Collects the next values of the variables, and the names of the other values that changed.
    ///
    /// @param versions a value at the start and at the end of the iteration
    private static void compare(
            Loop loop,
            String name,
            List<Term> versions,
            Map<String, Term> next,
            List<String> changed) {
        var before = versions.getFirst();
        var after = versions.getLast();
        if (loop.variables.contains(name)) {
            next.put(name, after);
        } else if (hasOwnComponents(before) && after.is(before.operator)) {
            for (int i = 0; i < before.arguments.size(); i++) {
                compare(loop, name + "/" + i, List.of(before.get(i), after.get(i)), next, changed);
            }
        } else if (!before.equals(after)) {
            changed.add(name);
        }
    }
}
