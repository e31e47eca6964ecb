package dev.ironwright.workbench.services;

import dev.ironwright.invariants.report.diagram.FileFormats;

import java.nio.file.Path;
import java.util.Optional;

/// File dialogs and browser access, abstracted because headless JavaFX platforms lack them.
public interface Choosers {

    /// A model file to open.
    Optional<Path> file();

    /// Asks for an existing folder to read.
    Optional<Path> folder(String title);

    /// Asks for the folder in which to create a generated project.
    Optional<Path> outputFolder();

    /// Where to save a model under a new name.
    Optional<Path> saveAs(String suggestion);

    /// Asks for the name and location of a folder to create.
    Optional<Path> saveFolder(String title, String suggestion);

    /// A scenario to open.
    Optional<Path> scenario();

    /// Where to save a scenario.
    Optional<Path> saveScenario(String suggestion);

    /// Asks where to save a trace. The extension selects the format.
    Optional<Path> saveTrace(String suggestion);

    /// Asks where to save a drawing. The extension selects the format.
    Optional<Path> saveDrawing(String suggestion, FileFormats<?> formats);

    /// Shows the manual.
    ///
    /// @param section a page with an optional anchor, such as `window.html#claims`
    void showManual(String section);
}
