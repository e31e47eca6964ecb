package dev.ironwright.workbench.platform;

import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.workbench.files.TraceFileNames;
import dev.ironwright.workbench.manual.HtmlManual;
import dev.ironwright.workbench.services.FileChoosers;

import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Implements [FileChoosers] with the platform's file dialogs and web browser.
public final class PlatformChoosers implements FileChoosers {

    private final Window ownerWindow;
    private final Consumer<String> openInBrowser;
    private Optional<File> lastFolder = Optional.empty();
    private Optional<File> modelFolder = Optional.empty();

    /// The temporary folder with the HTML manual, once it has been written.
    private Optional<Path> manualFolder = Optional.empty();

    /// @param openInBrowser opens an address
    public PlatformChoosers(Window ownerWindow, Consumer<String> openInBrowser) {
        this.ownerWindow = ownerWindow;
        this.openInBrowser = openInBrowser;
    }

    /// Lets file dialogs start in the folder of a model, until the user chooses another.
    public void startBeside(Path model) {
        var file = model.toAbsolutePath().toFile();
        modelFolder = Optional.ofNullable(file.isDirectory() ? file : file.getParentFile());
    }

    @Override
    public void showManual(String section) {
        try {
            if (manualFolder.isEmpty()) {
                var folder = Files.createTempDirectory("ironwright-manual");
                HtmlManual.bundled().writeTo(folder);
                manualFolder = Optional.of(folder);
            }
            openInBrowser.accept(manualFolder.get().toUri() + section);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void showFolder(Path folder) {
        openInBrowser.accept(folder.toUri().toString());
    }

    @Override
    public Optional<Path> chooseFileToOpen() {
        var chooser = fileChooser("Open a model");
        chooser.getExtensionFilters()
                .add(
                        new FileChooser.ExtensionFilter(
                                "Models, traces, scenarios and exported pages",
                                patterns(
                                        ".scenario",
                                        ".html",
                                        ".java",
                                        ".jar",
                                        TraceFileNames.ITF_EXTENSION)));
        return recordLastFolder(chooser.showOpenDialog(ownerWindow));
    }

    @Override
    public Optional<Path> chooseExistingFolder(String title) {
        return chooseFolder(title, lastFolder);
    }

    @Override
    public Optional<Path> chooseOutputFolder() {
        return chooseFolder(
                "Choose where to create the generated project",
                Optional.of(projectsFolder().toFile()));
    }

    /// Returns the folder to propose as the parent of a new project.
    private Path projectsFolder() {
        return DefaultFolders.folderOutsideSources(
                lastFolder
                        .filter(File::isDirectory)
                        .map(File::toPath)
                        .orElse(Path.of(System.getProperty("user.home", "."))));
    }

    private Optional<Path> chooseFolder(String title, Optional<File> initialFolder) {
        var chooser = new DirectoryChooser();
        chooser.setTitle(title);
        initialFolder.filter(File::isDirectory).ifPresent(chooser::setInitialDirectory);
        return Optional.ofNullable(chooser.showDialog(ownerWindow)).map(File::toPath);
    }

    @Override
    public Optional<Path> chooseModelSaveFile(String suggestedName) {
        var chooser = fileChooser("Save a copy");
        chooser.setInitialFileName(FileNames.portable(suggestedName));
        return recordLastFolder(chooser.showSaveDialog(ownerWindow));
    }

    /// Uses a file dialog, because a folder dialog can only select an existing folder.
    @Override
    public Optional<Path> chooseNewFolder(String title, String suggestedName) {
        var chooser = fileChooser(title);
        var parentFolder = projectsFolder();
        Optional.of(parentFolder.toFile())
                .filter(File::isDirectory)
                .ifPresent(chooser::setInitialDirectory);
        chooser.setInitialFileName(
                String.valueOf(
                        DefaultFolders.unusedFolder(parentFolder, suggestedName).getFileName()));
        return recordLastFolder(chooser.showSaveDialog(ownerWindow));
    }

    @Override
    public Optional<Path> chooseScenario() {
        return recordLastFolder(scenarioChooser("Open a scenario").showOpenDialog(ownerWindow));
    }

    @Override
    public Optional<Path> chooseScenarioSaveFile(String suggestedName) {
        var chooser = scenarioChooser("Save the path as a scenario");
        chooser.setInitialFileName(FileNames.portable(suggestedName));
        return recordLastFolder(chooser.showSaveDialog(ownerWindow));
    }

    @Override
    public Optional<Path> chooseTraceSaveFile(String suggestedName) {
        var chooser =
                saveChooser("Save the trace or result", suggestedName, FileFormats.TRACE_FORMATS);
        chooser.getExtensionFilters()
                .add(
                        extensionFilter(
                                "Replayable ITF trace", TraceFileNames.ITF_EXTENSION.substring(1)));
        return showSaveDialog(
                chooser,
                file ->
                        TraceFileNames.isItfFile(file.toString())
                                || FileFormats.TRACE_FORMATS.findForFile(file).isPresent());
    }

    @Override
    public Optional<Path> chooseDrawingSaveFile(String suggestedName, FileFormats<?> formats) {
        return showSaveDialog(
                saveChooser("Save the drawing", suggestedName, formats),
                file -> formats.findForFile(file).isPresent());
    }

    private FileChooser saveChooser(String title, String suggestedName, FileFormats<?> formats) {
        var chooser = fileChooser(title);
        chooser.setInitialFileName(FileNames.portable(suggestedName));
        for (var format : formats.formats()) {
            chooser.getExtensionFilters()
                    .add(extensionFilter(format.displayName(), format.extensions().getFirst()));
        }
        return chooser;
    }

    /// Shows a save dialog, and appends the selected format's extension if the name has no
    /// known one. Not every platform does this itself.
    private Optional<Path> showSaveDialog(FileChooser chooser, Predicate<Path> hasKnownExtension) {
        return recordLastFolder(chooser.showSaveDialog(ownerWindow))
                .map(file -> {
                    var selectedFilter = chooser.getSelectedExtensionFilter();
                    return hasKnownExtension.test(file) || selectedFilter == null
                            ? file
                            : file.resolveSibling(
                                    file.getFileName()
                                            + selectedFilter
                                                    .getExtensions()
                                                    .getFirst()
                                                    .substring(1));
                });
    }

    private static FileChooser.ExtensionFilter extensionFilter(String title, String extension) {
        return new FileChooser.ExtensionFilter(title + " (*." + extension + ")", "*." + extension);
    }

    /// Returns file name patterns for the extensions, in lower and upper case, because GTK's
    /// file dialog is case-sensitive.
    private static List<String> patterns(String... extensions) {
        return Stream.of(extensions)
                .flatMap(extension -> Stream.of(extension, extension.toUpperCase(Locale.ROOT)))
                .map(extension -> "*" + extension)
                .toList();
    }

    private FileChooser scenarioChooser(String title) {
        var chooser = fileChooser(title);
        chooser.getExtensionFilters()
                .add(
                        new FileChooser.ExtensionFilter(
                                "Scenarios (*.scenario)", patterns(".scenario")));
        return chooser;
    }

    private FileChooser fileChooser(String title) {
        var chooser = new FileChooser();
        chooser.setTitle(title);
        lastFolder
                .or(() -> modelFolder)
                .filter(File::isDirectory)
                .ifPresent(chooser::setInitialDirectory);
        return chooser;
    }

    private Optional<Path> recordLastFolder(@Nullable File chosenFile) {
        if (chosenFile == null) {
            return Optional.empty();
        }
        lastFolder = Optional.ofNullable(chosenFile.getParentFile());
        return Optional.of(chosenFile.toPath());
    }
}
