package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Next;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Interprets the model's outcomes, and the outbox, steps and choices of a host.
final class Outcomes {

    private static final String PREFIX = "api.Outcome$";

    static final Component NEXT = new Component(PREFIX + "Move", "next", "Ljava.lang.Object;");
    static final Term CHOICE = Term.nonNullInput("choice", "Lapi.Choice;");

    private static final Component SENT =
            new Component(PREFIX + "Move", "sent", "Ljava.util.List;");
    private static final Component MOVES =
            new Component(PREFIX + "OneOf", "moves", "Ljava.util.List;");
    private static final Component REASON =
            new Component(PREFIX + "Skip", "reason", "Ljava.lang.String;");
    private static final Instance MOVE = new Instance(PREFIX + "Move", List.of(NEXT, SENT));
    private static final Instance ONE_OF = new Instance(PREFIX + "OneOf", List.of(MOVES));
    private static final Term CHOOSES_FIRST =
            Term.equal(Term.of(Tag.CHOICE, Term.number(2)), Term.FALSE);
    private static final Term NO_CHOICE = Term.input("api.Choice.NONE", "Lapi.Choice;");
    private static final Pattern OWNERS =
            Pattern.compile("api\\.(Rule|Outcome.*|Outbox|Step.*|Choice|Packet)");
    private static final Set<String> OBJECT_METHODS = Set.of("toString", "equals", "hashCode");

    /// Receives what an outcome demands of a host.
    interface Demands {
        Term skip(Path path);

        Term stay(Path path);

        /// Demands a state and sends.
        ///
        /// @param unusedChecks the checks that a host may omit, as it evaluates one alternative
        Term move(Path path, Term next, Term sent, List<Term> unusedChecks);
    }

    private final Interpreter interpreter;

    /// Whether the method that is being proved has no `Choice`, and so must use `Choice.NONE`.
    boolean lacksChoice;

    Outcomes(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    /// Splits a path by the kind of the model's outcome.
    Term examine(Path path, Term outcome, Demands demands) {
        var alternatives = outcome.component(MOVES);
        Next chooses =
                oneOf -> {
                    Then moves =
                            (chosen, move) ->
                                    demands.move(
                                            chosen,
                                            move.component(NEXT),
                                            move.component(SENT),
                                            unusedChecks(chosen, alternatives));
                    return interpreter.branches.branch(
                            oneOf,
                            Term.equal(count(alternatives), Term.FALSE),
                            demands::skip,
                            some -> choose(some, alternatives, moves));
                };
        Next moves =
                move ->
                        demands.move(
                                move, outcome.component(NEXT), outcome.component(SENT), List.of());
        Next ifMove = next -> ifKind(next, outcome, "Move", moves, _ -> Term.IRRELEVANT);
        Next ifOneOf = next -> ifKind(next, outcome, "OneOf", chooses, ifMove);
        Next ifStay = next -> ifKind(next, outcome, "Stay", demands::stay, ifOneOf);
        return interpreter.branches.dereference(
                path, outcome, next -> ifKind(next, outcome, "Skip", demands::skip, ifStay));
    }

    /// Returns the checks that only the alternative which was not chosen has made.
    private static List<Term> unusedChecks(Path path, Term alternatives) {
        var limits = path.checksOfAlternatives.get(alternatives);
        if (limits == null) {
            return List.of();
        }
        int other = path.facts.getOrDefault(CHOOSES_FIRST, false) ? 1 : 0;
        var needed = new ArrayList<>(path.checkLog);
        var ofOther = needed.subList(limits.get(other), limits.get(other + 1));
        var unused = new ArrayList<>(ofOther);
        ofOther.clear();
        unused.removeAll(needed);
        return unused.stream().distinct().toList();
    }

    static boolean isMove(Term value) {
        return value.is(MOVE)
                || (value.operator instanceof Call it
                        && it.descriptor().endsWith(PREFIX + "Move;"));
    }

    private Term ifKind(Path path, Term outcome, String kind, Next yes, Next no) {
        return interpreter.branches.ifInstance(
                path, outcome, interpreter.program.named(PREFIX + kind).orElseThrow(), yes, no);
    }

    private static Term count(Term alternatives) {
        return alternatives.is(Tag.EITHER) ? Term.number(2) : Term.of(Tag.MOVE_COUNT, alternatives);
    }

    private Term choose(Path path, Term alternatives, Then then) {
        Then asMove =
                (next, move) -> {
                    for (var kind : List.of("Skip", "Stay", "OneOf", "Move")) {
                        next.facts.put(
                                Branches.instanceOf(PREFIX + kind, move), kind.equals("Move"));
                    }
                    next.facts.put(Branches.instanceOf("api.Outcome", move), true);
                    next.facts.put(Term.same(move, Term.NULL), false);
                    return then.with(next, move);
                };
        if (!alternatives.is(Tag.EITHER)) {
            return asMove.with(path, Term.of(Tag.CHOSEN_MOVE, alternatives));
        }

        return interpreter.branches.branch(
                path,
                CHOOSES_FIRST,
                first -> asMove.with(first, alternatives.get(0)),
                second -> asMove.with(second, alternatives.get(1)));
    }

    /// Returns the rest of the tree, or nothing if the call concerns no outcome.
    Optional<Term> interpret(Path path, LibraryCall call, Then then) {
        var name = call.target().name();
        if (call.owner().startsWith("api.")
                && OWNERS.matcher(call.owner()).matches()
                && !OBJECT_METHODS.contains(name)) {
            return Optional.of(interpretApi(path, call, then));
        }
        if (!call.target().hasReceiver()) {
            return Optional.empty();
        }
        var list = call.first();
        if (list.is(Tag.EITHER) || list.is(Tag.MOVES) || list.is(MOVES)) {
            return interpretAlternatives(path, call, then);
        }
        if (name.equals("forEach")
                && isSends(list)
                && sendsItsArgument(path, call.arguments().getLast())) {
            return Optional.of(then.with(send(path, list), Term.NULL));
        }
        return Optional.empty();
    }

    private Optional<Term> interpretAlternatives(Path path, LibraryCall call, Then then) {
        var count = count(call.first());
        return switch (call.target().name()) {
            case "size" -> Optional.of(then.with(path, count));
            case "isEmpty" ->
                    Optional.of(
                            interpreter.branches.branch(
                                    path,
                                    Term.equal(count, Term.FALSE),
                                    yes -> then.with(yes, Term.TRUE),
                                    no -> then.with(no, Term.FALSE)));
            case "get" ->
                    call.arguments().getLast().equals(Term.of(Tag.CHOICE, count))
                            ? Optional.of(choose(path, call.first(), then))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    /// Returns true for a closure that passes a `Send` to the outbox, and does nothing else.
    private boolean sendsItsArgument(Path path, Term closure) {
        if (!(closure.operator instanceof Closure)
                || path.depth > 0
                || !closure.holds(it -> it.is(Tag.OBJECT) || it.is(Tag.OUTBOX))) {
            return false;
        }
        var send = Term.nonNullInput("send", "L" + PREFIX + "Send;");
        var trial = path.copy();
        trial.frames.clear();
        trial.sent = Term.NO_SENDS;
        Then sendsOnly =
                (end, _) ->
                        end.fields.equals(path.fields)
                                        && end.heap.equals(path.heap)
                                        && end.checks.equals(path.checks)
                                ? end.sent
                                : Term.NULL;
        var shape =
                interpreter.program.shape(interpreter.program.named(PREFIX + "Send").orElseThrow());
        return interpreter
                .lambdas
                .apply(trial, closure, List.of(send), sendsOnly)
                .equals(Term.of(Tag.SENDS, Term.of(Tag.SEND, send.components(shape))));
    }

    private static boolean isSends(Term value) {
        return value.is(Tag.SENDS) || value.is(SENT);
    }

    private static Path send(Path path, Term sends) {
        if (path.depth > 0) {
            throw new UnsupportedCodeException("a lambda or an assertion sends");
        }
        path.sent = path.sent.followedBy(sends);
        return path;
    }

    private Term interpretApi(Path path, LibraryCall call, Then then) {
        var target = call.target();
        var receiver = target.hasReceiver() ? call.first() : Term.NULL;
        var values =
                call.arguments().stream()
                        .skip(target.hasReceiver() ? 1 : 0)
                        .map(it -> interpreter.lambdas.stored(path, it))
                        .toList();
        var owner = TermText.simpleName(call.owner());
        var member = target.opcode() == Opcode.NEW ? "new " + owner : owner + "." + target.name();
        return switch (member) {
            case "Step.taken", "new Taken" -> then.with(path, Term.of(Tag.TAKEN));
            case "Step.skipped", "new Skipped" -> then.with(path, Term.of(Tag.SKIPPED));
            case "Step.wasTaken" -> then.with(path, wasTaken(receiver));
            case "Rule.skip", "Outcome.skip", "new Skip" ->
                    then.with(
                            path, Term.of(new Instance(PREFIX + "Skip", List.of(REASON)), values));
            case "Rule.stay", "Outcome.stay", "new Stay" ->
                    then.with(path, Term.of(new Instance(PREFIX + "Stay", List.of())));
            case "Rule.to", "Outcome.to" ->
                    then.with(path, Term.of(MOVE, values.getFirst(), Term.NO_SENDS));
            case "Rule.oneOf", "Outcome.oneOf", "new OneOf" -> oneOf(path, values, then);
            case "new Move" ->
                    sends(
                            path,
                            "sendAll",
                            values.subList(1, 2),
                            (next, sent) ->
                                    then.with(
                                            next,
                                            Term.instance(MOVE, List.of(values.getFirst(), sent))));
            case "new Packet", "new Send" ->
                    then.with(
                            path, Term.instance(interpreter.program.shape(target.owner()), values));
            case "Move.shared" ->
                    then.with(
                            path, Term.nonNullInput("no shared variables", "Ljava.util.Optional;"));
            case "Move.send", "Move.broadcast", "Move.sendAll" ->
                    extendMove(path, receiver, target.name(), values, then);
            case String it
                    when it.matches("Outbox\\.(send|broadcast)") && receiver.is(Tag.OUTBOX) ->
                    sends(
                            path,
                            target.name(),
                            values,
                            (next, more) -> then.with(send(next, more), Term.NULL));
            case "Choice.among" -> among(path, receiver, values.getFirst(), then);
            default -> readComponent(path, call, member, then);
        };
    }

    private static Term wasTaken(Term step) {
        if (!step.is(Tag.TAKEN) && !step.is(Tag.SKIPPED)) {
            throw new UnsupportedCodeException("it examines an unknown step");
        }
        return step.is(Tag.TAKEN) ? Term.TRUE : Term.FALSE;
    }

    private Term extendMove(Path path, Term move, String method, List<Term> values, Then then) {
        Then append =
                (next, more) ->
                        then.with(
                                next,
                                Term.of(
                                        MOVE,
                                        move.component(NEXT),
                                        move.component(SENT).followedBy(more)));
        return interpreter.branches.dereference(
                path, move, next -> sends(next, method, values, append));
    }

    private Term oneOf(Path path, List<Term> values, Then then) {
        if (values.size() == 1) {
            var moves = Term.of(Tag.MOVES, path.heapOf(values), values.getFirst());
            return interpreter.branches.check(
                    path, moves, next -> then.with(next, Term.of(ONE_OF, moves)));
        }
        var either = Term.of(Tag.EITHER, values);
        if (!path.frames.isEmpty()) {
            int start = path.top().checksBeforeExpression;

            Optional.ofNullable(path.top().checksBeforeMoveWasComplete.get(values.getFirst()))
                    .ifPresent(middle ->
                            path.checksOfAlternatives.put(
                                    either, List.of(start, middle, path.checkLog.size())));
        }
        return then.with(path, Term.of(ONE_OF, either));
    }

    private Term sends(Path path, String method, List<Term> values, Then then) {
        if (method.equals("send")) {
            return then.with(path, Term.of(Tag.SENDS, Term.of(Tag.SEND, values)));
        }
        if (method.equals("sendAll") && isSends(values.getFirst())) {
            return then.with(path, values.getFirst());
        }
        var operands = new ArrayList<>(values);
        operands.addFirst(path.heapOf(values.subList(0, 1)));
        var many = Term.of(method.equals("sendAll") ? Tag.SEND_ALL : Tag.BROADCAST, operands);
        return interpreter.branches.check(
                path, many, next -> then.with(next, Term.of(Tag.SENDS, many)));
    }

    private Term among(Path path, Term choice, Term count, Then then) {
        boolean isAssumedUnreachable =
                choice.equals(NO_CHOICE)
                        && lacksChoice
                        && count.is(Tag.MOVE_COUNT)
                        && count.get(0).is(MOVES);
        if (isAssumedUnreachable) {
            interpreter.context.assumptions.add(CodeProof.NO_CHOICE_ASSUMPTION);
        } else if (!choice.equals(CHOICE)) {
            throw new UnsupportedCodeException("it does not choose with its Choice parameter");
        }
        if (path.hasChosen || path.depth > 0) {
            throw new UnsupportedCodeException("it may choose twice");
        }
        path.hasChosen = true;
        if (!count.is(Tag.MOVE_COUNT) && !count.equals(Term.number(2))) {
            throw new UnsupportedCodeException("it chooses among something other than moves");
        }
        var branches = interpreter.branches;
        var index = Term.of(Tag.CHOICE, count);
        return branches.branch(
                path,
                Term.equal(count, Term.FALSE),
                none -> branches.raise(none, index),
                some -> then.with(some, index));
    }

    private Term readComponent(Path path, LibraryCall call, String member, Then then) {
        var target = call.target();
        var descriptor = interpreter.program.shared(target.type().returnType().descriptorString());
        var component = new Component(call.owner(), target.name(), descriptor);
        if (!target.owner().isRecord()
                || !interpreter.program.shape(target.owner()).components().contains(component)) {
            throw new UnsupportedCodeException("the checker does not know this use of " + member);
        }
        return interpreter.branches.dereference(
                path, call.first(), next -> then.with(next, call.first().component(component)));
    }
}
