package dev.ironwright.workbench.services;

import dev.ironwright.diagrams.FileFormats;

import java.nio.file.Path;
import java.util.Optional;

/// File dialogs and browser access, abstracted because headless JavaFX platforms lack them.
public interface FileChoosers {

    /// A model file to open.
    Optional<Path> chooseFileToOpen();

    /// Asks for an existing folder to read.
    Optional<Path> chooseExistingFolder(String dialogTitle);

    /// Asks for the folder in which to create a generated project.
    Optional<Path> chooseOutputFolder();

    /// Where to save a model under a new name.
    Optional<Path> chooseModelSaveFile(String suggestedName);

    /// Asks for the name and location of a folder to create.
    Optional<Path> chooseNewFolder(String dialogTitle, String suggestedName);

    /// A scenario to open.
    Optional<Path> chooseScenario();

    /// Where to save a scenario.
    Optional<Path> chooseScenarioSaveFile(String suggestedName);

    /// Asks where to save a trace. The extension selects the format.
    Optional<Path> chooseTraceSaveFile(String suggestedName);

    /// Asks where to save a drawing. The extension selects the format.
    Optional<Path> chooseDrawingSaveFile(String suggestedName, FileFormats<?> formats);

    /// Shows the manual.
    ///
    /// @param section a page with an optional anchor, such as `window.html#claims`
    void showManual(String section);

    /// Shows a folder in the file manager.
    void showFolder(Path folder);
}
