package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.gossip.Gossip;
import dev.ironwright.junit.gossip.Gossip.Bounds;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.AssertionFailedError;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

@Tag("integration")
class ImplementationCheckTest {

    private static final Bounds SMALL = new Bounds(2, 99, false);

    private enum Behaviour {
        CORRECT,
        RAISES_BY_TWO,
        ALTERNATES,
        HIDES_VALUE,
        ACCEPTS_STALE,
        IGNORES_CRASH,
        HIDES_CRASH,
        NO_INJECT,
        REORDERS,
        UNKNOWN_HOST,
        MISNAMES,
        WRONG_TYPE,
        REJECTS_ACTION,
        IGNORES_ACTION,
        SERVER_THROWS,
        OBSERVES_NOTHING,
        FAILS_ONCE,
        FAILS_TO_CLOSE,
        ASSUMES_TWO_HOSTS
    }

    private static final class BrokenServer {
        static void raise(long value) {
            if (value == 0) {
                throw new IllegalStateException("broken");
            }
        }
    }

    private int started;
    private int closed;

    private final class GossipDriver implements Driver {
        private final Behaviour behaviour;
        private final long[] values;
        private final boolean[] dirty;
        private final List<Packet<?>> sent = new ArrayList<>();

        GossipDriver(Bounds bounds, Behaviour behaviour) {
            this.behaviour = behaviour;
            values = new long[bounds.hosts()];
            dirty = new boolean[bounds.hosts()];
            started++;
        }

        @Override
        public void perform(HostId host, Action<?> action) {
            assertInstanceOf(Gossip.Raise.class, action);
            switch (behaviour) {
                case REJECTS_ACTION ->
                        throw new IllegalArgumentException("unknown action " + action);
                case SERVER_THROWS -> BrokenServer.raise(values[host.index()]);
                case IGNORES_ACTION -> {
                    return;
                }
                default -> {}
            }
            int i = host.index();
            values[i] +=
                    switch (behaviour) {
                        case RAISES_BY_TWO -> 2;
                        case ALTERNATES -> 1 + started % 2;
                        case FAILS_ONCE -> started == 2 ? 3 : 1;
                        default -> 1;
                    };
            dirty[i] = true;
            var next =
                    new HostId(
                            behaviour == Behaviour.UNKNOWN_HOST ? "node" : "host",
                            (i + 1)
                                    % (behaviour == Behaviour.ASSUMES_TWO_HOSTS
                                            ? 2
                                            : values.length));
            sent.add(new Packet<>(host, next, new Gossip.Update(0)));
            sent.add(new Packet<>(host, next, new Gossip.Update((int) values[i])));
        }

        @Override
        public void deliver(Packet<?> packet) {
            int i = packet.destination().index();
            int value = ((Gossip.Update) packet.message()).value();
            values[i] = behaviour == Behaviour.ACCEPTS_STALE ? value : Math.max(values[i], value);
        }

        @Override
        public void inject(Step step) throws Exception {
            if (behaviour == Behaviour.NO_INJECT) {
                Driver.super.inject(step);
            } else if (step instanceof Step.Crash(var host)
                    && behaviour != Behaviour.IGNORES_CRASH) {
                dirty[host.index()] = false;
            }
        }

        @Override
        public Map<String, ?> observe(HostId host) {
            int i = host.index();
            return switch (behaviour) {
                case OBSERVES_NOTHING -> Map.of();
                case WRONG_TYPE -> Map.of("value", "" + values[i]);
                case MISNAMES -> Map.of("valeu", values[i]);
                case HIDES_VALUE -> Map.of("dirty", dirty[i]);
                case HIDES_CRASH -> Map.of("value", values[i]);
                default -> Map.of("value", values[i], "dirty", dirty[i]);
            };
        }

        @Override
        public Optional<List<Packet<?>>> takeSent() {
            var packets = List.copyOf(sent);
            sent.clear();
            return switch (behaviour) {
                case OBSERVES_NOTHING, HIDES_VALUE -> Optional.empty();
                case REORDERS -> Optional.of(packets.reversed());
                default -> Optional.of(packets);
            };
        }

        @Override
        public void close() throws IOException {
            closed++;
            if (behaviour == Behaviour.FAILS_TO_CLOSE) {
                throw new IOException("busy");
            }
        }
    }

    @AfterEach
    void everySystemWasClosed() {
        assertEquals(started, closed);
    }

    @Test
    void followsEitherAllowedOutcomeAndCountsOnlyThatOne() {
        for (var behaviour : List.of(Behaviour.CORRECT, Behaviour.RAISES_BY_TWO)) {
            var coverage = check(new Bounds(1, 99, false), behaviour).run();
            assertTrue(coverage.exhaustive());
            // Raise has two outcomes at each of 0, 1 and 2. Crashes occur at the values 0, 1 and 2.
            assertContains(coverage.report(), "Raise 2/6", "Crash 2/3", "did not choose");
            assertFalse(coverage.report().contains("nondeterministic"));
        }
    }

    @Test
    void keepsAllCandidatesOfAnUnobservedChoice() {
        assertFails(check(Behaviour.HIDES_VALUE)::run, "Raise", "Return more fields");
        assertContains(
                check(Behaviour.HIDES_VALUE).acceptUntested("Raise").run().report(),
                "Raise 0/",
                "Not compared: host0.value, host1.value, sent packets.");
    }

    @Test
    void reportsTheStateLimit() {
        assertFalse(check(Behaviour.CORRECT).maxStates(3).run().exhaustive());
    }

    @Test
    void shrinksADivergenceAndReplaysItUntilItIsFixed() throws IOException {
        var message =
                assertFails(
                        check(Behaviour.ACCEPTS_STALE).maxStates(1).seed(7)::run,
                        "after 3 steps",
                        "value is 0, but the model has 1",
                        "seed 7",
                        "to replay it");
        assertFails(() -> check(Behaviour.ACCEPTS_STALE).replay(traceIn(message)), "after 3 steps");
        check(Behaviour.CORRECT).replay(traceIn(message));
    }

    @Test
    void replayFailsIfTheImplementationReproducesACounterexample() throws IOException {
        var file =
                traceIn(assertFails(ProtocolCheck.of(new Gossip(), new Bounds(1, 1, false))::run));
        assertFails(() -> check(Behaviour.RAISES_BY_TWO).replay(file), "violation of WithinLimit");
        assertFails(() -> check(Behaviour.HIDES_VALUE).replay(file), "may violate WithinLimit");
        check(Behaviour.CORRECT).replay(file);
    }

    @Test
    void walksFindABugThatNeedsLargerBounds() {
        var check = check(Behaviour.ASSUMES_TWO_HOSTS);
        check.run();
        assertFails(check.walks(new Bounds(3, 99, false), 5, 30)::run, "after 1 step:", "hosts=3");
    }

    @Test
    void comparesSendOrderOnlyOnOrderedNetworks() {
        check(Behaviour.REORDERS).run();
        assertFails(check(new Bounds(1, 99, true), Behaviour.REORDERS)::run, "but the model sends");
    }

    @Test
    void ignoredFaultsFailOrAreReported() {
        assertFails(check(Behaviour.NO_INJECT)::run, "after 1 step:", "override Driver.inject");
        assertFails(check(Behaviour.IGNORES_CRASH)::run, "after 3 steps", "dirty is true");
        assertContains(
                check(Behaviour.HIDES_CRASH).run().report(), "No observed effect: the crash");
    }

    @Test
    void errorsInTheDriverFail() {
        assertFails(check(Behaviour.MISNAMES)::run, "host0.valeu", "[value, dirty]");
        assertFails(check(Behaviour.UNKNOWN_HOST)::run, "unknown host node");
        assertFails(check(Behaviour.OBSERVES_NOTHING)::run, "observes nothing");
        assertFails(check(Behaviour.FAILS_TO_CLOSE)::run, "closing the system threw", "busy");
    }

    @Test
    void driverErrorsAreNotReportedAsDivergences() {
        Map.of(
                        Behaviour.MISNAMES,
                        "no such field",
                        Behaviour.WRONG_TYPE,
                        "convert it to int",
                        Behaviour.REJECTS_ACTION,
                        "unknown action",
                        Behaviour.NO_INJECT,
                        "override",
                        Behaviour.UNKNOWN_HOST,
                        "unknown host")
                .forEach((behaviour, problem) ->
                        assertFails(check(behaviour)::run, "Driver error in", problem));
        assertFails(check(Behaviour.SERVER_THROWS)::run, "The implementation diverges", "broken");
        assertFails(
                check(Behaviour.IGNORES_ACTION)::run,
                "The implementation diverges",
                "Check that the driver handles it");
    }

    @Test
    void reportsNondeterminism() {
        assertFails(check(Behaviour.FAILS_ONCE)::run, "value is 3", "nondeterministic");
        assertContains(check(Behaviour.ALTERNATES).run().report(), "nondeterministic");
    }

    private ImplementationCheck<Bounds> check(Behaviour behaviour) {
        return check(SMALL, behaviour);
    }

    private ImplementationCheck<Bounds> check(Bounds bounds, Behaviour behaviour) {
        return ImplementationCheck.of(new Gossip(), bounds, it -> new GossipDriver(it, behaviour));
    }

    private static String assertFails(Executable test, String... parts) {
        var message = assertThrows(AssertionFailedError.class, test).getMessage();
        assertContains(message, parts);
        return message;
    }

    private static void assertContains(String text, String... parts) {
        for (var part : parts) {
            assertTrue(text.contains(part), () -> "Expected " + part + " in:\n" + text);
        }
    }

    private static Path traceIn(String message) {
        var matcher = Pattern.compile("The trace is in (\\S+);").matcher(message);
        assertTrue(matcher.find(), message);
        return Path.of(matcher.group(1));
    }
}
