package dev.ironwright.workbench.window;

import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.workbench.services.Choosers;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// A fake for file dialogs that returns paths preset by the test.
final class FakeChoosers implements Choosers {

    final Queue<Path> files = new ArrayDeque<>();
    Optional<Path> scenario = Optional.empty();
    Optional<Path> folder = Optional.empty();

    String manual = "";

    @Override
    public Optional<Path> file() {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> folder(String title) {
        return folder;
    }

    @Override
    public Optional<Path> outputFolder() {
        return folder;
    }

    @Override
    public Optional<Path> saveAs(String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> saveFolder(String title, String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> scenario() {
        return scenario;
    }

    @Override
    public Optional<Path> saveScenario(String suggestion) {
        return scenario;
    }

    @Override
    public Optional<Path> saveTrace(String suggestion) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public Optional<Path> saveDrawing(String suggestion, FileFormats<?> formats) {
        return Optional.ofNullable(files.poll());
    }

    @Override
    public void showManual(String section) {
        manual = section;
    }
}
