package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests that unusual strings in states, packets, bounds and notes survive a scenario round
/// trip.
class OddTextTest {

    private static final List<String> TEXTS =
            List.of(
                    "",
                    " ",
                    "  two  ",
                    "line\nbreak",
                    "\r\n",
                    "tab\t",
                    "\u001b[31m",
                    "\u0000",
                    "\"",
                    "\\",
                    "\\n",
                    "\\u0041",
                    "it's",
                    "a=b",
                    "a, b",
                    "# remark",
                    "// remark",
                    "check: stuck",
                    "model: paxos",
                    "a<-b",
                    "a -> b",
                    "[1]",
                    "{a: 1}",
                    "(x=1)",
                    "none",
                    "None",
                    "and",
                    "-1",
                    "\u202Eevil\u202C",
                    "שלום",
                    "\u2028",
                    "\u0085",
                    "\uFEFF",
                    "\uD83D\uDE00",
                    "\uD83D",
                    "a\u200Db",
                    "\uDB40\uDC41",
                    "$1",
                    "%s");

    /// A host says every text to itself and hears it.
    static final class Speaker implements Protocol<Speaker.Bounds> {
        record Bounds(@Default("x") String label) {
            List<String> texts() {
                return TEXTS;
            }
        }

        record Host(Optional<String> heard) {}

        record Say(String text) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Host.class, 1, _ -> Outcome.to(new Host(Optional.empty())))
                    .over(Network.UNORDERED);
        }

        record Speak(@In("texts") String text) implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return to(self).send(at.self(), new Say(text));
            }
        }

        record Hear() implements Receive<Host, Say> {
            @Override
            public Outcome<Host> step(Host self, Packet<Say> in, Local at) {
                return to(new Host(Optional.of(in.message().text())));
            }
        }
    }

    private static Instance instance(String label) {
        return Model.of(Speaker.class).within(Map.of("label", label), Optional.empty());
    }

    @Tag("integration")
    @Test
    void unusualStringsInMessagesSurviveRoundTrip() {
        var instance = instance("x");
        var stepper = new SuccessorGenerator(instance);
        var trace = new Trace(stepper.initialStates().getFirst(), List.of());
        for (var text : TEXTS) {
            trace = trace.then(step(stepper, trace, "Speak[text=" + text + "]"));
        }
        for (var text : TEXTS) {
            trace = trace.then(stepThatReceives(stepper, trace, text));
        }
        var written = Scenario.fromTrace("Talk", "", "speaker", instance, trace);
        assertEquals(
                4 + 2 * TEXTS.size(),
                written.toText().split("\\R", -1).length - 1,
                written.toText());
        var replayed =
                new ScenarioReplayer(instance).replay(Scenario.parse("talk", written.toText()));
        assertEquals(Optional.empty(), replayed.earlyStop());
        assertEquals(trace, replayed.trace().orElseThrow());
    }

    private static Trace.Transition step(SuccessorGenerator stepper, Trace trace, String action) {
        return stepper.successors(trace.last()).stream()
                .filter(each -> each.step().toString().contains(action))
                .findFirst()
                .orElseThrow();
    }

    private static Trace.Transition stepThatReceives(
            SuccessorGenerator stepper, Trace trace, String text) {
        return stepper.successors(trace.last()).stream()
                .filter(each ->
                        each.after()
                                .hosts()
                                .getFirst()
                                .state()
                                .equals(new Speaker.Host(Optional.of(text))))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void unusualStringsInBoundsSurviveRoundTrip() {
        for (var text : TEXTS) {
            var label = text.strip();
            var instance = instance(label);
            var trace =
                    new Trace(
                            new SuccessorGenerator(instance).initialStates().getFirst(), List.of());
            var written = Scenario.fromTrace("Talk", "", "speaker", instance, trace);
            var read = Scenario.parse("talk", written.toText());
            assertEquals(label, read.boundSettings().get("label"));
        }
        var olderFormat = Scenario.parse("talk", "Talk\n\nmodel: speaker\nset: label=\"x\"\n");
        assertEquals("\"x\"", olderFormat.boundSettings().get("label"));
    }

    @Test
    void multiParagraphDescriptionAndNotesSurviveRoundTrip() {
        var notes = new ArrayList<ScenarioLine>();
        notes.add(new ScenarioLine.NoteLine(0, "One.\n\nTwo: model: x"));
        var none = Map.<String, String>of();
        var scenario =
                new Scenario(
                        "talk",
                        "Talk",
                        "One.\nmodel: a word",
                        "speaker",
                        none,
                        Optional.empty(),
                        notes);
        var read = Scenario.parse("talk", scenario.toText());
        assertEquals("speaker", read.modelName());
        assertEquals("One.\n model: a word", read.description());
        assertEquals(
                List.of("note: One.\n      \n      Two: model: x"),
                read.lines().stream().map(ScenarioLine::toString).toList());
    }

    @Test
    void patternForTheStringNoneDoesNotMatchAnEmptyOptional() {
        assertFalse(ValuePattern.exactPatternOf("none").matches(Optional.empty()));
        assertTrue(ValuePattern.exactPatternOf(Optional.empty()).matches(Optional.empty()));
        assertTrue(ValuePattern.exactPatternOf("none").matches(Optional.of("none")));
    }
}
