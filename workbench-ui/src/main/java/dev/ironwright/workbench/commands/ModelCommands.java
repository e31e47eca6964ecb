package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.beans.binding.Bindings;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Commands for manual bug hunts, mutation testing, proofs, code generation, trace reduction,
/// grading and help.
public record ModelCommands(
        Command toggleBugHunt,
        Command runMutationTesting,
        Command prove,
        Command generateCode,
        Command reduceTrace,
        Command gradeLab,
        Command openManual) {

    public static ModelCommands of(WorkbenchViewModel workbench, FileChoosers choosers) {
        var displayedTrace = workbench.trace().shownPathProperty();
        return new ModelCommands(
                new Command(
                        "Start or end a manual bug hunt",
                        Feather.CROSSHAIR,
                        List.of(),
                        () ->
                                workbench.setBugHunt(
                                        !workbench.explore().bugHuntModeProperty().get())),
                new Command(
                        "Run mutation testing",
                        Feather.SHIELD_OFF,
                        List.of("Shift+F8"),
                        workbench.analyses().mutationTesting().isBusy().not(),
                        workbench.runActions()::runMutationTesting),
                new Command(
                        "Prove",
                        Feather.AWARD,
                        List.of("Shortcut+F7"),
                        workbench
                                .claimActions()
                                .canCheck()
                                .and(workbench.claims().proof().isBusy().not()),
                        () -> {
                            workbench.pageProperty().set(Page.CLAIMS);
                            workbench.claimActions().startProof(ProofMethod.PROVE);
                        }),
                new Command(
                        "Export the implementation…",
                        Feather.PACKAGE,
                        List.of("Shift+F9"),
                        workbench.analyses().codeGeneration().isBusy().not(),
                        () ->
                                choosers.chooseOutputFolder()
                                        .ifPresent(workbench.runActions()::generateCode)),
                new Command(
                        "Reduce the trace to atomic steps",
                        Feather.MINIMIZE_2,
                        List.of(),
                        Bindings.createBooleanBinding(
                                () -> displayedTrace.get().isPresent(), displayedTrace),
                        workbench.runActions()::reduceTrace),
                new Command(
                        "Grade",
                        Feather.PERCENT,
                        List.of("Shortcut+Shift+G"),
                        workbench.course().lab().canGrade(),
                        workbench.course()::grade),
                ManualCommand.of(workbench, choosers));
    }
}
