package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Bound;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Lambda;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Next;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Runs closures, and turns those that leave the interpreted code into comparable trees.
final class Lambdas {

    private static final int MAX_DEPTH = 10;

    /// What the lambdas among a call's arguments do when they run.
    static final class Captures {
        /// The keys of the host's mutable fields that they read.
        final Set<String> fields = new HashSet<>();

        boolean writes;

        /// Returns true if it matters when the lambdas run.
        boolean matter() {
            return !fields.isEmpty() || writes;
        }
    }

    private final Interpreter interpreter;

    /// The mutable fields that the innermost lambda has read so far.
    private Set<String> readFields = new HashSet<>();

    Lambdas(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    static UnsupportedCodeException spentValue() {
        return new UnsupportedCodeException(
                "a stream is used twice, or after an assignment to a field that it reads");
    }

    void noteRead(String field) {
        readFields.add(field);
    }

    /// Calls a closure, with the conversions that the JVM inserts.
    Term apply(Path path, Term closure, List<Term> arguments, Then then) {
        return apply(path, (Closure) closure.operator, closure.arguments, arguments, then);
    }

    private Term apply(
            Path path, Closure closure, List<Term> converted, List<Term> remaining, Then then) {
        var target = closure.target();
        var arithmetic = interpreter.arithmetic;
        if (remaining.isEmpty()) {
            var returned =
                    target.opcode() == Opcode.NEW
                            ? ConstantDescs.CD_Object
                            : target.type().returnType();
            return interpreter.calls.invoke(
                    path,
                    target,
                    converted,
                    (next, result) ->
                            arithmetic.convert(
                                    next, result, returned, closure.type().returnType(), then));
        }
        var given =
                closure.type().parameterType(closure.type().parameterCount() - remaining.size());
        Then rest =
                (next, value) -> {
                    var longer = new ArrayList<>(converted);
                    longer.add(value);
                    return apply(
                            next, closure, longer, remaining.subList(1, remaining.size()), then);
                };
        return arithmetic.convert(
                path, remaining.getFirst(), given, target.argumentType(converted.size()), rest);
    }

    /// Returns the term of a value that may be used at any later time.
    Term stored(Path path, Term value) {
        var captures = new Captures();
        var term = escape(path, value, captures);
        if (captures.matter()) {
            throw new UnsupportedCodeException(
                    "a lambda that reads the host or has effects is stored");
        }
        return term;
    }

    /// Replaces each closure in a value by its tree, so that both programs can have the same term.
    Term escape(Path path, Term value, Captures captures) {
        if (value.is(Tag.OBJECT) || value.is(Tag.OUTBOX) || value.is(Tag.UNINITIALIZED)) {
            throw new UnsupportedCodeException(
                    "the host, its outbox or an incomplete object is passed to other code");
        }
        if (value.is(Tag.SPENT)) {
            throw spentValue();
        }
        var held = path.lazyValues.get(value);
        if (held != null) {
            readFields.addAll(held.fields);
            captures.fields.addAll(held.fields);
            captures.writes |= held.writes;
        }
        return switch (value.operator) {
            case Instance shape -> {
                var components =
                        value.arguments.stream().map(it -> escape(path, it, captures)).toList();
                yield components.equals(value.arguments) ? value : Term.of(shape, components);
            }
            case Closure closure -> {
                var tree =
                        explore(
                                path,
                                captures,
                                inner ->
                                        apply(
                                                inner,
                                                value,
                                                parameters(inner, closure),
                                                this::returns));
                yield Term.of(new Lambda(closure.interfaceName(), path.depth + 1), tree);
            }
            default -> value;
        };
    }

    private static List<Term> parameters(Path inner, Closure closure) {
        return IntStream.range(0, closure.type().parameterCount())
                .mapToObj(i -> Term.of(new Bound(inner.depth, "parameter " + i)))
                .toList();
    }

    private Term returns(Path path, Term result) {
        return returns(path, List.of(stored(path, result)));
    }

    private static Term returns(Path path, List<Term> results) {
        var values = new ArrayList<>(results);
        values.add(path.heap);
        return path.leaf(Tag.RETURNS, values, List.of());
    }

    private Term explore(Path path, Captures captures, Next body) {
        if (path.depth >= MAX_DEPTH) {
            throw new UnsupportedCodeException("lambdas are nested too deeply");
        }
        var effects = interpreter.effects;
        int earlierWrite = effects.outermostWrite;
        effects.outermostWrite = Integer.MAX_VALUE;
        var earlierFields = readFields;
        readFields = new HashSet<>();
        try {
            var tree = body.on(path.nested());
            captures.fields.addAll(readFields);
            captures.writes |= effects.outermostWrite <= path.depth;
            return tree;
        } finally {
            effects.outermostWrite = Math.min(effects.outermostWrite, earlierWrite);
            readFields.addAll(earlierFields);
        }
    }

    /// Rejects the instructions of an assertion if the code after it could notice them.
    void requireNoEffect(Path path, int start, int end) {
        var locals = path.top().liveLocals(end);
        var rejection =
                new UnsupportedCodeException(
                        "an assertion has an effect (%s)".formatted(path.top().location()));
        Then compare =
                (last, _) -> {
                    if (last.frames.isEmpty()
                            || !last.top().liveLocals(end).equals(locals)
                            || !last.fields.equals(path.fields)) {
                        throw rejection;
                    }
                    return Term.IRRELEVANT;
                };
        var captures = new Captures();
        explore(
                path,
                captures,
                inner -> {
                    var frame = path.top().copy(compare);
                    frame.next = start;
                    frame.end = end;
                    frame.loops.clear();
                    inner.frames.add(frame);
                    inner.enclosingMethods.removeLast();
                    return interpreter.run(inner);
                });
        if (captures.writes) {
            throw rejection;
        }
    }
}
