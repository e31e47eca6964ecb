package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The outcome of code generation, with the report that both front ends display.
///
/// @param verdict the verdict of the check or, if that is no failure, the failure that a proof found
/// @param failedProof the outcome of the first requested proof that did not succeed
/// @param counterexample the trace of the model check's violation or error
/// @param writtenProject the project in the output folder, if the status is `WRITTEN`
/// @param verification the status of the claims, unless the check failed or was cancelled
/// @param trial the trial of the servers, if the project has servers and matches the model
/// @param evidence the earlier results, with those of this run
/// @param upgrade what the servers will do with the earlier export's data and clients
/// @param coverage the extent of the comparison, if the code matches the model
/// @param refutation a replayed step on which edited code differs, found after its proof failed
public record GenerationResult(
        Status status,
        ReportDocument document,
        Verdict verdict,
        Optional<ProofOutcome> failedProof,
        Optional<TitledTrace> counterexample,
        Optional<WrittenProject> writtenProject,
        Optional<Verification> verification,
        Optional<ServerTrial> trial,
        ClaimEvidence evidence,
        List<String> upgrade,
        Optional<ComparisonCoverage> coverage,
        Optional<SampledDifference> sampledDifference,
        Optional<Comparison.Difference> refutation) {

    /// Returns the reasons why a claim may be false, or the code may differ from the model.
    public List<Doubt> doubts() {
        return verification.map(Verification::doubts).orElse(List.of());
    }

    /// Returns true if this run found a failure, or if the earlier results have one.
    public boolean hasKnownFailure() {
        return isFailure(verdict) || !evidence.failures().isEmpty();
    }

    static boolean isFailure(Verdict verdict) {
        return !(verdict instanceof Verdict.Holds || verdict instanceof Verdict.HoldsWithin);
    }

    /// Returns the whole result in one sentence, which is the reason if nothing was written.
    public String summary() {
        var sentence =
                status == Status.WRITTEN
                        ? verification.orElseThrow().summary()
                        : document.conclusion().getLast();
        return sentence.toString();
    }

    /// A difference between the code and the model that only a sample showed.
    ///
    /// @param trace leads to the state with the difference, unless an initial state differs
    public record SampledDifference(
            Instance instance, Optional<Trace> trace, String step, String model, String code) {
        /// Returns the bounds in the syntax of `--set`.
        public Map<String, String> bounds() {
            return BoundsType.settingsOf(instance.bounds());
        }

        void addTo(DocumentBuilder out) {
            var settings =
                    bounds().isEmpty()
                            ? ""
                            : ", with " + ComparisonCoverage.formatSettings(bounds());
            out.addText(
                    Severity.BAD,
                    1,
                    "The code differs in a state that the check did not reach" + settings + ".");
            trace.ifPresent(it -> {
                var titled = new TitledTrace(it, "reached", "differs from its code", step);
                out.add(
                        new DocumentBlock.FullTrace(
                                "A random walk to that state (%s)"
                                        .formatted(TextFormat.formatCount(it.length(), "state")),
                                instance,
                                titled));
                out.addGap();
            });
        }
    }

    /// A project on disk.
    ///
    /// @param filePaths the generated files, relative to the folder
    /// @param nextCommands the shell commands that build the project and start a server
    /// @param hostPaths the files with the classes of the roles
    public record WrittenProject(
            Path folder,
            List<String> filePaths,
            List<String> nextCommands,
            List<String> hostPaths) {

        static WrittenProject of(GeneratedProject project, Path folder) {
            var shell = Shell.current();
            var commands =
                    new ArrayList<>(
                            List.of(
                                    shell.changeDirectory(folder),
                                    shell.localScript("mvnw") + " package"));
            project.export().server().flatMap(Export.Server::startCommand).ifPresent(commands::add);
            return new WrittenProject(
                    folder,
                    project.files().stream().map(GeneratedFile::path).toList(),
                    List.copyOf(commands),
                    project.hosts().values().stream().map(Export::sourcePathOf).sorted().toList());
        }
    }

    /// How code generation ended. Files change only if the status is `WRITTEN`.
    public enum Status {
        WRITTEN,
        DIFFERENT,
        /// The claims or the code do not meet a requirement.
        UNVERIFIED,
        MODEL_FAILED,
        /// A simulated server stopped, or one of its actions threw.
        SERVERS_FAILED,
        CANCELLED
    }
}
