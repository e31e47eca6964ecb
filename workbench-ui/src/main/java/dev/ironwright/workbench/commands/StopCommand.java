package dev.ironwright.workbench.commands;

import com.google.common.collect.Lists;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.explore.AskViewModel;
import dev.ironwright.workbench.explore.SuspectsViewModel;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Creates the command that stops whichever search, proof, analysis or run is in progress.
final class StopCommand {
    private record Work(ObservableValue<Boolean> isRunning, Runnable stop) {}

    private StopCommand() {}

    static Command of(WorkbenchViewModel workbench) {
        var all = allWork(workbench);
        var isAnyRunning =
                Bindings.createBooleanBinding(
                        () -> !running(all).isEmpty(),
                        all.stream().map(Work::isRunning).toArray(Observable[]::new));
        return new Command(
                "Stop",
                Feather.SQUARE,
                List.of("Shift+F5", "Esc"),
                isAnyRunning,
                () -> running(all).forEach(it -> it.stop.run()));
    }

    private static List<Work> running(List<Work> all) {
        return all.stream().filter(it -> it.isRunning.getValue()).toList();
    }

    private static List<Work> allWork(WorkbenchViewModel workbench) {
        var claims = workbench.claims();
        var playback = workbench.explore().playback();
        var ask = workbench.explore().ask();
        var suspects = workbench.explore().suspects();
        var lab = workbench.course().lab();
        var analyses = workbench.analyses();
        var all =
                Lists.newArrayList(
                        new Work(
                                workbench.searchRun().isRunning(),
                                workbench.searchRun()::stopSearch),
                        new Work(claims.isBusy(), claims::cancel),
                        new Work(claims.proof().isBusy(), claims.proof()::cancel),
                        new Work(
                                playback.schedulerRunningProperty().or(playback.playingProperty()),
                                playback::stop),
                        new Work(
                                ask.statusProperty()
                                        .map(AskViewModel.Status.Searching.class::isInstance),
                                ask::cancel),
                        new Work(
                                suspects.statusProperty()
                                        .map(SuspectsViewModel.Status.Searching.class::isInstance),
                                suspects::cancel),
                        new Work(
                                lab.gradingStateProperty().map(_ -> lab.isGrading()),
                                lab::cancelGrading));
        List.of(
                        analyses.sizeEstimation(),
                        analyses.simulation(),
                        analyses.mutationTesting(),
                        analyses.codeGeneration())
                .forEach(it -> all.add(new Work(it.isBusy(), it::cancel)));
        return all;
    }
}
