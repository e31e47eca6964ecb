package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A checkpoint survives added bounds, actions and claims, unless they change its results.
@Tag("integration")
class ResumeAfterAdditionTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Pair implements Protocol<Pair.Bounds> {
                record Bounds(@Default("4") int max BOUNDS) {}
                record Host(int n) {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Host.class, 2, at -> Outcome.to(new Host(0)))
                            .symmetric(Host.class);
                }
                record Up(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return self.n == bounds.max ? skip("done") : to(new Host(self.n + 1));
                    }
                }
                record Natural(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().n >= 0; }
                }
                MEMBERS
            }
            """;

    private static final String FALL =
            """
            record Fall() implements HostAction<Host> {
                public Outcome<Host> step(Host self, Local at) {
                    return self.n == %d ? to(new Host(-1)) : skip("stable");
                }
            }
            """;

    private static final String PUSH =
            """
            record Push() implements PairAction<Host, Host> {
                public Outcome<Host> step(Host self, At<Host> other, Local at) {
                    return at.self().index() == 0 && self.n == 0 && other.state().n == %d
                            ? to(new Host(-1)) : skip("stable");
                }
            }
            """;

    private static final String AVOIDS =
            """
            record Avoids(At<Host> host) implements Invariant {
                public boolean holds() { return host.state().n != %d; }
            }
            """;

    private static final Instance ORIGINAL = compile("", "");
    private static final Plan PLAN =
            Plan.DEFAULT.withSymmetry(Plan.Symmetry.OFF).withDeadlock(false).withWorkers(1);

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({"OFF, false", "ON, false", "OFF, true"})
    void additionsThatAffectOnlyLaterStatesAreChecked(Plan.Symmetry symmetry, boolean cluster) {
        var plan = PLAN.withSymmetry(symmetry);
        var extended =
                compile(", @Default(\"0\") int quota", FALL.formatted(3) + AVOIDS.formatted(9));
        var _ =
                ResumeAgreementTest.check(
                        ORIGINAL, plan.withMaxDepth(3), folder, Origin.ANEW, cluster);
        var resumed = ResumeAgreementTest.check(extended, plan, folder, Origin.SAVED, cluster);
        assertInstanceOf(Verdict.Violated.class, resumed.verdict());
        assertEquals(Findings.of(Agreement.check(extended, plan)), Findings.of(resumed));
    }

    @Test
    void additionsThatAffectSavedStatesAreRejected() {
        save(ORIGINAL);
        for (var addition : List.of(FALL.formatted(1), PUSH.formatted(1), AVOIDS.formatted(2))) {
            var extended = compile("", addition);
            assertTrue(
                    assertThrows(CheckpointException.class, () -> resume(extended)).isOfChange());
        }
        assertEquals(25, resume(ORIGINAL).census().distinct());
    }

    @Test
    void savedSleepSetDoesNotHideAnAddedPairAction() {
        save(ORIGINAL);
        assertInstanceOf(Verdict.Violated.class, resume(compile("", PUSH.formatted(2))).verdict());
    }

    @Test
    void savedViolationAndCoverageKeepTheirNames() {
        save(compile("", FALL.formatted(1)));
        var disabledAction = FALL.formatted(9).replace("Fall", "Drop");
        var extended = compile("", FALL.formatted(1) + disabledAction + AVOIDS.formatted(9));
        var expected = Agreement.check(extended, PLAN);
        for (var resumed : List.of(resume(extended), resume(extended))) {
            assertEquals(Findings.of(expected), Findings.of(resumed));
            assertEquals(expected.coverage().actions(), resumed.coverage().actions());
        }
    }

    /// Expands the states in which the counters sum to at most 1.
    private void save(Instance instance) {
        var _ =
                ResumeAgreementTest.check(
                        instance, PLAN.withMaxDepth(3), folder, Origin.ANEW, false);
    }

    private Report resume(Instance instance) {
        return ResumeAgreementTest.check(instance, PLAN, folder, Origin.SAVED, false);
    }

    private static Instance compile(String bounds, String members) {
        var source = MODEL.replace("BOUNDS", bounds).replace("MEMBERS", members);
        return Loader.compile(List.of(new SourceFile("Pair.java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }
}
