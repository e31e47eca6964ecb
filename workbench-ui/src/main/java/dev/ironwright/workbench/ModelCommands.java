package dev.ironwright.workbench;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.services.Choosers;

import javafx.beans.binding.Bindings;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Commands for manual bug hunts, mutation testing, code generation, trace reduction and help.
record ModelCommands(
        Command bugHunt, Command mutate, Command generate, Command reduce, Command manual) {

    static ModelCommands of(WorkbenchViewModel window, Choosers choosers) {
        var displayedTrace = window.trace().displayedTraceProperty();
        return new ModelCommands(
                new Command(
                        "Start or end a manual bug hunt",
                        Feather.CROSSHAIR,
                        List.of(),
                        () -> window.setBugHunt(!window.explore().bugHuntProperty().get())),
                new Command(
                        "Run mutation testing",
                        Feather.SCISSORS,
                        List.of("Shift+F8"),
                        window.analyses().mutation().isBusy().not(),
                        window.runActions()::mutate),
                new Command(
                        "Generate the implementation…",
                        Feather.PACKAGE,
                        List.of("Shift+F9"),
                        window.analyses().generation().isBusy().not(),
                        () -> choosers.outputFolder().ifPresent(window.runActions()::generate)),
                new Command(
                        "Reduce the trace to atomic steps",
                        Feather.MINIMIZE_2,
                        List.of(),
                        Bindings.createBooleanBinding(
                                () -> displayedTrace.get().isPresent(), displayedTrace),
                        window.runActions()::reduce),
                ManualCommand.of(window, choosers));
    }
}
