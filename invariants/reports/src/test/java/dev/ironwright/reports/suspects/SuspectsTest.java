package dev.ironwright.reports.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.explain.OutcomeLines;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.reports.suspects.Suspects.Basis;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

class SuspectsTest {
    /// A store must apply writes in order, but has no guard against an old one.
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Writes implements Protocol<Writes.Bounds> {
              record Bounds(@Default("false") boolean guards, @Default("false") boolean fails,
                  @Default("0") int crashes, @Default("0") int noise) {
                List<Integer> amounts() { return Values.range(1, noise); }
              }
              record Writer(int version, int noise) {}
              record Store(int version) {}
              record Write(int version) implements Message {}
              record Ack() implements Message {}
              public Setup setup(Bounds bounds) {
                return new Setup().hosts(Writer.class, 1, _ -> Outcome.to(new Writer(0, 0)))
                    .hosts(Store.class, 1, _ -> Outcome.to(new Store(0))).over(Network.UNORDERED)
                    .faults(new Faults().crashes(Store.class, bounds.crashes, _ -> new Store(0)))
                    .mayStop();
              }
              record Send(Bounds bounds) implements HostAction<Writer> {
                public Outcome<Writer> step(Writer self, Local at) {
                  if (self.version == (bounds.fails ? 5 : 3)) return skip("is done");
                  if (self.version == 4) throw new IllegalStateException("too far");
                  return to(new Writer(self.version + 1, self.noise))
                      .send(at.host(Store.class), new Write(self.version + 1));
                }
              }
              record Apply(Bounds bounds) implements Receive<Store, Write> {
                public Outcome<Store> step(Store self, Packet<Write> in, Local at) {
                  if (bounds.guards && in.message().version < self.version) return stay();
                  return to(new Store(in.message().version)) // applies
                      .send(in.source(), new Ack());
                }
              }
              record Idle(@In("amounts") int amount, Bounds bounds) implements HostAction<Writer> {
                public Outcome<Writer> step(Writer self, Local at) {
                  if (self.version < 3) return skip("is busy");
                  return to(new Writer(self.version, self.noise + amount));
                }
              }
              record Advances(Change<Store> store) implements StepInvariant {
                public boolean holds() { return store.after().version >= store.before().version; }
              }
            }
            """;

    private static final Model MODEL =
            Loader.compile(List.of(new SourceFile("Writes.java", SOURCE))).model();

    private static Instance instance(Map<String, String> bounds) {
        return MODEL.within(bounds, Optional.empty());
    }

    private static Trace counterexample(Instance instance) {
        var plan = Plan.DEFAULT.withWorkers(1);
        var report = Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        return assertInstanceOf(Verdict.Violated.class, report.verdict()).trace();
    }

    private static Suspects find(Instance instance, Trace trace) {
        return Suspects.find(instance, trace, "Advances", new Control());
    }

    @Test
    void missingGuardIsTheFirstSuspect() {
        var instance = instance(Map.of());
        var trace = counterexample(instance);
        var suspects = find(instance, trace);
        var first = suspects.ranked().getFirst();
        long line = SOURCE.substring(0, SOURCE.indexOf("// applies")).lines().count();
        assertEquals(Basis.COMPLETE, suspects.basis());
        assertEquals(4, first.stateIndex());
        assertEquals(Optional.of(new SourceLine("Writes.java", (int) line)), first.line());
        assertEquals(
                "No violation remains if Apply is not taken when in.version < self.version",
                first.experiment().sentence());
        assertEquals(OptionalInt.of(4), first.experiment().firstForbidden(trace));
        assertEquals(
                OptionalInt.empty(), first.experiment().firstForbidden(withoutLastStep(trace)));
        assertEquals(suspects.toString(), find(instance, trace).toString());
    }

    private static Trace withoutLastStep(Trace trace) {
        return new Trace(trace.initial(), trace.transitions().subList(0, trace.length() - 2));
    }

    @Test
    void crashThatLosesStateIsASuspect() {
        var instance = instance(Map.of("guards", "true", "crashes", "1"));
        var trace = counterexample(instance);
        var crash =
                find(instance, trace).ranked().stream()
                        .filter(it -> it.stateIndex() == 3)
                        .findFirst()
                        .orElseThrow();
        assertEquals(Optional.empty(), crash.line());
        assertTrue(
                crash.experiment().sentence().contains("if no host crashes when"),
                crash.toString());
        assertEquals(OptionalInt.of(3), crash.experiment().firstForbidden(trace));
    }

    @Test
    void exceptionBeyondTheCounterexampleMakesTheGraphPartial() {
        var instance = instance(Map.of("fails", "true"));
        var suspects = find(instance, counterexample(instance));
        assertEquals(Basis.PARTIAL, suspects.basis());
        assertEquals(4, suspects.ranked().getFirst().stateIndex());
    }

    @Test
    void budgetEndsTheSearchOfAnInfiniteModel() {
        var instance = instance(Map.of("noise", "1"));
        var suspects = find(instance, counterexample(instance));
        assertEquals(Basis.PARTIAL, suspects.basis());
        assertTrue(
                suspects.ranked().stream().anyMatch(it -> it.stateIndex() == 4),
                suspects.toString());
    }

    @Test
    void searchDoesNotFollowAQueueThatGrowsForever() {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Ticket implements Protocol<Ticket.Bounds> {
                  record Bounds() {}
                  record Host(boolean holds) {}
                  record Pass() implements Message {}
                  public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 3, at -> Outcome.to(new Host(at.index() == 0)))
                        .over(Network.UNORDERED);
                  }
                  record HandOn() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                      return self.holds ? to(self).send(at.next(), new Pass()) : skip("has no ticket");
                    }
                  }
                  record Take() implements Receive<Host, Pass> {
                    public Outcome<Host> step(Host self, Packet<Pass> in, Local at) { return to(new Host(true)); }
                  }
                  record OneTicket(At<Host> a, At<Host> b) implements Invariant {
                    public boolean holds() { return a.equals(b) || !(a.state().holds && b.state().holds); }
                  }
                }
                """;
        var instance =
                Loader.compile(List.of(new SourceFile("Ticket.java", source)))
                        .model()
                        .within(Map.of(), Optional.empty());

        var suspects =
                Suspects.find(instance, counterexample(instance), "OneTicket", new Control());

        assertEquals(Basis.PARTIAL, suspects.basis());
        assertTrue(suspects.stateCount() < 1_000, suspects::toString);
    }

    @Test
    void graphIsTooThinIfTheSearchCannotLeaveTheCounterexample() {
        var instance = instance(Map.of());
        var trace = counterexample(instance);
        var budget = new Budget(new Control());
        var reader = new StepReader(instance, new OutcomeLines(MODEL));
        var space = new StateSpace(new Tables(instance), reader, budget);
        budget.spend(Exploration.MAX_WORK);
        var ended = assertThrows(Budget.Ended.class, () -> new Exploration(space, trace, budget));
        assertEquals(Basis.TOO_THIN, ended.basis);
    }

    @Test
    void traceWithoutAViolationHasNoSuspects() {
        var instance = instance(Map.of());
        var trace = counterexample(instance);
        var none = Suspects.none(Basis.UNAVAILABLE);
        assertEquals(none, find(instance, withoutLastStep(trace)));
        assertEquals(
                none,
                find(instance, new Trace(trace.stateAt(1), trace.transitions().subList(1, 4))));
        assertEquals(none, Suspects.find(instance, trace, "Unknown", new Control()));
    }

    @Test
    void cancelledSearchHasNoSuspects() {
        var instance = instance(Map.of());
        var control = new Control();
        control.stop();
        assertEquals(
                Suspects.none(Basis.CANCELLED),
                Suspects.find(instance, counterexample(instance), "Advances", control));
    }
}
