package dev.ironwright.prover;

import static dev.ironwright.prover.ChoiceProofsTest.ABSURD;
import static dev.ironwright.prover.ChoiceProofsTest.FAIRNESS;
import static dev.ironwright.prover.ChoiceProofsTest.GOAL_DEPENDS;
import static dev.ironwright.prover.ChoiceProofsTest.PICKED;
import static dev.ironwright.prover.ChoiceProofsTest.WITNESS;
import static dev.ironwright.prover.ChoiceProofsTest.goal;
import static dev.ironwright.prover.ChoiceProofsTest.picked;
import static dev.ironwright.prover.LivenessTrap.refuted;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.edited;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Tests false claims in which a theorem, an assumption or the protocol reads a chosen
/// unknown.
@Tag("long")
class ChosenUnknownTest {
    /// Returns a claim that is true if `Light` is fair and enabled for the chosen value.
    private static String lighting() {
        var source =
                edited(
                        picked("host.state().lit"),
                        "record Goal",
                        "@Helpful(Light.class) record Goal");
        return edited(source, FAIRNESS, "setup.weaklyFair(Light.class)");
    }

    static Stream<LivenessTrap> theoremTraps() {
        var viaHelper = picked("bounds.limit == helper()");
        return Stream.of(
                refuted("a helper", GOAL_DEPENDS, viaHelper)
                        .plus("static int helper() { return last(); }"),
                refuted("an opaque helper", GOAL_DEPENDS, viaHelper)
                        .plus("@Opaque static int helper() { return last(); }"),
                refuted("a constant", GOAL_DEPENDS, picked("bounds.limit == LAST"))
                        .plus("static final int LAST = last();"),
                refuted(
                        "a method reference",
                        GOAL_DEPENDS,
                        picked("Optional.<Integer>empty().orElseGet(Views::last) == bounds.limit")),
                refuted("a default method", GOAL_DEPENDS, picked("bounds.limit == helper()"))
                        .with("implements EventuallyAlways", "implements EventuallyAlways, Helper")
                        .plus("interface Helper { default int helper() { return last(); } }"),
                refuted("the lemma", GOAL_DEPENDS, picked("new Picks(bounds).holds()")),
                refuted(
                                "an accessor in a pattern",
                                "a component of Box depends",
                                picked("new Box(0) instanceof Box(var it) && it == bounds.limit"))
                        .plus(
                                "@ProofOnly record Box(int level) implements Invariant { public int"
                                    + " level() { return last(); } public boolean holds() { return"
                                    + " true; } }"),
                refuted(
                                "an assumption",
                                "Differs depends on",
                                goal("Picks.class, Differs.class", "EventuallyAlways", "false"))
                        .plus(
                                "@Assumed(\"It differs.\") record Differs(Bounds bounds) implements"
                                        + " EventuallyAlways { public boolean holds() { return"
                                        + " bounds.limit != last(); } }"),
                refuted("the fairness of a claim further up", "Some depends on", lighting())
                        .with("record Goal", "record Lights")
                        .plus(
                                """
                                @Assumed("Some hosts run.") record Some(Bounds bounds) implements FairOnly {
                                    public boolean holds() { return true; }
                                    public boolean runs(HostId host) { return bounds.limit == last(); }
                                }
                                @Proof(uses = {Lights.class, Some.class}) record Goal(At<Host> host) implements Eventually {
                                    public boolean holds() { return host.state().lit; }
                                }
                                """));
    }

    /// No call in the sources leads to the unknown, so the rule relies on these constructs
    /// being unsupported.
    static Stream<LivenessTrap> indirectTraps() {
        return Stream.of(
                refuted(
                                "an enum constant",
                                "the field height",
                                picked("bounds.limit == level.height"))
                        .with("Goal(At<Host> host,", "Goal(@In(\"all\") Level level,")
                        .with(
                                "boolean isOn",
                                "List<Level> all() { return List.of(Level.values()); } boolean"
                                        + " isOn")
                        .plus(
                                "enum Level { TOP(last()); final int height; Level(int height) {"
                                        + " this.height = height; } }"),
                refuted("a static initializer", "the static field", picked("bounds.limit == LAST"))
                        .plus("static final int LAST; static { LAST = last(); }"),
                refuted(
                                "a callback",
                                "used as a function",
                                picked(
                                        "Optional.<Integer>empty().orElseGet(new Last()) =="
                                                + " bounds.limit"))
                        .plus(
                                "@ProofOnly record Last() implements Invariant,"
                                    + " java.util.function.Supplier<Integer> { public Integer get()"
                                    + " { return last(); } public boolean holds() { return true; }"
                                    + " }"),
                refuted(
                                "a default method of the library",
                                "Settles.holds",
                                picked("new Differs(bounds).holds()"))
                        .plus(
                                "@ProofOnly record Differs(Bounds bounds) implements Settles {"
                                    + " public boolean from() { return true; } public boolean to()"
                                    + " { return bounds.limit == last(); } }"));
    }

    static Stream<LivenessTrap> protocolTraps() {
        var light = "{ return to(new Host(self.view, true)); }";
        var guarded =
                "{ return bounds.limit == last() ? to(new Host(self.view, true)) :"
                        + " skip(\"differs\"); }";
        var fair = "setup.weaklyFair(Light.class)";
        return Stream.of(
                refuted("an action", "Light depends on", lighting()).with(light, guarded),
                refuted("an action that is a claim too", "Light depends on", lighting())
                        .with(light, guarded + " public boolean holds() { return true; }")
                        .with(
                                "Light(Bounds bounds) implements",
                                "Light(Bounds bounds) implements Invariant,"),
                refuted("the setup", "Views depends on", lighting())
                        .with(fair, "bounds.limit == last() ? " + fair + " : setup"),
                refuted(
                                "conditional fairness",
                                "Views depends on",
                                goal(
                                        "Picks.class, Lights.class",
                                        "EventuallyAlways",
                                        "host.state().lit"))
                        .with(
                                FAIRNESS,
                                "setup.weaklyFairWhen(Light.class, (_, _) -> bounds.limit =="
                                        + " last())")
                        .plus(
                                "@ProofOnly @Proof record Lights(At<Host> host, Bounds bounds)"
                                    + " implements AlwaysEventually { public boolean holds() {"
                                    + " return bounds.limit != last() || host.state().lit; } }"),
                refuted("an assumed constraint", "Dark depends on", lighting())
                        .with(fair, fair + ".assume(\"It is dark.\", Dark.class)")
                        .plus(
                                "record Dark(At<Host> host, Bounds bounds) implements Constraint {"
                                        + " public boolean holds() { return !host.state().lit ||"
                                        + " bounds.limit == last(); } }"),
                refuted("an assumed step constraint", "Dark depends on", lighting())
                        .with(fair, fair + ".assume(\"It is dark.\", Dark.class)")
                        .plus(
                                "record Dark(Light light, Bounds bounds) implements StepConstraint"
                                    + " { public boolean holds() { return bounds.limit == last(); }"
                                    + " }"));
    }

    static Stream<LivenessTrap> boundsTraps() {
        return Stream.of(
                refuted("the constructor of the bounds", "Bounds depends on", ABSURD)
                        .with(
                                "boolean isOn",
                                "Bounds { if (limit == last()) throw new"
                                        + " IllegalArgumentException(); } boolean isOn"),
                refuted("bounds that are a claim too", "Bounds depends on", ABSURD)
                        .with(
                                "@Default(\"2\") @Range(min = 1) int hosts, @Default(\"2\")"
                                        + " @Range(min = 1) int limit) {",
                                ") implements Invariant { public boolean holds() { return true; }")
                        .with("bounds.hosts", "1")
                        .with("bounds.limit", "2")
                        .with("isOn() { return true;", "isOn() { return last() != 2;")
                        .with("record Goal", "@When(\"isOn\") record Goal"),
                refuted("a domain", "a domain of Goal depends", picked("level == bounds.limit"))
                        .with("List.of(0, 1)", "List.of(last())")
                        .with("Goal(At<Host> host,", "Goal(int level,"),
                refuted("the domain of an action", "a domain of Light depends", lighting())
                        .with("List.of(0, 1)", "List.of(last())")
                        .with(
                                "Light(Bounds bounds)",
                                "Light(@In(\"levels\") int height, Bounds bounds)")
                        .with(
                                "{ return to(new Host(self.view, true)); }",
                                "{ return to(new Host(self.view, self.lit || height =="
                                        + " bounds.limit)); }"),
                rejected(
                                "the domain of the choice",
                                "a domain of Goal depends",
                                edited(ABSURD, "record Goal", "record Unused"))
                        .with("List.of(0, 1)", "List.of(last())")
                        .with("Picks.class", "Goal.class")
                        .with("Picks(Bounds", "Goal(int level, Bounds")
                        .with(WITNESS, "return level + 1;")
                        .with(PICKED, "return false;"),
                refuted("a condition of the claim", "Bounds depends on", ABSURD)
                        .with("isOn() { return true;", "isOn() { return limit != last();")
                        .with("record Goal", "@When(\"isOn\") record Goal"));
    }

    @ParameterizedTest
    @MethodSource({"theoremTraps", "indirectTraps", "protocolTraps", "boundsTraps"})
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
