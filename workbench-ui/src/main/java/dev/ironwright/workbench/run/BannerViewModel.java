package dev.ironwright.workbench.run;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.operations.check.SearchStatistics;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Computes the status banner: search progress, the verdict, or a hint on what to do next.
public final class BannerViewModel {

    private static final Duration LONG_SEARCH = Duration.ofSeconds(3);

    private final ObjectBinding<Banner> banner;

    /// @param modelName the open model's name, or an empty string
    /// @param disabledReason why Check is disabled, or an empty string
    /// @param overridingBanner a banner that overrides the search status
    public BannerViewModel(
            RunViewModel runViewModel,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason,
            ObservableValue<Optional<Banner>> overridingBanner) {
        banner =
                Bindings.createObjectBinding(
                        () ->
                                overridingBanner
                                        .getValue()
                                        .orElseGet(() ->
                                                bannerForRun(
                                                        runViewModel, modelName, disabledReason)),
                        runViewModel.stateProperty(),
                        runViewModel.suspicionsProperty(),
                        runViewModel.resultOutdatedProperty(),
                        modelName,
                        disabledReason,
                        overridingBanner);
    }

    private static Banner bannerForRun(
            RunViewModel runViewModel,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason) {
        var runBanner = describeRun(runViewModel, modelName, disabledReason);
        if (!runViewModel.resultOutdatedProperty().get()
                || runViewModel.stateProperty().get().isRunning()) {
            return runBanner;
        }
        var reason = disabledReason.getValue();
        return runBanner.outdated(reason.isEmpty() ? "Check again to update the result." : reason);
    }

    public ObjectBinding<Banner> banner() {
        return banner;
    }

    private static Banner describeRun(
            RunViewModel runViewModel,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason) {
        return switch (runViewModel.stateProperty().get()) {
            case RunState.Idle _ -> idleBanner(modelName.getValue(), disabledReason.getValue());
            case RunState.Restored(var summary) -> summary.banner();
            case RunState.Running runningState ->
                    runningBanner(
                            runningState,
                            runViewModel.symmetrySaving(),
                            runViewModel.suspicionsProperty().get());
            case RunState.Finished(var configuredModel, _, _) ->
                    withStartingPoint(
                            configuredModel,
                            Banner.of(
                                    configuredModel.name(),
                                    configuredModel.summaryOf(
                                            runViewModel
                                                    .lastReportProperty()
                                                    .get()
                                                    .orElseThrow())));
            case RunState.Crashed(var configuredModel, CheckpointException cause) ->
                    new Banner(
                            Severity.BAD,
                            configuredModel.name() + ": cannot save or resume the checkpoint",
                            String.valueOf(cause.getMessage()),
                            "");
            case RunState.Crashed(var configuredModel, var failure) ->
                    new Banner(
                            Severity.BAD,
                            "The search of " + configuredModel.name() + " crashed",
                            "This is a bug in Ironwright, not in your model. Please"
                                    + " report it.",
                            failure.toString());
        };
    }

    /// Returns the result banner with a sentence added that names the state from which the
    /// search started. Returns the banner unchanged if the search started from the model's
    /// initial states.
    private static Banner withStartingPoint(ConfiguredModel configuredModel, Banner resultBanner) {
        return configuredModel
                .prefixTrace()
                .map(prefixTrace ->
                        new Banner(
                                resultBanner.severity(),
                                // A warning takes the line of the summary.
                                resultBanner.headline()
                                        + (resultBanner.warnings().isEmpty()
                                                ? ""
                                                : String.format(
                                                        Locale.ROOT,
                                                        " Searched from state %,d.",
                                                        prefixTrace.length())),
                                String.format(
                                                Locale.ROOT,
                                                "Searched from state %,d, ignoring manual stops,"
                                                        + " isolations, partitions and drops. %s",
                                                prefixTrace.length(),
                                                resultBanner.detailText())
                                        .strip(),
                                resultBanner.monospacedText(),
                                resultBanner.warnings(),
                                String.format(
                                                Locale.ROOT,
                                                "Searched from state %,d. %s",
                                                prefixTrace.length(),
                                                resultBanner.summary())
                                        .strip()))
                .orElse(resultBanner);
    }

    private static Banner idleBanner(String modelName, String disabledReason) {
        if (modelName.isEmpty()) {
            return new Banner(
                    Severity.NEUTRAL,
                    "Pick a protocol in the library to begin",
                    "Or open a .java file of your own with " + Shortcut.OPEN_FILE.text() + ".",
                    "");
        }
        return disabledReason.isEmpty()
                ? new Banner(
                        Severity.NEUTRAL,
                        modelName + " is ready",
                        "Press F5 to check every reachable state within the bounds.",
                        "")
                : new Banner(
                        Severity.NEUTRAL, modelName + " cannot be checked yet", disabledReason, "");
    }

    private static Banner runningBanner(
            RunState.Running runningState,
            Optional<String> symmetrySaving,
            List<Stall> suspicions) {
        var modelName = runningState.configuredModel().name();
        var headline =
                switch (runningState.phase()) {
                    case ACTIVE ->
                            "Checking "
                                    + modelName
                                    + startPointSuffix(runningState.configuredModel());
                    case PAUSED -> modelName + " is paused";
                    case STOPPING -> "Stopping " + modelName;
                };
        var progressText =
                runningState
                        .latestProgress()
                        .map(BannerViewModel::describeProgress)
                        .orElse("Preparing the initial states.");
        var severity =
                runningState.phase() == RunState.Phase.PAUSED ? Severity.WAITING : Severity.WORKING;
        var hintText =
                symmetrySaving
                        .map(". Setting Symmetry to on would explore %s."::formatted)
                        .orElseGet(() -> randomSearchNote(runningState));
        var instance = runningState.configuredModel().instance();
        var warnings =
                Values.map(
                        suspicions,
                        it ->
                                StallWriter.observation(instance, it)
                                        + " This is not a verdict, so the search continues.");
        return new Banner(
                severity, headline, progressText + hintText, "", String.join("\n", warnings));
    }

    private static String randomSearchNote(RunState.Running search) {
        boolean isLong =
                search.latestProgress()
                        .filter(it -> it.census().elapsed().compareTo(LONG_SEARCH) > 0)
                        .isPresent();
        return isLong && search.configuredModel().checkRequest().allowsRandomSearch()
                ? ". A long search includes a random search for deep bugs and stalls."
                : "";
    }

    private static String describeProgress(Progress.Snapshot snapshot) {
        var statistics = SearchStatistics.summaryLine(snapshot.census());
        return snapshot.phase() == Progress.Phase.SYMMETRY_CONFIRMATION
                ? "Confirming without symmetry: " + statistics
                : statistics;
    }

    private static String startPointSuffix(ConfiguredModel configuredModel) {
        return configuredModel
                .prefixTrace()
                .map(it -> " after " + TextFormat.formatStepCount(it))
                .orElse("");
    }
}
