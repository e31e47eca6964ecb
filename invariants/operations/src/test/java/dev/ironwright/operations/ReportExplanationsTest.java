package dev.ironwright.operations;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reports explain a missing server, a mismatch caused by `==`, and an undecided goal.
@Tag("integration")
class ReportExplanationsTest {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            public final class Votes implements Protocol<Votes.Bounds> {
                record Bounds() {}
                record Ballot(int number) { static final Ballot NONE = new Ballot(0); }
                record Ping() implements Message {}
                record Voter(Ballot ballot, String label) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Voter.class, 1, _ -> Outcome.to(new Voter(new Ballot(0), "")));
                }
                record Vote() implements HostAction<Voter> {
                    public Outcome<Voter> step(Voter self, Local at) {
                        if (!self.label.equals("")) return skip("has voted");
                        var label = self.ballot == Ballot.NONE ? "none" : "some";
                        return to(new Voter(self.ballot, label)).send(at.self(), new Ping());
                    }
                }
                record CanAbstain(At<Voter> voter) implements Reachable {
                    public boolean holds() { return voter.state().label.equals("none"); }
                }
            }
            """;
    private static final String SOURCE_WITH_EQUALS =
            SOURCE.replace(" == Ballot.NONE", ".equals(Ballot.NONE)");
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);

    @TempDir Path folder;

    @Test
    void mismatchNamesTheComparisonWithAConstantAndItsRemedyWorks() {
        var mismatchReport = generate(SOURCE);
        assertContains("Votes.java:13: comparison with NONE", mismatchReport);
        assertContains("Use equals", mismatchReport);

        var repairedReport = generate(SOURCE_WITH_EQUALS);
        assertContains("Code matches", repairedReport);
        assertFalse(repairedReport.contains("No server"), repairedReport);
    }

    @Test
    void reportAndReadmeExplainWhyUnserializableStateHasNoServer() throws IOException {
        var report = generate(SOURCE_WITH_EQUALS.replace("String label", "CharSequence label"));

        var notice =
                "No server was generated: cannot serialize Voter.label of type"
                        + " java.lang.CharSequence; use numbers";
        assertContains(notice, report);
        assertContains(notice, Files.readString(folder.resolve("README.md")));
    }

    @Test
    void undecidedGoalIsLabelledAsAGoal() {
        var model = compile(SOURCE);
        var result =
                modelCheck(model, PLAN.withDeadlock(true))
                        .run(new Control(), Progress.Listener.SILENT);

        assertContains(
                "ended early: CanAbstain (goal).",
                render(new CheckDocument(result, model, false).fullReport()));
    }

    private String generate(String source) {
        var model = compile(source);
        var output = new CodeGeneration.OutputOptions(folder, false, false, "ironwright generate");
        var generation =
                new CodeGeneration(
                        "Votes.java",
                        model,
                        modelCheck(model, PLAN),
                        Set.of(),
                        Optional.empty(),
                        output,
                        CodeGeneration.ClaimOptions.of(ClaimEvidence.NONE));
        return render(generation.run(new Control(), Progress.Listener.SILENT).document());
    }

    private static Loaded compile(String source) {
        return Loader.compile(List.of(new SourceFile("Votes.java", source)));
    }

    private static ModelCheck modelCheck(Loaded model, Plan plan) {
        return new ModelCheck(model.model().within(Map.of(), Optional.empty()), plan);
    }

    private static String render(ReportDocument document) {
        return String.join(" ", DocumentTextRenderer.UNCOLOURED.renderLines(document))
                .replaceAll("\\s+", " ");
    }

    private static void assertContains(String phrase, String text) {
        assertTrue(text.contains(phrase), text);
    }
}
