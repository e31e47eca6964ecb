package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Bound;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The state of one symbolic execution. It is copied at each branch.
final class Path {

    /// Continues after an operation with a result, and returns the tree of all that follows.
    interface Then {
        Term with(Path path, Term result);
    }

    /// Continues after an operation without a result.
    interface Next {
        Term on(Path path);
    }

    final List<Frame> frames = new ArrayList<>();

    /// The methods in which the enclosing lambdas were created.
    final List<MethodCode> enclosingMethods = new ArrayList<>();

    /// The fields of the host, of its adapter and of records under construction.
    final Map<String, Term> fields = new TreeMap<>();

    /// The conditions whose values are known.
    final Map<Term, Boolean> facts = new HashMap<>();

    /// The operations that would have thrown if they had failed, in order.
    final Set<Term> checks = new LinkedHashSet<>();

    /// The same, with repetitions.
    final List<Term> checkLog = new ArrayList<>();

    /// The values that are enum constants or classes, so that `==` compares their meaning.
    final Set<Term> uniqueValues = new HashSet<>();

    /// The streams and comparators that hold a lambda which reads the host or writes.
    final Map<Term, Lambdas.Captures> lazyValues = new HashMap<>();

    /// For the alternatives of a `oneOf`, the indexes in [#checkLog] at which the first starts, the
    /// second starts and the second ends.
    final Map<Term, List<Integer>> checksOfAlternatives = new HashMap<>();

    /// The history of all allocations and writes.
    Term heap = Term.INITIAL_HEAP;

    /// Whether a write may have changed an object that the step did not allocate.
    boolean hasWrittenShared;

    Term sent = Term.NO_SENDS;
    boolean hasChosen;

    /// The number of enclosing lambdas.
    int depth;

    int loopCount;
    private int objectCount;

    Frame top() {
        return frames.getLast();
    }

    Path copy() {
        var copy = withHost();
        frames.forEach(it -> copy.frames.add(it.copy(it.then)));
        copy.facts.putAll(facts);
        copy.checks.addAll(checks);
        copy.checkLog.addAll(checkLog);
        copy.checksOfAlternatives.putAll(checksOfAlternatives);
        copy.heap = heap;
        copy.hasWrittenShared = hasWrittenShared;
        copy.sent = sent;
        copy.hasChosen = hasChosen;
        copy.depth = depth;
        copy.loopCount = loopCount;
        return copy;
    }

    /// Returns the path of a lambda, which may run at any later time and any number of times.
    Path nested() {
        var inner = withHost();
        frames.forEach(it -> inner.enclosingMethods.add(it.code));
        inner.depth = depth + 1;
        inner.heap = Term.of(new Bound(inner.depth, "heap"));
        return inner;
    }

    private Path withHost() {
        var other = new Path();
        other.enclosingMethods.addAll(enclosingMethods);
        other.fields.putAll(fields);
        other.uniqueValues.addAll(uniqueValues);
        other.lazyValues.putAll(lazyValues);
        other.objectCount = objectCount;
        return other;
    }

    /// Returns the number of calls of a method that have not returned.
    long activeCalls(MethodCode code) {
        return frames.stream().filter(it -> it.code.equals(code)).count()
                + Collections.frequency(enclosingMethods, code);
    }

    void replaceAll(UnaryOperator<Term> replacement) {
        for (var frame : frames) {
            frame.locals.replaceAll((_, value) -> replacement.apply(value));
            frame.stack.replaceAll(replacement);
        }
        fields.replaceAll((_, value) -> replacement.apply(value));
    }

    /// Forbids any further use of the values that pass the test, or that hold such a value.
    void spend(Predicate<Term> test) {
        replaceAll(it -> it.holds(test) ? Term.of(Tag.SPENT) : it);
    }

    /// Returns a new [Tag#OBJECT] or [Tag#UNINITIALIZED] term.
    Term newObject(Tag tag) {
        return Term.of(tag, Term.number(objectCount++));
    }

    /// Returns the key of an object's field in [#fields].
    static String field(Term object, String name) {
        return object.get(0) + "." + name;
    }

    /// Returns the heap on which these values depend. Allocations, and writes to the allocated
    /// objects, do not affect values that cannot refer to them.
    Term heapOf(List<Term> values) {
        return hasWrittenShared || depth > 0 || values.stream().anyMatch(Term::mayBeLocal)
                ? heap
                : Term.INITIAL_HEAP;
    }

    /// Ends the path. The arguments of a leaf are its values, the checks that passed, and those
    /// of the checks that the other program may omit.
    Term leaf(Tag kind, List<Term> values, Collection<Term> optionalChecks) {
        return Term.of(
                kind,
                Term.of(Tag.TUPLE, values),
                Term.unordered(Tag.TUPLE, checks),
                Term.unordered(Tag.TUPLE, optionalChecks));
    }

    Term leaf(Tag kind, Term... values) {
        return leaf(kind, List.of(values), List.of());
    }
}
