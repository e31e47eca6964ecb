package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class ConditionCheckerTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Typed implements Protocol<Typed.Bounds> {
                record Bounds() {}
                enum Phase { IDLE, BUSY, DONE }
                sealed interface Role {}
                record Follower() implements Role {}
                record Leader(int next) implements Role {}
                interface Shape {}
                record Circle(int radius) implements Shape {}
                record Square(int side) implements Shape {}
                record Pair<A, B>(A first, B second) {}
                record Ballot(int round) {
                    @Override public String toString() { return "b" + round; }
                }
                record Ping(Phase phase) implements Message {}
                record Total(long sum) {}
                record Highest(int number) implements Ghost<Highest> {
                    public Highest after(HostStep step) { return this; }
                }
                record Count(int steps) implements Ghost<Count> {
                    public Count after(HostStep step) { return this; }
                }
                record Node(int term, double load, boolean voted, Phase phase, Role role,
                        Shape shape, List<Integer> log, Optional<Leader> known,
                        Optional<Phase> chosen, Optional<HostId> votedFor, HostId master,
                        Set<HostId> votes, Map<HostId, Pair<Phase, Integer>> seen, Ballot ballot,
                        String name) {
                    boolean isIdle() { return phase == Phase.IDLE; }
                }

                public Setup setup(Bounds bounds) {
                    return new Setup().shared(new Total(1)).ghost(new Highest(0)).ghost(new Count(0))
                            .hosts(Node.class, 2, at -> Outcome.to(new Node(1, 1.5, false,
                                    Phase.BUSY, new Follower(), new Circle(1), List.of(),
                                    Optional.empty(), Optional.empty(), Optional.of(at.self()), null,
                                    Set.of(at.self()), Map.of(), new Ballot(0), "n")));
                }

                record Wait(Phase phase) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return phase == Phase.IDLE ? to(self) : skip("is idle");
                    }
                }
            }
            """;

    private static final Instance INSTANCE =
            Loader.compile(List.of(new SourceFile("Typed.java", MODEL)))
                    .model()
                    .within(Map.of(), Optional.empty());
    private static final GlobalState STATE = replay("").trace().orElseThrow().last();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node0.term == 7",
                "node0.term < node0.log.size",
                "node0.term > 1.5",
                "node0.load == 2.0",
                "node0.phase >= DONE",
                "node0.chosen < DONE",
                "node0.role == Leader",
                "node0.role.next == 1",
                "node0.role == (next=1)",
                "node0.shape == Square[side=2]",
                "node0.log[3] == 1",
                "node0.log.last == 1",
                "node0.log == [1, 2]",
                "node0.known.next == 1",
                "node0.chosen == DONE",
                "node0.votedFor == none",
                "node0.votedFor.index == 1",
                "node0.master == node1",
                "node0.votes has node1.votedFor",
                "node0.seen[node1].first == DONE",
                "node0.seen == {node1: (second=1)}",
                "node0.seen.keys == {node0}",
                "node0.seen has node0",
                "node0.ballot == b7",
                "node0.name == \"any text\"",
                "node0.isIdle == true",
                "node0 == (term=2)",
                "ghost.highest.number == 1",
                "shared.sum > node0.term",
                "network has node0 -> node1 Ping[phase=DONE]"
            })
    void conditionThatAnotherStateMaySatisfyIsAccepted(String text) {
        assertEquals(Optional.empty(), problemOf(text));
        assertTrue(parse(text).failureMessage(STATE).isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node0.phase > IDLE and node0.phase <= BUSY and node0.phase >= node1.phase",
                "node0.load > 1 and node0.load < 1.75",
                "node0.term == shared.sum",
                "node0.votes has node0.votedFor and node0.votes has no node1.votedFor",
                "node0.master == null and node0.master != node1 and node0 == (master=null)"
            })
    void acceptedComparisonIsEvaluated(String text) {
        assertEquals(Optional.empty(), problemOf(text));
        assertEquals(Optional.empty(), parse(text).failureMessage(STATE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node2.term == 7                     | there is no node2 in the state
                    environment.left == 1               | there is no environment
                    node0.trem == 7                     | there is no trem in node0; use one of [term
                    node0.term. == 7                    | expected a field or an index
                    node0.term.size == 7                | compare it as a whole
                    node0.term > node0.trem             | there is no trem
                    node0.term > node7.term             | there is no node7
                    node0.name == node1.nmae            | there is no nmae
                    node0.term == 1.0                   | cannot have the value 1.0; use an integer
                    node0.term == 01                    | cannot have the value 01
                    node0.term == none                  | cannot have the value none
                    node0.term == node1.phase           | have different types
                    node0.term >= DONE                  | cannot have the value DONE
                    node0.term >= "1"                   | cannot be ordered
                    node0.term has 1                    | is not a list, set or map
                    node0.load == 2                     | a number such as 1.0
                    node0.voted == ture                 | use true or false
                    node0.voted != ture                 | use true or false
                    node0.voted > false                 | has no order
                    node0.phase == Phase.DONE           | use IDLE, BUSY or DONE
                    node0.phase >= 1                    | cannot have the value 1
                    node0.chosen == Done                | use IDLE, BUSY, DONE or none
                    node0.chosen == null                | cannot have the value null
                    node0.chosen > none                 | cannot have the value none
                    node0.votedFor == node_1            | use node0, node1 or none
                    node0.role == LEADER                | use Follower or Leader[…]
                    node0.role == Leader[nxt=1]         | there is no nxt in Leader
                    node0.role.nxt == 1                 | use one of [next]
                    node0.role > Follower               | has no order
                    node0.shape == Sqare                | use Circle[…] or Square[…]
                    node0.known.nxt == 1                | there is no nxt
                    node0.known == (next=true)          | node0.known.next cannot have the value true
                    node0.log.length == 1               | use one of [size, last]
                    node0.log[first] == 1               | only a list has indices
                    node0.log[0].term == 1              | there is no term in node0.log[0]
                    node0.log == {1}                    | use a list
                    node0.log == [one]                  | an element of node0.log cannot have the value one
                    node0.log > 1                       | has no order
                    node0.votes == []                   | use a set
                    node0.votes.last == node0           | there is no last
                    node0.votes has no node7            | cannot have the value node7
                    node0.seen[node7].second == 1       | its keys are printed as node0 or node1
                    node0.seen[node1].first == 1        | cannot have the value 1
                    node0.seen == {node1: (second=no)}  | cannot have the value no
                    node0.seen.keys has 1               | cannot have the value 1
                    ghost.higest.number == 1            | use one of [highest, count]
                    ghost.highest.numbr == 1            | there is no numbr
                    shared.total == 1                   | use one of [sum]
                    network has Pong                    | there is no message Pong
                    network has Leader                  | there is no message Leader
                    network has no Ping[phase=Done]     | Ping.phase cannot have the value Done
                    network has Ping[phas=DONE]         | there is no phas
                    network has -> node7                | there is no host node7
                    node0.term == 1 and node1.trem == 1 | there is no trem
                    """)
    void conditionThatDoesNotFitTheTypesIsRejected(String text, String expected) {
        var problem = problemOf(text).orElse("accepted");
        assertTrue(problem.contains(expected), problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check: node0.phase != %s",
                "check: network has no Ping[phase=%s]",
                "check: not enabled node0: Wait(phase=%s)",
                "check: not enabled node0: Wait => node0.phase == %s",
                "check: enabled node0: Wait => node0.phase != %s",
                "start: node0.phase != %s",
                "node0: Wait => node0.phase != %s"
            })
    void misspellingDoesNotSatisfyANegationInAScenario(String line) {
        assertTrue(replay(line.replace("%s", "DONE")).passed());
        var misspelled = replay(line.replace("%s", "DOEN"));
        assertFalse(misspelled.passed());
        var message = misspelled.failureMessages().getFirst();
        assertTrue(message.contains("cannot have the value DOEN"), message);
    }

    private static ReplayResult replay(String line) {
        return new ScenarioReplayer(INSTANCE)
                .replay(Scenario.parse("typed.scenario", "Types\nmodel: Typed.java\n" + line));
    }

    private static Optional<String> problemOf(String text) {
        return new ConditionChecker(INSTANCE).findProblem(parse(text), STATE);
    }

    private static Assertion.StateAssertion parse(String text) {
        var line =
                assertInstanceOf(
                        ScenarioLine.CheckLine.class, ScenarioLine.parse("check: " + text));
        return assertInstanceOf(Assertion.StateAssertion.class, line.assertion());
    }
}
