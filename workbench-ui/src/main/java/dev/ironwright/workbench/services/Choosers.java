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

    /// Where to save a trace; the end of the name says of which kind.
    Optional<Path> saveTrace(String suggestion);

    /// Where to save a drawing; the end of the name says of which kind.
    Optional<Path> saveDrawing(String suggestion, FileFormats<?> formats);

    /// Shows the manual.
    ///
    /// @param section a page, with the heading that is wanted, such as `window.html#claims`
    void showManual(String section);
}
