package dev.ironwright.workbench.window;

import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.workbench.services.FileChoosers;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// A fake for file dialogs that returns paths preset by the test.
final class FakeChoosers implements FileChoosers {

    final Queue<Path> files = new ArrayDeque<>();
    Optional<Path> scenario = Optional.empty();
    Optional<Path> folder = Optional.empty();

    String manual = "";
    Optional<Path> shownFolder = Optional.empty();

    @Override
    public Optional<Path> chooseFileToOpen() {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> chooseExistingFolder(String title) {
        return folder;
    }

    @Override
    public Optional<Path> chooseOutputFolder() {
        return folder;
    }

    @Override
    public Optional<Path> chooseModelSaveFile(String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> chooseNewFolder(String title, String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> chooseScenario() {
        return scenario;
    }

    @Override
    public Optional<Path> chooseScenarioSaveFile(String suggestion) {
        return scenario;
    }

    @Override
    public Optional<Path> chooseTraceSaveFile(String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> chooseDrawingSaveFile(String suggestion, FileFormats<?> formats) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public void showManual(String section) {
        manual = section;
    }

    @Override
    public void showFolder(Path folderToShow) {
        shownFolder = Optional.of(folderToShow);
    }
}
