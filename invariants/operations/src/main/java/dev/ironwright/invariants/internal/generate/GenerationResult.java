package dev.ironwright.invariants.internal.generate;

import dev.ironwright.invariants.internal.status.ClaimEvidence;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.internal.ServerTrial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The outcome of code generation, with the report that both front ends display.
///
/// @param counterexample the trace of the model check's violation or error
/// @param writtenProject the project in the output folder, if the status is `WRITTEN`
/// @param verification the status of the claims, unless the check failed or was cancelled
/// @param trial the trial of the servers, if the project has servers and matches the model
/// @param evidence the earlier results, with those of this run
/// @param upgrade what the servers will do with the earlier export's data and clients
public record GenerationResult(
        Status status,
        ReportDocument document,
        Optional<TitledTrace> counterexample,
        Optional<WrittenProject> writtenProject,
        Optional<Verification> verification,
        Optional<ServerTrial> trial,
        ClaimEvidence evidence,
        List<String> upgrade) {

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
            var commands =
                    new ArrayList<>(
                            List.of(
                                    "cd " + CommandLineBuilder.shellQuoted(folder.toString()),
                                    "mvn package"));
            project.file("README.md").stream()
                    .flatMap(readme -> readme.text().lines())
                    .filter(line -> line.startsWith("java -jar "))
                    .limit(1)
                    .forEach(commands::add);
            return new WrittenProject(
                    folder,
                    project.files().stream().map(GeneratedFile::path).toList(),
                    List.copyOf(commands),
                    project.hosts().values().stream()
                            .map(it -> "src/main/java/" + it.replace('.', '/') + ".java")
                            .sorted()
                            .toList());
        }
    }

    /// How code generation ended. Files change only if the status is `WRITTEN`.
    public enum Status {
        WRITTEN,
        DIFFERENT,
        /// The claims do not meet the requirement.
        UNVERIFIED,
        MODEL_FAILED,
        /// A simulated server stopped, or one of its actions threw.
        SERVERS_FAILED,
        CANCELLED
    }
}
