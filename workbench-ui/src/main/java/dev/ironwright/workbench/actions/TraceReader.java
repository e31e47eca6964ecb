package dev.ironwright.workbench.actions;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.itf.ItfReplay.RejectionReason;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.workbench.files.ModelConsent;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.InjectedFaults;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/// Reads a trace file, and replays it for as long as its model accepts the steps.
record TraceReader(BackendServices.ModelLoader modelOpener) {
    DisplayedTrace read(Path file, ModelConsent consent) throws IOException {
        var storedTrace = ItfFile.read(InputFileKind.TRACE.read(file), file);
        var modelNameOrPath =
                storedTrace
                        .modelName()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        file
                                                + " does not name its model. Open a trace"
                                                + " saved by Ironwright."));
        var loadedModel = consent.load(modelOpener, modelNameOrPath, storedTrace.classPath());
        var instance = storedTrace.instantiate(loadedModel.model());
        var subject =
                new ConfiguredModel(
                        modelNameOrPath,
                        loadedModel,
                        instance,
                        Plan.DEFAULT,
                        new CommandLineBuilder("trace").addArgument(file.toString()).toString());
        return switch (new ItfReplay(instance).replay(storedTrace.trace())) {
            case ItfReplay.ReplayResult.Accepted(var trace) ->
                    display(storedTrace, file, subject, trace);
            case ItfReplay.ReplayResult.Rejected rejected -> displayPrefix(rejected, subject);
            case ItfReplay.ReplayResult.NoMatchingInitialState _ ->
                    throw new IllegalArgumentException(
                            "This trace does not start in an initial state of %s. Open it with the version of the model that produced it."
                                    .formatted(subject.name()));
        };
    }

    private static DisplayedTrace display(
            ItfFile storedTrace, Path file, ConfiguredModel subject, Trace trace) {
        var instance = subject.instance();
        var verdictText = storedTrace.recordedVerdict().orElse("");
        return new DisplayedTrace(
                subject,
                trace,
                TraceOutcome.of(verdictText.split(" ", 2)[0]),
                verdictText.isEmpty() ? String.valueOf(file.getFileName()) : verdictText,
                "",
                storedTrace.claimName(),
                Optional.empty(),
                storedTrace.loopStartIndex().map(OptionalInt::of).orElseGet(OptionalInt::empty),
                storedTrace.manualExecution(instance, trace).map(InjectedFaults::of),
                storedTrace.stallMarks(),
                // The replay has begun in an initial state.
                TitledTrace.Start.REACHABLE);
    }

    private static DisplayedTrace displayPrefix(
            ItfReplay.ReplayResult.Rejected rejected, ConfiguredModel subject) {
        var step = rejected.event().describe();
        var reason =
                switch (rejected.reason()) {
                    case RejectionReason.NotEnabled(var disabled) ->
                            "Not enabled: "
                                    + String.join(
                                            "; ",
                                            DisabledActionSummary.describeAsLines(
                                                    subject.instance(), disabled));
                    case RejectionReason.StepMismatch _, RejectionReason.StateMismatch _ ->
                            step + " does not lead to the saved state.";
                    case RejectionReason.UnknownActionOrHost _ ->
                            step + " is not a step of the model.";
                };
        var prefix = rejected.acceptedPrefix();
        return new DisplayedTrace(
                subject,
                prefix,
                TraceOutcome.INCONCLUSIVE,
                "replay stopped before state " + TraceTree.displayNumber(prefix.length()),
                reason,
                Optional.empty());
    }
}
