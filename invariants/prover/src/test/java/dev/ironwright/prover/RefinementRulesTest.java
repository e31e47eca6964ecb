package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests the rules for refinements of a log: sequences of steps, the instantiation of an unknown,
/// and opaque calls on sets. Each rule gets a true model and false ones.
@Tag("integration")
class RefinementRulesTest {
    private static final String IMPORTS =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.stream.*;
            """;

    private static final String JUMPS =
            IMPORTS
                    + """
                    public class Jumps implements Protocol<Jumps.Bounds> {
                        record Bounds(@Default("3") @Range(min = 1) int stride) {}
                        record Node(int count) {}
                        public Setup setup(Bounds bounds) { return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0))); }
                        record Jump(Bounds bounds) implements HostAction<Node> {
                            public Outcome<Node> step(Node n, Local at) { return to(new Node(n.count + bounds.stride)); }
                        }
                        record Refines(At<Node> n, Bounds bounds) implements Refinement<Counter.State> {
                            public Specified specification() { return new Counter().within(new Counter.Bounds(Set.of(1))); }
                            public Counter.State abstraction() { return new Counter.State(n.state().count); }
                            public int steps() { return bounds.stride; }
                        }
                        @ProofOnly record CountsUp() implements StepSequence<Refines, Counter.State> {
                            public List<Counter.State> states(Refines before, Refines after) {
                                int first = before.abstraction().sum();
                                int last = after.abstraction().sum();
                                return IntStream.rangeClosed(first, last).mapToObj(Counter.State::new).toList();
                            }
                        }
                    }
                    class Counter implements Specification<Counter.Bounds> {
                        record Bounds(Set<Integer> amounts) {}
                        record State(int sum) {}
                        public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
                        record Add(int amount) implements SharedAction<State> {
                            public Outcome<State> step(State s) { return to(new State(s.sum + amount)); }
                        }
                    }
                    """;

    private static final String MARKS =
            IMPORTS
                    + """
                    public class Marks implements Protocol<Marks.Bounds> {
                        record Bounds() {}
                        record Node(int count, Set<Integer> seen) {}
                        public Setup setup(Bounds bounds) { return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(0, Set.of(0)))); }
                        record Tick() implements HostAction<Node> {
                            public Outcome<Node> step(Node n, Local at) { return to(new Node(n.count + 1, Values.plus(n.seen, n.count + 1))); }
                        }
                        interface Terms {
                            @Opaque(arbitrary = true) static int any() { return 1; }
                        }
                        @ProofOnly @Proof record NoneIsSkipped(At<Node> n) implements Invariant {
                            public boolean holds() {
                                return n.state().count >= 0 && (Terms.any() < 0 || Terms.any() > n.state().count || n.state().seen.contains(Terms.any()));
                            }
                        }
                        @Proof(followsFrom = NoneIsSkipped.class) record LastIsSeen(At<Node> n) implements Instantiates<Integer> {
                            public Integer unknown() { return Terms.any(); }
                            public Integer witness() { return n.state().count; }
                            public boolean holds() { return n.state().seen.contains(n.state().count); }
                        }
                    }
                    """;

    private static final String DIGESTS =
            IMPORTS
                    + """
                    public class Digests implements Protocol<Digests.Bounds> {
                        record Bounds() {}
                        record Store(Set<Integer> keys, Set<Integer> others, int digest) {}
                        @Opaque static int digestOf(Set<Integer> keys) { return keys.contains(5000) ? 1 : 0; }
                        public Setup setup(Bounds bounds) { return new Setup().shared(new Store(Set.of(), Set.of(), digestOf(Set.of()))); }
                        record Add() implements SharedAction<Store> {
                            public Outcome<Store> step(Store s) {
                                var keys = Values.plus(s.keys, s.keys.size());
                                return to(new Store(keys, s.others, digestOf(keys)));
                            }
                        }
                        record AddOther() implements SharedAction<Store> {
                            public Outcome<Store> step(Store s) { return to(new Store(s.keys, Values.plus(s.others, 1), s.digest)); }
                        }
                        record DigestFits(Store s) implements Invariant {
                            public boolean holds() { return s.digest == digestOf(s.keys); }
                        }
                    }
                    """;

    private static ProofReport prove(String source) {
        return TestModels.prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false));
    }

    @Test
    void sequenceProvesThatAStepPerformsSeveral() {
        assertProved(prove(JUMPS));
    }

    /// Each model is false, and its sequence breaks one condition of the rule.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    return bounds.stride; ~ return bounds.stride - 1; ~ first, last ~ first, last
                    return bounds.stride; ~ return bounds.stride - 1; ~ first, last ~ first + 1, last
                    return bounds.stride; ~ return bounds.stride - 1; ~ first, last ~ first, last - 1
                    n.count + bounds.stride ~ n.count - 1             ~ first, last ~ first, last
                    Set.of(1)               ~ Set.of(2)               ~ first, last ~ first, last
                    """)
    void sequenceCannotExcuseAStep(String text, String bug, String ends, String otherEnds) {
        var source = edited(edited(JUMPS, text, bug), ends, otherEnds);

        assertEquals("Jump preserves Refines", openObligationOf(source));
    }

    /// A specification whose bounds only a refinement can create.
    public static final class Picks implements Specification<Picks.Bounds> {
        public record Bounds(@Default("1") int limit, Set<Integer> picks) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup();
        }
    }

    @Test
    void specificationWithASetInItsBoundsCannotBeCheckedAlone() {
        var model = Model.of(Picks.class);

        var error =
                assertThrows(
                        MistakeException.class, () -> model.within(Map.of(), Optional.empty()));

        assertEquals("only a refinement can supply the set picks", error.mistake().what());
    }

    @Test
    void lemmaAboutAnUnknownAppliesToTheWitness() {
        assertProved(prove(MARKS));
    }

    /// Each claim is false at 5000. In the second, the witness throws exactly there.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    return n.state().count;
                    return Optional.of(n.state().count).filter(it -> it != 5000).orElseThrow();
                    """)
    void witnessCannotExcuseAViolation(String witness) {
        var source =
                edited(
                        edited(MARKS, "return n.state().count;", witness),
                        "return n.state().seen.contains(n",
                        "return n.state().count != 5000 && n.state().seen.contains(n");

        assertEquals("LastIsSeen follows from its lemmas", openObligationOf(source));
    }

    /// With any of these, fixing the unknown would prove a false claim.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    return n.state().count;      ~ return Terms.any() + 1;                         ~ the witness
                    return n.state().seen.contains(n ~ return Terms.any() == n.state().count && n.state().seen.contains(n ~ the invariant
                    n.seen, n.count + 1          ~ n.seen, n.count + Math.min(1, Terms.any()) ~ Tick
                    """)
    void onlyLemmasMayUseTheUnknown(String text, String replacement, String subject) {
        var source = edited(MARKS, text, replacement);

        var error = assertThrows(MistakeException.class, () -> prove(source));

        assertTrue(
                error.mistake().what().startsWith(subject + " depends on any()"), error::toString);
    }

    @Test
    void callOnAnUnchangedSetKeepsItsResult() {
        assertProved(prove(DIGESTS));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    digestOf(keys))); ~ digestOf(s.keys)));
                    digestOf(keys))); ~ digestOf(Values.plus(s.others, s.keys.size()))));
                    """)
    void callOnAnotherSetHasAnotherResult(String text, String replacement) {
        assertEquals(
                "Add preserves DigestFits", openObligationOf(edited(DIGESTS, text, replacement)));
    }
}
