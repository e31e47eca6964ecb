package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.ExplanationText;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the notes and the path of explanations, and that none is given when in doubt.
@Tag("integration")
class ExplainerTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public final class Shelf implements Protocol<Shelf.Bounds> {
              record Bounds() {}
              sealed interface Mode {}
              record Idle() implements Mode {}
              record Busy(int job) implements Mode {}
              record Node(List<Integer> items, Mode mode) implements Copyable<Node> {}
              record Total(int busy) {}
              public Setup setup(Bounds bounds) {
                return new Setup().shared(new Total(0))
                    .hosts(Node.class, 3, _ -> Outcome.to(new Node(List.of(1, 7, 2), IDLE)));
              }
              record Start() implements HostAction<Node> {
                public Outcome<Node> step(Node self, Local at) {
                  if (self.mode instanceof Busy(var job) && job > 0) return skip("busy");
                  return to(self.with(Node::mode, at.index() == 0 ? new Busy(1000) : new Busy(2)));
                }
              }
              record Wake() implements PairAction<Node, Node> {
                public Outcome<Node> step(Node self, At<Node> other, Local at) {
                  if (other.id().index() != 2) return stay();
                  return to(self).write(new Node(List.of(), IDLE));
                }
              }
              record Count() implements ReadHosts<Total, Node> {
                public Outcome<Total> step(Total total, Hosts<Node> all) {
                  return all.size() > total.busy ? to(new Total(all.size())) : stay();
                }
              }
              interface OfItems extends Invariant {
                At<Node> node();
                default List<Integer> items() { return node().state().items; }
              }
              record AllSmall(At<Node> node) implements OfItems {
                public boolean holds() { return items().stream().allMatch(x -> Rules.small(x)); }
              }
              record NoneLarge(At<Node> node) implements OfItems {
                public boolean holds() { return items().stream().filter(x -> x > 5).toList().isEmpty(); }
              }
              record Flagged(At<Node> node) implements OfItems {
                public boolean holds() {
                  boolean ok = true, unused;
                  for (int x : items()) if (x > 5) ok = false;
                  return ok;
                }
              }
              record Distinct(At<Node> node) implements OfItems {
                public boolean holds() {
                  var seen = new HashSet<Integer>();
                  for (int i = 0; ; i++) {
                    if (!seen.add(items().get(i) % 2)) { seen.clear(); return false; }
                  }
                }
              }
              record Matched(At<Node> node) implements Invariant {
                public boolean holds() {
                  return switch (node.state().mode) {
                    case Busy(int job) when job < 5 -> true;
                    case Busy busy -> busy != new Busy(1000);
                    case Idle _ -> true;
                  };
                }
              }
              record Parts(At<Node> node) implements Conjunction {
                public List<Part> parts() {
                  var parts = new ArrayList<Part>();
                  parts.add(part("some", !node.state().items.isEmpty()));
                  for (int x : node.state().items) parts.add(part("small " + x, () -> x < 5));
                  return parts;
                }
              }
              record Constant(Change<Node> c) implements StepInvariant {
                public boolean holds() { return c.before().mode.equals(c.after().mode); }
              }
              static final Mode IDLE = new Idle();
              record Started(At<Node> node) implements Invariant {
                public boolean holds() { return node.state().mode != IDLE; }
              }
              record HasEmpty() implements Witnessed<At<Node>> {
                public Optional<At<Node>> witness(Iterable<At<Node>> all) {
                  return Optional.of(all.iterator().next());
                }
                public boolean accepts(At<Node> it) { return it.state().items.isEmpty(); }
              }
              record Slow(At<Node> node) implements Invariant {
                public boolean holds() {
                  int sum = 0;
                  for (int i = 0; i < 1_000_000; i++) sum++;
                  return sum == 0;
                }
              }
            }
            """;

    /// Has Windows line endings, and constructs that probes could easily break.
    private static final SourceFile RULES =
            new SourceFile(
                    "Rules.java",
                    """
                    import java.util.*;
                    import java.util.function.*;
                    final class Rules {
                      static final int LIMIT = 5;
                      static boolean small(int dev) { return dev < LIMIT; }
                      static int unusual(Object o, List<? extends Number> xs, Map<String, Boolean> flags) {
                        final int k = LIMIT > 1 ? 2 : 3;
                        if (!(o instanceof String s)) return-1;
                        byte b = s.isEmpty() ? (byte) k : 0;
                        char c = flags.get(s) ? 'a' : 0;
                        var text = String.valueOf(b > 0 ? c : 66);
                        var copy = new ArrayList<Number>();
                        xs.forEach(x -> copy.add(x));
                        var _ = new Object() { int f = 1; boolean g() { return f > k; } };
                        Function<Integer, IntPredicate> f = b > 0 ? x -> y -> x < y : _ -> null;
                        int late;
                        if (xs.get(0) != null && (late = s.length()) > 0) b += (byte) late;
                        outer: do { for (;;) if (c++ > 3) break outer; else continue outer; } while (true);
                        switch (b) { case k: case 4: int z = b; break; default: ; }
                        switch (text) { case "#" -> copy.add(1); case null, default -> throw new Error(); }
                        switch (o) { case Integer _: case Long _: break; default: }
                        try { assert Objects.equals(Set.of(), new HashSet<>(xs)); } catch (Error _) { }
                        while (true) { if (f.apply(1).test(2)) return switch (c) { default: yield(b); }; }
                      }
                    }
                    """
                            .replace("\n", "\r\n"));

    private static final Loaded LOADED = load(MODEL);
    private static final Instance INSTANCE = LOADED.model().within(Map.of(), Optional.empty());
    private static final Explainer EXPLAINER = new Explainer(LOADED, Assertions::fail);

    private static Loaded load(String text) {
        return Loader.compile(List.of(new SourceFile("Shelf.java", text), RULES));
    }

    private static Trace traceOf(String action) {
        var generator = new SuccessorGenerator(INSTANCE);
        var initial = generator.initialStates().getFirst();
        return new Trace(
                initial,
                generator.successors(initial).stream()
                        .filter(it ->
                                it.step().toString().contains(action)
                                        && !it.after().equals(initial))
                        .limit(1)
                        .toList());
    }

    private static Optional<Explanation> explainStep(Explainer explainer, String action) {
        var trace = traceOf(action);
        return explainer.explainStep(INSTANCE, trace, 1);
    }

    private static Explanation explainClaim(String name) {
        return EXPLAINER.explainClaim(INSTANCE, traceOf("Start"), name).orElseThrow();
    }

    private static void assertNotes(Explanation explanation, String... expected) {
        assertEquals(
                List.of(expected),
                explanation.notes().stream().map(Explanation.Note::text).toList());
    }

    private static List<String> path(Explanation explanation) {
        return explanation.excerpts().getFirst().lines().stream()
                .flatMap(line ->
                        line.taken().stream()
                                .map(it -> line.text().substring(it.start(), it.end())))
                .toList();
    }

    @Test
    void stepShowsOnlyTheConditionsAndBranchesThatRan() {
        var explanation = explainStep(EXPLAINER, "Start").orElseThrow();
        assertNotes(
                explanation,
                "self = (items=[1, 7, 2], mode=Idle)",
                "self.mode instanceof Busy(var job) is false: self.mode = Idle",
                "at.index() == 0 is true: at.index() = 0");
        assertEquals(
                List.of(
                        "if (self.mode instanceof Busy(var job) &&",
                        "return to(self.with(Node::mode, at.index() == 0 ? new Busy(1000) :"),
                path(explanation));
    }

    @Test
    void inputsThatTheTraceOmitsAreRecovered() {
        assertEquals(
                "other.id().index() = 2",
                explainStep(EXPLAINER, "Wake").orElseThrow().notes().getLast().detail());
        assertEquals(
                "all.size() = 3, total.busy = 0",
                explainStep(EXPLAINER, "Count").orElseThrow().notes().getLast().detail());
    }

    @Test
    void streamShowsItsDecidingElementAndTheHelperInAnotherFile() {
        assertEquals(
                """
                Why AllSmall is false (Shelf.java):
                  line 36: x = 7 (call 2 of 2; 1 returned false)
                  line 36: Rules.small(x) is false: x = 7
                  line 36: items().stream().allMatch(…) is false: items() = [1, 7, 2]
                  in small (Rules.java):
                    line 5: dev < LIMIT is false: dev = 7, LIMIT = 5
                """
                        .lines()
                        .toList(),
                new ExplanationText(AnsiStyle.NONE)
                        .formatLines("AllSmall", explainClaim("AllSmall")));
        assertEquals(
                "x = 7 (call 2 of 3; 1 returned true)",
                explainClaim("NoneLarge").notes().getFirst().text());
    }

    @Test
    void loopShowsItsDecidingIterationWithTheValuesOfThatMoment() {
        assertNotes(
                explainClaim("Flagged"),
                "x = 7 (iteration 2 of 3)",
                "x > 5 is true: x = 7",
                "ok is false");
        assertNotes(
                explainClaim("Distinct"),
                "i = 1 (iteration 2 of 2)",
                "seen.add(items().get(i) % 2) is false: seen = {1}, items().get(i) % 2 = 1");
    }

    @Test
    void switchShowsItsGuardsAndComparesRecordsByValue() {
        var explanation = explainClaim("Matched");
        assertNotes(
                explanation,
                "node.state().mode = Busy(job=1000)",
                "job < 5 is false: job = 1000",
                "busy != new Busy(1000) is false: busy = Busy(job=1000), new Busy(1000) ="
                        + " Busy(job=1000)");
        assertEquals(
                List.of(
                        "return switch (node.state().mode) {",
                        "job < 5",
                        "case Busy busy -> busy != new Busy(1000);"),
                path(explanation));
    }

    @Test
    void constantKeepsItsIdentity() {
        assertNotes(
                explainClaim("Started"),
                "node.state().mode != IDLE is false: node.state().mode = Idle, IDLE = Idle");
    }

    @Test
    void existentialClaimShowsWhyItsWitnessIsRejected() {
        assertEquals(
                "it.state().items.isEmpty() is false: it.state().items = [1, 7, 2]",
                explainClaim("HasEmpty").notes().getLast().text());
    }

    @Test
    void conjunctionShowsOnlyItsFalsePart() {
        assertNotes(explainClaim("Parts"), "x = 7 (iteration 2 of 3)", "x < 5 is false: x = 7");
    }

    @Test
    void stepInvariantShowsBothStates() {
        assertEquals(
                "c.before().mode = Idle, c.after().mode = Busy(job=1000)",
                explainClaim("Constant").notes().getFirst().detail());
    }

    @Test
    void sourcesThatBehaveDifferentlyExplainNothing() {
        var sources =
                load(MODEL.replace("? new Busy(1000)", "? new Busy(9)").replace("x > 5", "x > 9"))
                        .sources();
        var stale =
                Explainer.of(
                        new Loaded("shelf", LOADED.model(), sources, Optional.empty(), List.of()));
        assertEquals(Optional.empty(), explainStep(stale, "Start"));
        assertEquals(Optional.empty(), stale.explainClaim(INSTANCE, traceOf("Start"), "Flagged"));
        assertTrue(explainStep(stale, "Count").isPresent());
    }

    @Test
    void transitionThatTheActionDoesNotProduceIsNotExplained() {
        var trace = traceOf("Start");
        var forged = new Trace.Transition(trace.transitions().getFirst().step(), trace.initial());
        assertEquals(
                Optional.empty(),
                EXPLAINER.explainStep(INSTANCE, new Trace(trace.initial(), List.of(forged)), 1));
    }

    @Test
    void claimThatHoldsOrRunsTooLongIsNotExplained() {
        assertEquals(
                Optional.empty(), EXPLAINER.explainClaim(INSTANCE, traceOf("Count"), "Matched"));
        assertEquals(
                Optional.empty(),
                Explainer.of(LOADED).explainClaim(INSTANCE, traceOf("Start"), "Slow"));
    }
}
