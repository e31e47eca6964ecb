package dev.ironwright.workbench.files;

import dev.ironwright.protocols.loader.ForeignCode;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.questions.ConfirmationViewModel.Confirmation;
import dev.ironwright.workbench.questions.ConfirmationViewModel.DialogChoice;
import dev.ironwright.workbench.services.BackendServices.ModelLoader;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// The user's consent to the code that one page, trace or scenario runs; see [ForeignCode].
///
/// @param openModel the model in the editor, which runs already
/// @param isConfirmed whether the user has agreed to run this file's model
public record ModelConsent(ConfirmationViewModel dialogs, String openModel, boolean isConfirmed) {

    /// Loads the model that the file names. Call this in the background.
    ///
    /// @param libraries the class path that the file records
    /// @throws ForeignCode.ConsentException if the user must confirm first
    public Loaded load(ModelLoader loader, String modelName, List<Path> libraries) {
        var knownLibraries = loader.classPathOf(modelName);
        var newLibraries = libraries.stream().filter(it -> !knownLibraries.contains(it)).toList();
        var location = ModelPlace.in(Path.of(""), modelName);
        boolean isOpen =
                !openModel.isEmpty() && location.equals(ModelPlace.in(Path.of(""), openModel));
        return isConfirmed || isOpen && newLibraries.isEmpty()
                ? loader.open(modelName, libraries)
                : ForeignCode.excluding(
                        modelName, newLibraries, () -> loader.open(modelName, libraries));
    }

    /// Asks the user if a file failed to open for lack of consent, and returns whether it did.
    ///
    /// @param retry opens the file again, with the given consent
    public boolean askAfter(Throwable failure, Path file, Consumer<ModelConsent> retry) {
        if (!(failure instanceof ForeignCode.ConsentException)) {
            return false;
        }
        dialogs.showDialog(
                new Confirmation(
                        "Run the code that %s names?".formatted(file.getFileName()),
                        "Warning: %s.\n\nThat code can do anything that you can. Run it only if you trust its author."
                                .formatted(failure.getMessage()),
                        // A destructive choice is not the default button.
                        List.of(
                                DialogChoice.destructive(
                                        "Run the model",
                                        () ->
                                                retry.accept(
                                                        new ModelConsent(
                                                                dialogs, openModel, true))))));
        return true;
    }
}
