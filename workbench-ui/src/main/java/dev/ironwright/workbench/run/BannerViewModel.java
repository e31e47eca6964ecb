package dev.ironwright.workbench.run;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.invariants.internal.check.SearchStatistics;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.Words;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;

import java.util.Optional;

/// Computes the status banner: search progress, the verdict, or a hint on what to do next.
public final class BannerViewModel {

    private final ObjectBinding<Banner> banner;

    /// @param modelName the open model's name, or an empty string
    /// @param disabledReason why Run is disabled, or an empty string
    /// @param pageBanner a banner that overrides the search status
    public BannerViewModel(
            RunViewModel run,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason,
            ObservableValue<Optional<Banner>> pageBanner) {
        banner =
                Bindings.createObjectBinding(
                        () ->
                                pageBanner
                                        .getValue()
                                        .orElseGet(() -> ofRun(run, modelName, disabledReason)),
                        run.stateProperty(),
                        run.outdatedProperty(),
                        modelName,
                        disabledReason,
                        pageBanner);
    }

    private static Banner ofRun(
            RunViewModel run,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason) {
        var summary = describeRun(run, modelName, disabledReason);
        return run.outdatedProperty().get() ? markOutdated(summary) : summary;
    }

    public ObjectBinding<Banner> banner() {
        return banner;
    }

    private static Banner describeRun(
            RunViewModel run,
            ObservableValue<String> modelName,
            ObservableValue<String> disabledReason) {
        return switch (run.stateProperty().get()) {
            case RunState.Idle _ -> idleBanner(modelName.getValue(), disabledReason.getValue());
            case RunState.Running running -> runningBanner(running);
            case RunState.Finished(var subject, _, _) ->
                    Banner.of(
                            subject.name(),
                            subject.document(run.resultProperty().get().orElseThrow()).summary());
            case RunState.Crashed(var subject, CheckpointException cause) ->
                    new Banner(
                            Severity.BAD,
                            subject.name() + ": cannot save or resume the checkpoint",
                            String.valueOf(cause.getMessage()),
                            "");
            case RunState.Crashed(var subject, var thrown) ->
                    new Banner(
                            Severity.BAD,
                            "The search of " + subject.name() + " crashed",
                            "This is a bug in Ironwright, not in your model. Please"
                                    + " report it.",
                            thrown.toString());
        };
    }

    private static Banner idleBanner(String modelName, String disabledReason) {
        if (modelName.isEmpty()) {
            return new Banner(
                    Severity.NEUTRAL,
                    "Pick a protocol in the library to begin",
                    "Or open a .java file of your own with Ctrl+O.",
                    "");
        }
        return disabledReason.isEmpty()
                ? new Banner(
                        Severity.NEUTRAL,
                        modelName + " is ready",
                        "Press F5 to check every reachable state within the bounds.",
                        "")
                : new Banner(Severity.NEUTRAL, modelName + " cannot run yet", disabledReason, "");
    }

    private static Banner runningBanner(RunState.Running running) {
        var name = running.subject().name();
        var headline =
                switch (running.phase()) {
                    case ACTIVE -> "Exploring " + name + startSuffix(running.subject());
                    case PAUSED -> name + " is paused";
                    case STOPPING -> "Stopping " + name;
                };
        var detail =
                running.latest()
                        .map(snapshot -> SearchStatistics.line(snapshot.census()))
                        .orElse("Preparing the initial states.");
        var severity =
                running.phase() == RunState.Phase.PAUSED ? Severity.WAITING : Severity.WORKING;
        return new Banner(severity, headline, detail, "");
    }

    private static String startSuffix(Subject subject) {
        return subject.prefix().map(it -> " after " + Words.steps(it)).orElse("");
    }

    private static Banner markOutdated(Banner summary) {
        return new Banner(
                Severity.NEUTRAL,
                "Before your last changes: " + summary.headline(),
                "Run again to update the result.",
                summary.evidence());
    }
}
