package dev.ironwright.protocols.generator.cells;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Compares generated code with its model on initial states and recorded action evaluations.
public final class Comparison {

    /// Mismatches that are kept to be shown.
    private static final int SHOWN = 10;

    /// The number of irrelevant messages added to an inbox, to test that an action ignores
    /// them.
    private static final int NOISE = 4;

    private final ValueTranslator mirror;
    private final Runner runner;
    private final CodecRoundTrip wire;
    private final Instance instance;
    private final List<Difference> shown = new ArrayList<>();
    private final Set<Message> sent = new LinkedHashSet<>();
    private long cells;
    private long starts;
    private long differing;

    public Comparison(Target target, Instance instance) {
        this.mirror = new ValueTranslator(target);
        this.runner = new Runner(target, mirror, instance);
        this.wire = new CodecRoundTrip(target);
        this.instance = instance;
    }

    /// A mismatch between the outcomes of the model and the generated code.
    public record Difference(String where, String expected, String got) {}

    public long cells() {
        return cells;
    }

    public long starts() {
        return starts;
    }

    /// Distinct messages that went through the codec.
    public long messages() {
        return wire.messages();
    }

    public long differing() {
        return differing;
    }

    /// The first few differences.
    public List<Difference> shown() {
        return List.copyOf(shown);
    }

    /// Compares the start of every host.
    public void compareStarts() {
        for (int i = 0; i < instance.hosts().size(); i++) {
            starts++;
            compareStart(i, instance.role(i));
        }
    }

    private <H> void compareStart(int index, Setup.Role<H> role) {
        var host = instance.hosts().get(index);
        var where = "initial state of " + host;
        try {
            var outcome = role.start().apply(instance.local(index));
            var expected = answer(host, outcome, List.of());
            note(where, expected, runner.start(host, role.state()));
        } catch (RuntimeException e) {
            differs(where, "an initial state", "cannot be compared: " + reason(e));
        }
    }

    /// Compares one action evaluation. Ignores actions that exist only for model checking.
    public void compare(Cell cell) {
        var action = cell.action().getClass().getSimpleName();
        if (instance.model().action(action).filter(instance.model()::isOfSearch).isPresent()) {
            return;
        }
        cells++;
        var where = where(cell);
        try {
            var expected =
                    answer(cell.host().orElseThrow(), cell.answer(), runner.values(cell.state()));
            note(where, expected, runner.run(cell, cell.read().map(this::read)));
            if (cell.action() instanceof ReadInbox<?, ?> reading) {
                compareWithNoise(cell, reading, expected);
            }
        } catch (RuntimeException e) {
            differs(where, "an outcome", "cannot be compared: " + reason(e));
        }
    }

    private static String reason(RuntimeException e) {
        return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    }

    private Object read(Object read) {
        return mirror.present(read);
    }

    /// What an action does not read must make no difference to it.
    private <M extends Message> void compareWithNoise(
            Cell cell, ReadInbox<?, M> reading, Answer expected) {
        var type = typeOf(cell).message().orElseThrow();
        @SuppressWarnings("unchecked")
        var inbox = (Inbox<M>) cell.read().orElseThrow();
        var packets = new ArrayList<>(inbox.packets());
        for (var message : sent) {
            @SuppressWarnings("unchecked")
            var other = type.isInstance(message) ? Optional.of((M) message) : Optional.<M>empty();
            other.filter(it -> !reading.reads(it))
                    .filter(_ -> packets.size() < inbox.size() + NOISE)
                    .ifPresent(
                            it -> packets.addFirst(new Packet<>(inbox.host(), inbox.host(), it)));
        }
        if (packets.size() > inbox.size()) {
            var noisy = mirror.present(new Inbox<>(inbox.host(), packets));
            note(
                    where(cell) + " with irrelevant messages added",
                    expected,
                    runner.run(cell, Optional.of(noisy)));
        }
    }

    private ActionType typeOf(Cell cell) {
        return instance.model().action(cell.action().getClass().getSimpleName()).orElseThrow();
    }

    private static String where(Cell cell) {
        return "%s at %s in %s%s"
                .formatted(
                        cell.action(),
                        cell.host().map(HostId::toString).orElse("no host"),
                        cell.state(),
                        cell.read().map(read -> " reading " + read).orElse(""));
    }

    /// What the model answers, in generated values.
    private Answer answer(HostId host, Outcome<?> outcome, List<?> state) {
        return switch (outcome) {
            case Outcome.Skip<?>(var reason) -> new Answer.Skipped(reason);
            case Outcome.Stay<?>() -> new Answer.Moves(List.of(new Answer.Move(state, List.of())));
            case Outcome.Move<?> move -> new Answer.Moves(List.of(move(host, move)));
            case Outcome.OneOf<?>(var moves) ->
                    new Answer.Moves(moves.stream().map(move -> move(host, move)).toList());
        };
    }

    private Answer.Move move(HostId host, Outcome.Move<?> move) {
        var packets = new ArrayList<>();
        for (var send : move.sent()) {
            sent.add(send.message());
            packets.add(mirror.present(new Packet<>(host, send.to(), send.message())));
        }
        return new Answer.Move(runner.values(move.next()), packets);
    }

    private void note(String where, Answer expected, Answer got) {
        if (!same(expected, got)) {
            differs(where, expected.toString(), got.toString());
        }
        if (got instanceof Answer.Moves(var moves)) {
            for (var move : moves) {
                wire.lost(move.sent()).ifPresent(lost -> differs(where, "the same message", lost));
            }
        }
    }

    private void differs(String where, String expected, String got) {
        differing++;
        if (shown.size() < SHOWN) {
            shown.add(new Difference(where, expected, got));
        }
    }

    private boolean same(Answer expected, Answer got) {
        if (expected instanceof Answer.Moves(var wanted)
                && got instanceof Answer.Moves(var found)) {
            return wanted.size() == found.size() && sameMoves(wanted, found);
        }
        // No move at all means that the action is not enabled.
        var none = expected instanceof Answer.Moves(var moves) && moves.isEmpty();
        return none ? got instanceof Answer.Skipped : expected.equals(got);
    }

    /// The same moves; in which order they can be chosen says nothing.
    private boolean sameMoves(List<Answer.Move> wanted, List<Answer.Move> found) {
        var left = new ArrayList<>(found);
        for (var move : wanted) {
            var match = left.stream().filter(each -> sameMove(move, each)).findFirst();
            if (match.isEmpty()) {
                return false;
            }
            left.remove(match.get());
        }
        return true;
    }

    private boolean sameMove(Answer.Move wanted, Answer.Move found) {
        return wanted.state().equals(found.state())
                && (wanted.sent().equals(found.sent())
                        || !instance.setup().network().ordered()
                                && counted(wanted.sent()).equals(counted(found.sent())));
    }

    private static Map<Object, Integer> counted(List<?> packets) {
        var counts = new HashMap<Object, Integer>();
        packets.forEach(packet -> counts.merge(packet, 1, Integer::sum));
        return counts;
    }
}
