package dev.ironwright.invariants.internal.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.Evidence;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.internal.ServerParameters;
import dev.ironwright.protocols.loader.Loaded;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks a model, compares its implementation with it, and writes the project if they agree.
///
/// @param spec the model as named on the command line
/// @param explicit the bounds that the user set, including any set to their defaults
/// @param walks the number of random walks with all of the servers' parameters
public record Generation(
        String spec,
        Loaded loaded,
        ModelCheck check,
        Set<String> explicit,
        Optional<Integer> walks,
        Output output) {

    private static final int CONFIGURATION_WALKS = 2;

    /// Edited code is more likely to differ from the model, so it gets more walks.
    private static final int EDITED_CONFIGURATION_WALKS = 20;

    /// Where and how the project is written.
    ///
    /// @param keep whether edited files are compared and kept
    /// @param force whether existing files are replaced
    /// @param command the equivalent command line, for the project's README
    public record Output(Path folder, boolean keep, boolean force, String command) {}

    /// Runs the workflow.
    ///
    /// @param listener receives the progress of the model check, which ignores deadlocks
    /// @param control cancels the workflow before anything is written
    public GenerationResult run(Control control, Progress.Listener listener) {
        var instance = check.instance();
        var project =
                ServerParameters.withDefaults(
                        Generator.generate(loaded),
                        ShippedSettings.serverDefaults(loaded, instance, explicit));
        var editedFiles =
                output.keep
                        ? HandWritten.in(output.folder, project.withRuntime())
                        : HandWritten.NONE;
        var code = editedFiles.in(project);
        var report =
                new ModelCheck(instance, check.plan().withDeadlock(false).withAllCells())
                        .run(control, listener)
                        .report();
        var document = new GenerationDocument(report, editedFiles);
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            return document.failed(error, loaded.sources());
        }
        if (control.stopped()) {
            return document.cancelled();
        }
        var serverSettings = ServerParameters.of(code);
        var steps = new ComparedSteps(report, serverSettings, control);
        steps.addConfigurations(
                spec, editedFiles.isEmpty() ? CONFIGURATION_WALKS : EDITED_CONFIGURATION_WALKS);
        if (walks.isPresent()
                && steps.addServerWalks(walks.get()) instanceof Verdict.Failed(var error, var _)) {
            return document.failed(error, loaded.sources());
        }
        var comparison = Conformance.check(loaded, code, steps.reached());
        if (control.stopped()) {
            return document.cancelled();
        }
        steps.notes().forEach(document::note);
        return switch (comparison) {
            case Conformance.Same(var counts) -> {
                var evidence =
                        new Evidence(
                                output.command,
                                ShippedSettings.checked(instance),
                                report.verdict().label(),
                                report.census().distinct(),
                                counts.cells());
                var fullProject = project.checked(evidence).withRuntime();
                write(fullProject, editedFiles);
                var differences =
                        project.server().isPresent()
                                ? ShippedSettings.differences(instance, serverSettings)
                                : List.<String>of();
                yield document.written(
                        counts, fullProject.files().size(), output.folder, differences);
            }
            case Conformance.Different different -> document.different(different);
            case Conformance.Uncompilable(var errors) -> document.uncompilable(errors);
        };
    }

    private void write(GeneratedProject project, HandWritten editedFiles) {
        if (output.force) {
            project.replaceIn(output.folder);
        } else {
            project.writeTo(output.folder, editedFiles);
        }
    }
}
