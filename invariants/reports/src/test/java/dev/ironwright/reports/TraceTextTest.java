package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// Tests that the text of a trace does not repeat packets.
class TraceTextTest {

    private static final TraceText TEXT = new TraceText(AnsiStyle.NONE);

    record Bounds(@Default("1") int wordCount) {}

    record Speaker(Set<Integer> topics) {}

    record Listener(boolean hasHeard) {}

    record News(String text) implements Message {}

    static final class Broadcast implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Speaker.class, 1, _ -> Outcome.to(new Speaker(Set.of(1, 2))))
                    .hosts(Listener.class, 3, _ -> Outcome.to(new Listener(false)));
        }

        record Speak(Bounds bounds) implements HostAction<Speaker> {
            @Override
            public Outcome<Speaker> step(Speaker self, Local at) {
                var news = new News("word ".repeat(bounds.wordCount).strip());
                return self.topics.isEmpty()
                        ? skip("has spoken")
                        : to(new Speaker(Set.of())).broadcast(at.hosts(Listener.class), news);
            }
        }

        record Hear() implements Receive<Listener, News> {
            @Override
            public Outcome<Listener> step(Listener self, Packet<News> packet, Local at) {
                return to(new Listener(true));
            }
        }

        record FirstHasNotHeard(At<Listener> listener) implements Invariant {
            @Override
            public boolean holds() {
                return listener.id().index() > 0 || !listener.state().hasHeard;
            }
        }
    }

    private static TraceTree counterexample(int wordCount, Network network) {
        var instance =
                Model.of(Broadcast.class)
                        .within(Map.of("wordCount", "" + wordCount), Optional.of(network));
        var report = Checker.check(instance, Plan.DEFAULT.withWorkers(1), new Control(), _ -> {});
        return TraceTree.of(
                assertInstanceOf(Verdict.Violated.class, report.verdict()).trace(), instance);
    }

    @ParameterizedTest
    @EnumSource
    void broadcastIsOneLineOnEveryNetwork(Network network) {
        assertEquals(
                """
                   1  start
                        speaker0     topics={1, 2}
                        listener0…2  hasHeard=false
                   2  speaker0  Speak  sent News[text=word] to listener0…2
                        speaker0.topics: - 1  - 2
                   3  listener0  Hear  received News[text=word] from speaker0
                        listener0.hasHeard: false → true
                """
                        .lines()
                        .toList(),
                TEXT.formatLines(counterexample(1, network)));
    }

    @Test
    void longMessageIsPrintedInFullOnlyWhenItIsSent() {
        var text = String.join("\n", TEXT.formatLines(counterexample(30, Network.ORDERED)));
        assertEquals(30, text.split("word", -1).length - 1, text);
        assertTrue(text.contains("Hear  received News[…] from speaker0 (sent at state 2)"), text);
    }

    @Test
    void longMessageFromAnOmittedStepIsPrintedInFull() {
        var trace = counterexample(30, Network.ORDERED);
        var suffix = new TraceTree(trace.stateBeforeStep(1), trace.steps().subList(1, 2));
        var text = String.join("\n", TEXT.formatSuffix(suffix, 1));
        assertTrue(text.startsWith("   3  listener0  Hear\n"), text);
        assertEquals(30, text.split("word", -1).length - 1, text);
    }

    @Test
    void networkChangeThatTheStepDoesNotNameIsPrinted() {
        var trace = counterexample(1, Network.UNORDERED);
        var step =
                new TraceTree.TraceStep(
                        new TraceEvent.UnrecordedStep(),
                        trace.stateBeforeStep(trace.steps().size()));
        var lines = TEXT.formatLines(new TraceTree(trace.stateBeforeStep(1), List.of(step)));
        assertEquals("        network: - speaker0→listener0 News[text=word]", lines.getLast());
    }

    @Test
    void dropsOfAStallAreFoldedUpToEachMark() {
        var broadcast = counterexample(1, Network.UNORDERED_DUPLICATING).steps().getFirst();
        var packet = ((TraceEvent.ActionStep) broadcast.event()).sentPackets().getFirst();
        var drop =
                new TraceTree.TraceStep(
                        new TraceEvent.PacketDrop(packet, 0), broadcast.stateAfter());
        var trace = new TraceTree(broadcast.stateAfter(), Collections.nCopies(7, drop));
        var lines =
                TEXT.formatLines(
                        trace, OptionalInt.empty(), Optional.of(new StallMarks(3, List.of())));
        assertEquals(
                List.of(
                        "   2  the network drops 3 packets (states 2 to 4): News to listener0",
                        "        no fair run recovered from here",
                        "   5  the network drops 4 packets (states 5 to 8): News to listener0"),
                lines.subList(lines.size() - 3, lines.size()));
    }
}
