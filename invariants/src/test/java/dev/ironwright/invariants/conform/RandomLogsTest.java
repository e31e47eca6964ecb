package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.reference.FaultyProtocol;
import dev.ironwright.explorer.reference.State;
import dev.ironwright.explorer.reference.Steps;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Logs random executions of random models, damages one line, and compares the verdicts with an
/// oracle that tries every interleaving and fault in the reference semantics.
class RandomLogsTest {

    @TempDir Path folder;

    /// A log line, in which null means omitted. A restart has no action.
    private record Line(
            String action, Boolean early, Packet<?> received, List<Packet<?>> sent, Integer n) {

        static Line of(Steps.Next next, int host) {
            int n = valueOf(next.state(), host);
            return next.step() instanceof Step.Taken step
                    ? new Line(
                            step.action().getClass().getSimpleName(),
                            step.action() instanceof FaultyProtocol.Stamp stamp
                                    ? stamp.early()
                                    : null,
                            step.received().orElse(null),
                            step.sent(),
                            n)
                    : new Line(null, null, null, null, n);
        }

        boolean describes(Line full) {
            return Objects.equals(action, full.action)
                    && (early == null || early.equals(full.early))
                    && (received == null || received.equals(full.received))
                    && (sent == null || sent.equals(full.sent))
                    && (n == null || n.equals(full.n));
        }

        Line withOmissions(Random random) {
            return new Line(
                    action,
                    random.nextBoolean() ? early : null,
                    random.nextBoolean() ? received : null,
                    random.nextBoolean() ? sent : null,
                    random.nextBoolean() ? n : null);
        }

        /// A negative time is omitted.
        String json(int time) {
            return "{'time':%s,'action':%s,'parameters':%s,'received':%s,'sent':%s,'state':{%s}}\n"
                    .formatted(
                            time < 0 ? null : time,
                            action == null ? null : "'" + action + "'",
                            early == null ? null : "{'early':" + early + "}",
                            received == null ? null : json(received.source(), received),
                            sent == null
                                    ? null
                                    : sent.stream().map(it -> json(it.destination(), it)).toList(),
                            n == null ? "" : "'n':" + n);
        }

        private static String json(HostId peer, Packet<?> packet) {
            return "{'host':'%s','message':{'#':'Note','n':%d}}"
                    .formatted(peer, ((FaultyProtocol.Note) packet.message()).n());
        }
    }

    private static int valueOf(State state, int host) {
        var value = state.hosts().get(host).state();
        return value instanceof FaultyProtocol.Walker walker
                ? walker.n()
                : ((FaultyProtocol.Keeper) value).n();
    }

    private static int loggingHost(Instance instance, Step step) {
        return switch (step) {
            case Step.Taken taken -> instance.indexOf(taken.host());
            case Step.Crash crash -> instance.indexOf(crash.host());
            default -> -1;
        };
    }

    /// @param mayBeNext whether a host's line may precede all remaining lines of the given logs
    private record Oracle(
            Instance instance,
            Steps steps,
            Set<Object> seen,
            Predicate<State> isAllowed,
            BiPredicate<Integer, List<List<Line>>> mayBeNext) {

        Oracle(Instance instance, Steps steps, Predicate<State> isAllowed) {
            this(instance, steps, new HashSet<>(), isAllowed, (_, _) -> true);
        }

        boolean fits(State state, List<List<Line>> logs) {
            if (!isAllowed.test(state)) return false;
            if (logs.stream().allMatch(List::isEmpty)) return true;
            if (!seen.add(List.of(state, logs))) return false;
            for (int host = 0; host < logs.size(); host++) {
                // A restart that loses nothing is a stuttering step.
                if (fitsAfter(
                        new Line(null, null, null, null, valueOf(state, host)), host, state, logs))
                    return true;
            }
            return steps.after(state).stream()
                    .anyMatch(next -> {
                        int host = loggingHost(instance, next.step());
                        return host < 0
                                ? fits(next.state(), logs)
                                : fitsAfter(Line.of(next, host), host, next.state(), logs);
                    });
        }

        private boolean fitsAfter(Line line, int host, State state, List<List<Line>> logs) {
            var log = logs.get(host);
            if (log.isEmpty() || !log.getFirst().describes(line)) return false;
            if (!mayBeNext.test(host, logs)) return false;
            var rest = new ArrayList<>(logs);
            rest.set(host, log.subList(1, log.size()));
            return fits(state, rest);
        }
    }

    @Test
    void verdictsMatchTheOracle() throws IOException {
        compare(30);
    }

    @Tag("long")
    @Test
    void manyVerdictsMatchTheOracle() throws IOException {
        assertEquals(3, compare(400).size());
    }

    private static Instance randomInstance(int i) {
        var model = Model.of(FaultyProtocol.class);
        var networks =
                List.copyOf(EnumSet.range(Network.UNORDERED_DUPLICATING, Network.ORDERED_LOSSY));
        var network = networks.get(i % networks.size());
        var names = Set.of("Walk", "Wake", "Hear", "Stamp", network.consumes() ? "" : "Survey");
        return new Model(
                        model.type(),
                        model.bounds(),
                        model.actions().stream().filter(it -> names.contains(it.name())).toList(),
                        Model.of(LocalClaims.class).claims())
                .within(
                        Map.of("seed", "" + Seeds.of(i), "shared", "false", "ghost", "false"),
                        Optional.of(network))
                .withClocksTo(i % 3 / 2);
    }

    /// Returns the kinds of verdict that occurred with a claim.
    private Set<Class<?>> compare(int count) throws IOException {
        var violationVerdicts = new HashSet<Class<?>>();
        var verdicts = new HashSet<Boolean>();
        var skewVerdicts = new HashSet<Boolean>();
        for (int i = 0; i < count; i++) {
            var random = Seeds.random(i);
            var instance = randomInstance(i);
            var steps = new Steps(instance);
            var logs = logRandomWalk(instance, steps, random, i % 2 == 0);
            if (logs.stream().flatMap(List::stream).filter(it -> it.action != null).count() < 2)
                continue;
            assertTrue(agrees(instance, logs, random), "model " + i + ": " + logs);
            skewVerdicts.add(compareWithMaxSkew(instance, steps, logs, Seeds.random(i)));
            var actions =
                    logs.stream()
                            .map(log ->
                                    log.stream()
                                            .limit(3)
                                            .map(it -> new Line(it.action, null, null, null, null))
                                            .toList())
                            .toList();
            if (actions.stream().flatMap(List::stream).anyMatch(it -> it.action != null)
                    && agrees(instance, actions, random)) {
                violationVerdicts.addAll(compareViolations(instance, steps, actions));
            }
            var written = logs.stream().filter(it -> !it.isEmpty()).toList();
            damage(written.get(random.nextInt(written.size())), random);
            boolean fits =
                    new Oracle(instance, steps, _ -> true).fits(steps.initial().getFirst(), logs);
            assertEquals(fits, agrees(instance, logs, random), "model " + i + ": " + logs);
            verdicts.add(fits);
        }
        assertEquals(Set.of(true, false), verdicts);
        assertEquals(Set.of(true, false), skewVerdicts);
        return violationVerdicts;
    }

    /// Gives the lines random increasing timestamps, and returns whether they fit a random skew.
    private boolean compareWithMaxSkew(
            Instance instance, Steps steps, List<List<Line>> logs, Random random)
            throws IOException {
        var times =
                logs.stream().map(it -> random.ints(it.size(), 1, 30).sorted().toArray()).toList();
        int skew = random.nextInt(3) * 3;
        BiPredicate<Integer, List<List<Line>>> mayBeNext =
                (host, rest) -> {
                    IntUnaryOperator nextTime =
                            i ->
                                    IntStream.range(
                                                    logs.get(i).size() - rest.get(i).size(),
                                                    logs.get(i).size())
                                            .filter(line -> logs.get(i).get(line).action != null)
                                            .map(line -> times.get(i)[line])
                                            .min()
                                            .orElse(Integer.MAX_VALUE);
                    return rest.get(host).getFirst().action == null
                            || IntStream.range(0, rest.size())
                                    .map(nextTime)
                                    .allMatch(time -> nextTime.applyAsInt(host) - time <= skew);
                };
        boolean fits =
                new Oracle(instance, steps, new HashSet<>(), _ -> true, mayBeNext)
                        .fits(steps.initial().getFirst(), logs);
        write(
                instance,
                logs,
                (host, line) ->
                        logs.get(host).get(line).action == null ? -1 : times.get(host)[line]);
        for (int limit : List.of(40, 999, 1_000_000)) {
            try (var stepLogs = new StepLogs(folder, ".log")) {
                var result =
                        stepLogs.replayToEnd(
                                instance.claiming(List.of()),
                                new LogReplayer.Effort(limit, Long.MAX_VALUE, skew));
                if (limit < 1000 && result instanceof ConformanceResult.Inconclusive) continue;
                assertEquals(
                        fits
                                ? ConformanceResult.Conforms.class
                                : ConformanceResult.StepMismatch.class,
                        result.getClass(),
                        logs::toString);
                assertTrue(result.coverage().skewMillis() <= skew);
            }
        }
        return fits;
    }

    /// Its claims read one host each, so the interleaving cannot affect them.
    static final class LocalClaims implements Protocol<FaultyProtocol.Bounds> {
        @Override
        public Setup setup(FaultyProtocol.Bounds bounds) {
            return new FaultyProtocol().setup(bounds);
        }

        record Zero(At<FaultyProtocol.Walker> walker) implements Invariant {
            @Override
            public boolean holds() {
                return walker.id().index() != 0 || walker.state().n() == 0;
            }
        }

        record One(At<FaultyProtocol.Walker> walker) implements Invariant {
            @Override
            public boolean holds() {
                return walker.id().index() != 0 || walker.state().n() == 1;
            }
        }
    }

    /// Claims that the first host keeps its initial value. Returns the kinds of verdict.
    private Set<Class<?>> compareViolations(Instance instance, Steps steps, List<List<Line>> logs)
            throws IOException {
        var start = steps.initial().getFirst();
        int value = valueOf(start, 0);
        boolean isAvoidable =
                new Oracle(instance, steps, it -> valueOf(it, 0) == value).fits(start, logs);
        var verdicts = new HashSet<Class<?>>();
        for (int limit : List.of(40, 999, 1_000_000)) {
            try (var stepLogs = new StepLogs(folder, ".log")) {
                var result =
                        stepLogs.replayToEnd(
                                instance.claiming(List.of(value == 0 ? "Zero" : "One")),
                                new LogReplayer.Effort(limit, Long.MAX_VALUE));
                if (limit < 1000
                        && result instanceof ConformanceResult.Inconclusive it
                        && it.reason().contains("search limit")) continue;
                assertTrue(result.mismatch().isEmpty(), logs::toString);
                assertEquals(
                        !isAvoidable,
                        result instanceof ConformanceResult.ClaimViolated,
                        logs::toString);
                verdicts.add(result.getClass());
            }
        }
        return verdicts;
    }

    private static List<List<Line>> logRandomWalk(
            Instance instance, Steps steps, Random random, boolean isPartial) {
        var logs = instance.hosts().stream().<List<Line>>map(_ -> new ArrayList<>()).toList();
        var state = steps.initial().getFirst();
        for (int i = 0; i < 14; i++) {
            var successors = steps.after(state);
            if (successors.isEmpty()) break;
            var next = successors.get(random.nextInt(successors.size()));
            int host = loggingHost(instance, next.step());
            if (host >= 0) {
                var line = Line.of(next, host);
                logs.get(host).add(isPartial ? line.withOmissions(random) : line);
            }
            state = next.state();
        }
        return logs;
    }

    private static void damage(List<Line> log, Random random) {
        int index = random.nextInt(log.size());
        var line = log.get(index);
        switch (random.nextInt(5)) {
            case 0 -> log.remove(index);
            case 1 -> log.add(index, line);
            case 2 -> Collections.swap(log, index, random.nextInt(log.size()));
            case 3 ->
                    log.set(
                            index,
                            new Line(
                                    line.action,
                                    line.early,
                                    line.received,
                                    line.sent,
                                    line.n == null ? 0 : 1 - line.n));
            default ->
                    log.set(
                            index,
                            new Line(
                                    line.action,
                                    line.early,
                                    line.received == null ? null : flip(line.received),
                                    line.sent == null
                                            ? null
                                            : line.sent.stream()
                                                    .<Packet<?>>map(RandomLogsTest::flip)
                                                    .toList(),
                                    line.n));
        }
    }

    private static Packet<?> flip(Packet<?> packet) {
        return new Packet<>(
                packet.source(),
                packet.destination(),
                new FaultyProtocol.Note(1 - ((FaultyProtocol.Note) packet.message()).n()));
    }

    /// A low limit starts the passes with bounded skew at the first dead end.
    private void checkWithRestarts(Instance instance, ConformanceResult expected)
            throws IOException {
        for (int limit : List.of(40, 999)) {
            try (var logs = new StepLogs(folder, ".log")) {
                var result =
                        logs.replayToEnd(instance, new LogReplayer.Effort(limit, Long.MAX_VALUE));
                if (!(result instanceof ConformanceResult.Inconclusive)) {
                    assertEquals(expected.getClass(), result.getClass());
                }
            }
        }
    }

    private void write(Instance instance, List<List<Line>> logs, IntBinaryOperator timeOfLine)
            throws IOException {
        for (int i = 0; i < logs.size(); i++) {
            var text =
                    new StringBuilder(
                            "{'host':'%s','protocol':'p'}\n".formatted(instance.hosts().get(i)));
            for (int line = 0; line < logs.get(i).size(); line++) {
                text.append(logs.get(i).get(line).json(timeOfLine.applyAsInt(i, line)));
            }
            Files.writeString(folder.resolve(i + ".log"), text.toString().replace('\'', '"'));
        }
    }

    private boolean agrees(Instance instance, List<List<Line>> logs, Random random)
            throws IOException {
        write(instance, logs, (_, _) -> random.nextInt(100));
        try (var stepLogs = new StepLogs(folder, ".log")) {
            var result = stepLogs.replayToEnd(instance.claiming(List.of()));
            checkWithRestarts(instance.claiming(List.of()), result);
            if (result instanceof ConformanceResult.Conforms) return true;
            var prefix =
                    assertInstanceOf(ConformanceResult.StepMismatch.class, result).recentSteps();
            assertEquals(prefix.size() + 1, prefix.trace().length());
            return false;
        }
    }
}
