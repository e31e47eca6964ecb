package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;
import static dev.ironwright.prover.ComposedProofsTest.argumentOf;
import static dev.ironwright.prover.LivenessTrap.refuted;
import static dev.ironwright.prover.LivenessTrap.rejected;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/// Tests lemmas that choose the value of an unknown, and breaks each side condition of that
/// rule.
class ChoiceProofsTest {
    /// A host is lit once its view stays the same. All lemmas are true.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Views implements Protocol<Views.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int hosts, @Default("2") @Range(min = 1) int limit) {
                    List<Integer> levels() { return List.of(0, 1); }
                    boolean isOn() { return true; }
                }
                record Host(int view, boolean lit) {}
                @Opaque(arbitrary = true) static int last() { return 0; }
                public Setup setup(Bounds bounds) {
                    var setup = new Setup().hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host(0, false))).mayStop();
                    return setup.weaklyFair(Early.class, Late.class);
                }
                record Advance(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return self.view < bounds.limit ? to(new Host(self.view + 1, self.lit)) : skip("is last");
                    }
                }
                record Early() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return self.view == 0 ? to(new Host(self.view, true)) : skip("is late"); }
                }
                record Late() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return self.view != 0 ? to(new Host(self.view, true)) : skip("is early"); }
                }
                record Light(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(self.view, true)); }
                }
                @ProofOnly @Proof record Stops(At<Host> host, Bounds bounds) implements Chooses<Integer> {
                    public Integer unknown() { return Views.last(); }
                    public Integer witness() { return host.state().view; }
                    public boolean holds() { return host.state().view == last(); }
                    @Rank int left() { return Math.max(0, bounds.limit - host.state().view); }
                }
                @ProofOnly @Proof record Picks(Bounds bounds) implements Chooses<Integer> {
                    public Integer unknown() { return last(); }
                    public Integer witness() { return bounds.limit; }
                    public boolean holds() { return bounds.limit == last(); }
                }
                @ProofOnly @Proof record LitInView(At<Host> host) implements Recurs {
                    public boolean holds() { return host.state().view != last() || host.state().lit; }
                }
            }
            """;

    private static final String LIT =
            goal("Stops.class, LitInView.class", "Recurs", "host.state().lit");
    static final String ABSURD = goal("Picks.class", "EventuallyAlways", "false");
    static final String FAIRNESS = "setup.weaklyFair(Early.class, Late.class)";
    private static final String ADVANCE = "self.view < bounds.limit ? to(new Host(self.view + 1,";
    static final String PICKED = "return bounds.limit == last();";
    static final String WITNESS = "return bounds.limit;";
    static final String GOAL_DEPENDS = "Goal depends on last()";

    static String goal(String uses, String kind, String holds) {
        return withMembers(
                MODEL,
                """
                @Proof(uses = {%s}) record Goal(At<Host> host, Bounds bounds) implements %s {
                    public boolean holds() { return %s; }
                }
                """
                        .formatted(uses, kind, holds));
    }

    static String picked(String holds) {
        return goal("Picks.class", "EventuallyAlways", holds);
    }

    @Tag("integration")
    @Test
    void theoremFollowsForTheChosenValue() {
        var proofs = TestModels.prove(LIT, SOLVER_ONLY).findings().livenessProofs();

        assertEquals(3, proofs.size());
        assertTrue(proofs.getFirst().caveats().getFirst().startsWith("For some value:"));
        assertTrue(proofs.getLast().steps().getFirst().contains("For some value of `last()`"));
    }

    @Tag("integration")
    @Test
    void theoremMustNotMentionTheUnknown() {
        refuted("directly", GOAL_DEPENDS, picked("bounds.limit == last()")).assertCaught();
    }

    @Tag("long")
    @Test
    void noLassoRefutesAChoice() {
        var request = EXPLAINED.withProperties(List.of("Picks"));
        assertEquals(
                List.of("For some value: it is not proved for every result of `last()`."),
                argumentOf(MODEL, request).caveats());

        var open = TestModels.prove(edited(MODEL, WITNESS, "return 0;"), request);
        assertInstanceOf(ProofOutcome.Undecided.class, open.outcome());
    }

    @Tag("long")
    @Test
    void domainOfAnotherLemmaMayDependOnTheChoice() {
        var source =
                edited(
                        edited(LIT, "List.of(0, 1)", "List.of(last())"),
                        "LitInView.class",
                        "LitInView.class, IsLast.class");
        var lemma =
                """
                @ProofOnly @Proof record IsLast(int level) implements Settles {
                    public boolean from() { return true; }
                    public boolean to() { return level == last(); }
                }
                """;

        assertEquals(3, argumentOf(withMembers(source, lemma), SOLVER_ONLY).lemmas().size());
    }

    /// The columns are a type, its value in a check, and the witness. An unknown that could
    /// not equal the witness would make the false lemma vacuous.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Integer ~ 0 ~ bounds.hosts > 30 ? Integer.MAX_VALUE + bounds.limit : 0
                    HostId ~ HostId.of(Host.class, 0) ~ HostId.of(Host.class, bounds.hosts)
                    String ~ "a" ~ "b"
                    Host ~ new Host(0, false) ~ new Host(-1, true)
                    Network ~ Network.ORDERED ~ Network.ORDERED_LOSSY
                    Optional<Integer> ~ Optional.empty() ~ Optional.of(bounds.limit)
                    """)
    void unknownCanEqualEveryWitness(String type, String value, String witness) {
        var members =
                """
                @Opaque(arbitrary = true) static %1$s any() { return %2$s; }
                @ProofOnly @Proof record Other(Bounds bounds) implements Chooses<%1$s> {
                    public %1$s unknown() { return any(); }
                    public %1$s witness() { return %3$s; }
                    public boolean holds() { return bounds.hosts <= 30; }
                }
                """
                        .formatted(type, value, witness);
        rejected(
                        type,
                        "the witness makes",
                        goal("Other.class", "EventuallyAlways", "bounds.hosts <= 30"))
                .plus(members)
                .assertCaught();
    }

    static Stream<LivenessTrap> unknownTraps() {
        var notArbitrary = "is not arbitrary";
        var absurd = edited(ABSURD, PICKED, "return false;");
        return Stream.of(
                refuted("a known method", notArbitrary, absurd)
                        .with("@Opaque(arbitrary = true)", "")
                        .with(WITNESS, "return 1;"),
                refuted("a method with a contract", notArbitrary, absurd)
                        .with("(arbitrary = true)", "")
                        .plus(
                                "record Zero() implements Contract { public boolean holds() {"
                                        + " return last() == 0; } }"),
                refuted("an expression", notArbitrary, absurd)
                        .with("{ return last(); }", "{ return Math.min(last(), 0); }"),
                refuted("a method with a parameter", notArbitrary, absurd)
                        .with("{ return last(); }", "{ return at(last()); }")
                        .plus("@Opaque(arbitrary = true) static int at(int it) { return it; }"),
                refuted("a witness of another type", "differs in type", absurd)
                        .with(
                                "Picks(Bounds bounds) implements Chooses<Integer>",
                                "Picks(Bounds bounds) implements Chooses<Object>")
                        .with("Integer witness() { " + WITNESS, "Long witness() { return 1L;"),
                refuted("a null witness", "null", absurd).with(WITNESS, "return null;"),
                refuted("a missing key", "may throw", absurd)
                        .with(WITNESS, "return Map.of(0, 0).get(bounds.limit);"),
                refuted("a witness that throws", "may throw", absurd)
                        .with(WITNESS, "throw new IllegalStateException();"),
                refuted("a circular witness", "the witness depends on", absurd)
                        .with(WITNESS, "return unknown() + 1;"),
                refuted("a circular constructor", "a component of Picks depends", absurd)
                        .with(
                                "Picks(Bounds bounds) implements Chooses<Integer> {",
                                "Picks(Bounds bounds, int level) implements Chooses<Integer> {"
                                        + " Picks { level = last() + 1; }")
                        .with("Goal(At<Host> host,", "Goal(int level, At<Host> host,")
                        .with(WITNESS, "return level;"));
    }

    /// In these models, the view rises forever.
    static Stream<LivenessTrap> endlessTraps() {
        var endless =
                edited(
                        edited(
                                goal("Stops.class", "EventuallyAlways", "true"),
                                FAIRNESS,
                                "setup.weaklyFair(Advance.class)"),
                        "self.view < bounds.limit",
                        "true");
        var ahead =
                edited(
                        endless,
                        "{ return host.state().view; }",
                        "{ return host.state().view + 1; }");
        var stopped = "host.state().view == last()";
        var rank = "Math.max(0, bounds.limit - host.state().view)";
        return Stream.of(
                rejected("a rank", "the rank left depends on", ahead)
                        .with(stopped, "host.state().view < last()")
                        .with(rank, "Math.max(0, last() - host.state().view)"),
                rejected("a negative rank", "is not negative", endless)
                        .with(rank, "-host.state().view"),
                rejected("an eventual premise", "Passes depends on", ahead)
                        .with(stopped, "false")
                        .with("@Proof record Stops", "@Proof(uses = Passes.class) record Stops")
                        .plus(
                                """
                                @ProofOnly @Proof @Helpful(Advance.class) record Passes(At<Host> host) implements Settles {
                                    public boolean from() { return true; }
                                    public boolean to() { return host.state().view >= last(); }
                                    @Rank int left() { return Math.max(0, last() - host.state().view); }
                                }
                                """));
    }

    static Stream<LivenessTrap> choiceTraps() {
        var cycling = edited(LIT, ADVANCE, "true ? to(new Host(self.view == 0 ? 1 : 0,");
        var atLimit = "host.state().view == bounds.limit";
        return Stream.of(
                refuted("a rank that rises", "Advance leaves `left()` no higher", cycling),
                refuted("a condition that ends", "Advance keeps `holds()`", cycling)
                        .with("@Rank", ""),
                refuted("a wrong witness", "the witness makes", ABSURD)
                        .with(PICKED, "return false;"),
                refuted(
                                "several tuples",
                                "only one value of its component host",
                                goal(
                                        "Stops.class",
                                        "EventuallyAlways",
                                        "one.state().view == two.state().view"))
                        .with("Goal(At<Host> host,", "Goal(At<Host> one, At<Host> two,"),
                refuted(
                        "two choices",
                        "several choices",
                        goal("Stops.class, Picks.class", "EventuallyAlways", atLimit)),
                refuted(
                                "a choice within a choice",
                                "several choices",
                                goal("Stops.class", "EventuallyAlways", atLimit))
                        .with("@Proof record Stops", "@Proof(uses = Picks.class) record Stops")
                        .with("host.state().view == last()", atLimit),
                rejected("a recurring premise", "a Recurs lemma", LIT)
                        .with("@Proof record Stops", "@Proof(uses = LitInView.class) record Stops"),
                rejected("a helpful step", "has a @Helpful step", LIT)
                        .with("record Stops", "@Helpful(Early.class) record Stops"),
                rejected("a choice that a search would check", "only a proof supports", LIT)
                        .with("@ProofOnly @Proof record Stops", "@Proof record Stops"),
                rejected("an assumed choice", "cannot be @Assumed", LIT)
                        .with("@Proof record Stops", "@Assumed(\"It stops.\") record Stops"),
                rejected(
                                "a timed claim",
                                "only eventually",
                                goal(
                                        "Picks.class, Synchrony.class",
                                        "Timed",
                                        "bounds.limit == last()"))
                        .with(".mayStop()", ".mayStop().clocks(2)")
                        .with("record Goal", "@ProofOnly record Goal")
                        .plus(TimedCyclesTest.SYNCHRONY));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource({"unknownTraps", "endlessTraps", "choiceTraps"})
    void trapIsCaught(LivenessTrap trap) {
        trap.assertCaught();
    }
}
