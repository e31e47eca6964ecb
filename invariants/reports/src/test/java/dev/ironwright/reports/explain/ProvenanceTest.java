package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.flow.ValuePath;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Follows values through fields, elements, packets, libraries, and shared and ghost variables.
class ProvenanceTest {
    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Relay implements Protocol<Relay.Bounds> {
              record Bounds() {}
              record Entry(int term, long size) {}
              record Node(int phase, int term, List<Entry> log, Map<String, Integer> marks, int copy)
                  implements Copyable<Node> {}
              record Note(int term, Entry entry) implements Message {}
              record Board(int last) {}
              record Seen(List<Integer> terms) implements Ghost<Seen> {
                public Seen after(HostStep step) {
                  return step.received().map(it -> new Seen(append(terms, ((Note) it.message()).term)))
                      .orElse(this);
                }
              }
              public Setup setup(Bounds bounds) {
                var node = new Node(0, 1, List.of(), Map.of("a", 1, "b", 1), 1);
                return new Setup().hosts(Node.class, 2, _ -> Outcome.to(node))
                    .shared(new Board(0)).ghost(new Seen(List.of())).mayStop();
              }
              record Write() implements HostAction<Node> {
                public Outcome<Node> step(Node self, Local at) {
                  if (at.index() > 0 || self.phase > 1) return skip("is done");
                  long size = (long) self.phase << 33;
                  return to(self.with(Node::log, append(self.log, new Entry(self.term, size))) // entry
                      .with(Node::term, self.term + 1) // term
                      .with(Node::phase, self.phase + 1));
                }
              }
              record Send() implements HostAction<Node> {
                public Outcome<Node> step(Node self, Local at) {
                  if (self.phase != 2) return skip("waits");
                  int limit = self.term;
                  var entry = self.log.stream().filter(it -> it.term < limit)
                      .min(Comparator.comparing(Entry::term)).orElseThrow();
                  int term;
                  try {
                    term = Integer.parseInt("?");
                  } catch (NumberFormatException e) {
                    term = self.log.get(1).term;
                  }
                  return to(self.with(Node::phase, 3)).send(at.next(), new Note(term, entry)); // send
                }
              }
              record Store() implements Receive<Node, Note> {
                public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                  if (!self.log.isEmpty()) return skip("has an entry");
                  var log = new ArrayList<Entry>();
                  log.add(in.message().entry);
                  var marks = self.term > 0 ? self.marks : Map.of("c", 0);
                  return to(new Node(4, self.term, List.copyOf(log), marks, in.message().entry.term));
                }
              }
              record Publish() implements HostSharedAction<Node, Board> {
                public Outcome<Node> step(Node self, Board board, Local at) {
                  if (self.phase != 4 || board.last > 0) return skip("waits");
                  return to(self).write(new Board(self.marks.get("b")));
                }
              }
              record Differs(Hosts<Node> nodes, Board board) implements Invariant {
                public boolean holds() {
                  return nodes.states().flatMap(it -> it.log.stream()).noneMatch(it -> it.term == board.last);
                }
              }
            }
            """;

    private static final Instance INSTANCE =
            Loader.compile(List.of(new SourceFile("Relay.java", MODEL)))
                    .model()
                    .within(Map.of(), Optional.empty());

    /// The steps are Write, Write, Send, Store and Publish.
    private static final Trace TRACE =
            Checker.check(
                            INSTANCE,
                            Plan.DEFAULT.withWorkers(1),
                            new Control(),
                            Progress.Listener.SILENT)
                    .verdict()
                    .counterexample()
                    .orElseThrow();

    private final Provenance provenance = new Provenance(INSTANCE, TRACE, Assertions::fail);

    private ValueLocation writerOf(String owner, String... parts) {
        return provenance.writerOf(new ValueLocation(5, ValuePath.of(owner, parts)));
    }

    private List<String> describe(List<ValueLocation> values) {
        return values.stream()
                .map(it -> it.path() + "@" + provenance.writerOf(it).stateIndex())
                .toList();
    }

    private ValueLocation onlyOrigin(ValueLocation written) {
        return provenance.writerOf(
                Iterables.getOnlyElement(provenance.sourceOf(written).origins()));
    }

    private String statementOf(ValueLocation written) {
        return MODEL.lines()
                .toList()
                .get(provenance.sourceOf(written).statements().getFirst().number() - 1);
    }

    @Test
    void elementLeadsThroughItsPacketToTheStatementThatCreatedIt() {
        var stored = writerOf("node1", ".log", "[0]", ".term");
        var sent = onlyOrigin(stored);
        var created = onlyOrigin(sent);
        assertEquals(
                List.of(
                        "node1.log[0].term@4",
                        "Note.entry.term@3",
                        "node0.log[0].term@1",
                        "node0.term@0"),
                describe(List.of(stored, sent, created, onlyOrigin(created))));
        assertTrue(statementOf(sent).endsWith("// send"));
        assertTrue(statementOf(created).endsWith("// entry"));
    }

    @Test
    void laterCopiesOfARecordKeepTheStatementOfAField() {
        assertTrue(statementOf(writerOf("node0", ".term")).endsWith("// term"));
    }

    @Test
    void longValuesKeepTheirOrigins() {
        assertEquals(
                List.of("node0.phase@1"),
                describe(provenance.sourceOf(writerOf("node0", ".log", "[1]", ".size")).origins()));
    }

    @Test
    void assignmentOfAnEqualValueCountsButCopyingAFieldDoesNot() {
        assertEquals(4, writerOf("node1", ".copy").stateIndex());
        assertEquals(4, writerOf("node1", ".marks").stateIndex());
        assertEquals(0, writerOf("node1", ".term").stateIndex());
    }

    @Test
    void ghostVariableLeadsToAValueThatWasReadInAnExceptionHandler() {
        var sent = onlyOrigin(writerOf(ValuePath.GHOST, ".terms", "[0]"));
        assertEquals(
                List.of("Note.term@3", "node0.log[1].term@2"),
                describe(List.of(sent, onlyOrigin(sent))));
    }

    @Test
    void mapEntryIsToldFromAnEqualOne() {
        assertEquals(
                "node1.marks[b]",
                onlyOrigin(writerOf(ValuePath.SHARED, ".last")).path().toString());
    }

    @Test
    void conditionsIncludeCapturedValuesAndPackets() {
        assertTrue(
                describe(provenance.conditionsOf(3).all())
                        .containsAll(List.of("node0.phase@2", "node0.term@2")));
        assertEquals(
                List.of("node1.term@0", "node1.log@0", "Note@3"),
                describe(provenance.conditionsOf(4).all()));
    }

    @Test
    void claimIsDecidedByItsWitnessAlone() {
        // Both logs hold the very same entry, so either may be the witness.
        assertEquals(
                List.of("node0.log[0].term@1", "node1.log[0].term@4", "shared.last@5"),
                describe(provenance.conditionsOfClaim("Differs").last()));
    }
}
