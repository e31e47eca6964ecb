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

    private final ObjectBinding<Banner> words;

    /// @param opened the name of what is open; empty when nothing is
    /// @param hindrance why Run can do nothing now
    /// @param instead what is to be said in place of how the run stands
    public BannerViewModel(
            RunViewModel run,
            ObservableValue<String> opened,
            ObservableValue<String> hindrance,
            ObservableValue<Optional<Banner>> instead) {
        words =
                Bindings.createObjectBinding(
                        () -> instead.getValue().orElseGet(() -> ofRun(run, opened, hindrance)),
                        run.stateProperty(),
                        run.outdatedProperty(),
                        opened,
                        hindrance,
                        instead);
    }

    private static Banner ofRun(
            RunViewModel run, ObservableValue<String> opened, ObservableValue<String> hindrance) {
        var summary = say(run, opened, hindrance);
        return run.outdatedProperty().get() ? outdated(summary) : summary;
    }

    public ObjectBinding<Banner> words() {
        return words;
    }

    private static Banner say(
            RunViewModel run, ObservableValue<String> opened, ObservableValue<String> hindrance) {
        return switch (run.stateProperty().get()) {
            case RunState.Idle _ -> idle(opened.getValue(), hindrance.getValue());
            case RunState.Running running -> running(running);
            case RunState.Finished(var subject, _, _) ->
                    Banner.of(
                            subject.name(),
                            subject.document(run.foundProperty().get().orElseThrow()).summary());
            case RunState.Crashed(var subject, CheckpointException why) ->
                    new Banner(
                            Severity.BAD,
                            subject.name() + ": cannot save or resume the checkpoint",
                            String.valueOf(why.getMessage()),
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

    private static Banner idle(String opened, String hindrance) {
        if (opened.isEmpty()) {
            return new Banner(
                    Severity.NEUTRAL,
                    "Pick a protocol in the library to begin",
                    "Or open a .java file of your own with Ctrl+O.",
                    "");
        }
        return hindrance.isEmpty()
                ? new Banner(
                        Severity.NEUTRAL,
                        opened + " is ready",
                        "Press F5 to check every reachable state within the bounds.",
                        "")
                : new Banner(Severity.NEUTRAL, opened + " cannot run yet", hindrance, "");
    }

    private static Banner running(RunState.Running running) {
        var name = running.subject().name();
        var doing =
                switch (running.pace()) {
                    case GOING -> "Exploring " + name + from(running.subject());
                    case PAUSED -> name + " is paused";
                    case STOPPING -> "Stopping " + name;
                };
        var detail =
                running.latest()
                        .map(snapshot -> SearchStatistics.line(snapshot.census()))
                        .orElse("Preparing the initial states.");
        var mood = running.pace() == RunState.Pace.PAUSED ? Severity.WAITING : Severity.WORKING;
        return new Banner(mood, doing, detail, "");
    }

    private static String from(Subject subject) {
        return subject.after().map(it -> " after " + Words.steps(it)).orElse("");
    }

    private static Banner outdated(Banner summary) {
        return new Banner(
                Severity.NEUTRAL,
                "Before your last changes: " + summary.headline(),
                "Run again to update the result.",
                summary.evidence());
    }
}
