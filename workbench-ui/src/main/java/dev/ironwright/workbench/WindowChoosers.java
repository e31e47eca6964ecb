package dev.ironwright.workbench;

import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.workbench.manual.Manual;
import dev.ironwright.workbench.services.Choosers;

import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Implements [Choosers] with the platform's file dialogs and web browser.
final class WindowChoosers implements Choosers {

    private final Window owner;
    private final Consumer<String> browser;
    private Optional<File> lastFolder = Optional.empty();

    /// The temporary folder with the HTML manual, once it has been written.
    private Optional<Path> manualFolder = Optional.empty();

    /// @param browser opens an address
    WindowChoosers(Window owner, Consumer<String> browser) {
        this.owner = owner;
        this.browser = browser;
    }

    @Override
    public void showManual(String section) {
        try {
            if (manualFolder.isEmpty()) {
                var folder = Files.createTempDirectory("ironwright-manual");
                Manual.bundled().writeTo(folder);
                manualFolder = Optional.of(folder);
            }
            browser.accept(manualFolder.get().toUri() + section);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<Path> file() {
        var chooser = fileChooser("Open a model");
        chooser.getExtensionFilters()
                .add(
                        new FileChooser.ExtensionFilter(
                                "Models, traces and scenarios",
                                "*.scenario",
                                "*.java",
                                "*.jar",
                                "*" + TraceFiles.ITF_EXTENSION));
        return rememberFolder(chooser.showOpenDialog(owner));
    }

    @Override
    public Optional<Path> folder(String title) {
        return chooseFolder(title, lastFolder);
    }

    @Override
    public Optional<Path> outputFolder() {
        return chooseFolder(
                "Choose where to create the generated project",
                Optional.of(projectsFolder().toFile()));
    }

    /// Returns the folder to propose as the parent of a new project.
    private Path projectsFolder() {
        return DefaultFolders.outsideSources(
                lastFolder
                        .filter(File::isDirectory)
                        .map(File::toPath)
                        .orElse(Path.of(System.getProperty("user.home", "."))));
    }

    private Optional<Path> chooseFolder(String title, Optional<File> initialFolder) {
        var chooser = new DirectoryChooser();
        chooser.setTitle(title);
        initialFolder.filter(File::isDirectory).ifPresent(chooser::setInitialDirectory);
        return Optional.ofNullable(chooser.showDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> saveAs(String suggestedName) {
        var chooser = fileChooser("Save a copy");
        chooser.setInitialFileName(suggestedName);
        return rememberFolder(chooser.showSaveDialog(owner));
    }

    /// Uses a file dialog, because a folder dialog can only select an existing folder.
    @Override
    public Optional<Path> saveFolder(String title, String suggestedName) {
        var chooser = fileChooser(title);
        var parent = projectsFolder();
        Optional.of(parent.toFile())
                .filter(File::isDirectory)
                .ifPresent(chooser::setInitialDirectory);
        chooser.setInitialFileName(
                String.valueOf(DefaultFolders.unusedFolder(parent, suggestedName).getFileName()));
        return rememberFolder(chooser.showSaveDialog(owner));
    }

    @Override
    public Optional<Path> scenario() {
        return rememberFolder(scenarioChooser("Open a scenario").showOpenDialog(owner));
    }

    @Override
    public Optional<Path> saveScenario(String suggestedName) {
        var chooser = scenarioChooser("Save the path as a scenario");
        chooser.setInitialFileName(suggestedName);
        return rememberFolder(chooser.showSaveDialog(owner));
    }

    @Override
    public Optional<Path> saveTrace(String suggestedName) {
        var chooser = saveChooser("Save the trace", suggestedName, FileFormats.EXECUTION);
        chooser.getExtensionFilters()
                .add(filter("Replayable ITF trace", TraceFiles.ITF_EXTENSION.substring(1)));
        return showSaveDialog(
                chooser,
                file ->
                        TraceFiles.isItfFile(file.toString())
                                || FileFormats.EXECUTION.of(file).isPresent());
    }

    @Override
    public Optional<Path> saveDrawing(String suggestedName, FileFormats<?> formats) {
        return showSaveDialog(
                saveChooser("Save the drawing", suggestedName, formats),
                file -> formats.of(file).isPresent());
    }

    private FileChooser saveChooser(String title, String suggestedName, FileFormats<?> formats) {
        var chooser = fileChooser(title);
        chooser.setInitialFileName(suggestedName);
        for (var format : formats.all()) {
            chooser.getExtensionFilters().add(filter(format.title(), format.endings().getFirst()));
        }
        return chooser;
    }

    /// Shows a save dialog, and appends the selected format's extension if the name has no
    /// known one. Not every platform does this itself.
    private Optional<Path> showSaveDialog(FileChooser chooser, Predicate<Path> hasKnownExtension) {
        return rememberFolder(chooser.showSaveDialog(owner))
                .map(file -> {
                    var format = chooser.getSelectedExtensionFilter();
                    return hasKnownExtension.test(file) || format == null
                            ? file
                            : file.resolveSibling(
                                    file.getFileName()
                                            + format.getExtensions().getFirst().substring(1));
                });
    }

    private static FileChooser.ExtensionFilter filter(String title, String extension) {
        return new FileChooser.ExtensionFilter(title + " (*." + extension + ")", "*." + extension);
    }

    private FileChooser scenarioChooser(String title) {
        var chooser = fileChooser(title);
        chooser.getExtensionFilters()
                .add(new FileChooser.ExtensionFilter("Scenarios (*.scenario)", "*.scenario"));
        return chooser;
    }

    private FileChooser fileChooser(String title) {
        var chooser = new FileChooser();
        chooser.setTitle(title);
        lastFolder.filter(File::isDirectory).ifPresent(chooser::setInitialDirectory);
        return chooser;
    }

    private Optional<Path> rememberFolder(@Nullable File chosenFile) {
        if (chosenFile == null) {
            return Optional.empty();
        }
        lastFolder = Optional.ofNullable(chosenFile.getParentFile());
        return Optional.of(chosenFile.toPath());
    }
}
