package dev.ironwright.workbench.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.LastSession;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Opens an example, and selects the instruction that follows the last completed one. Progress is
/// derived from the window's state, so the user can skip or undo steps.
public final class GuideViewModel {
    private static final String TUTORIAL_FILE = "Failover.java";

    private final WorkbenchViewModel workbench;
    private final FileChoosers choosers;
    private final Runnable onExploring;
    private final ReadOnlyObjectWrapper<Optional<Progress>> progress =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Example> openExample = Optional.empty();

    record Progress(int number, int count, String instruction) {}

    /// Creates a view model without an open guide.
    ///
    /// @param onExploring makes room for an example on the Explore page
    public GuideViewModel(
            WorkbenchViewModel workbench, FileChoosers choosers, Runnable onExploring) {
        this.workbench = workbench;
        this.choosers = choosers;
        this.onExploring = onExploring;
        workbench.source().modelNameOrPathProperty().subscribe(_ -> close());
        List.<ObservableValue<?>>of(
                        workbench.pageProperty(),
                        workbench.explore().positionChangeCountProperty(),
                        workbench.explore().presentationModeProperty(),
                        workbench.explore().scenario().questions().openedScenarioProperty(),
                        workbench.counterexamples().entriesProperty(),
                        workbench.claims().rowsProperty(),
                        workbench.analyses().codeExport().followUpProperty())
                .forEach(it -> it.subscribe(_ -> refresh()));
    }

    /// The instruction to show, or empty if no guide applies to the page.
    ReadOnlyObjectProperty<Optional<Progress>> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    void open(Example example) {
        workbench
                .switcher()
                .confirmDiscardingEdits(() -> {
                    switch (example.kind()) {
                        case EXPLORATION -> explore(example);
                        case SCENARIO -> {
                            close();
                            workbench.course().openLessonPart(example.name(), () -> {});
                            onExploring.run();
                        }
                        case SOURCE -> begin(example, example.name());
                        case TUTORIAL ->
                                choosers.chooseNewFolder(
                                                "Create your copy of the model", example.name())
                                        .ifPresent(folder ->
                                                openCopy(example, folder.resolve(TUTORIAL_FILE)));
                    }
                });
    }

    private void explore(Example example) {
        begin(example, example.name());
        if (isExploring(example) && showsScenario()) {
            LastSession.runWhenModelReady(
                    workbench.source().compilationStateProperty(),
                    () -> {
                        workbench.form().bounds().reset();
                        workbench.manualExploration().beginExploration();
                    });
        }
        workbench.pageProperty().set(Page.EXPLORE);
        onExploring.run();
    }

    /// Opens the user's copy of the tutorial, which is created unless it exists.
    private void openCopy(Example example, Path file) {
        Runnable openFile = () -> begin(example, file.toString());
        if (Files.exists(file)) {
            openFile.run();
            return;
        }
        try {
            var source =
                    Resources.getResource("dev/ironwright/workbench/tutorial/" + TUTORIAL_FILE);
            workbench
                    .fileOutputs()
                    .writeTexts(
                            Map.of(file, Resources.toString(source, UTF_8)),
                            new ExportWriter.WriteCallbacks(
                                    openFile,
                                    workbench.notices()::reportError,
                                    () -> open(example)));
        } catch (IOException e) {
            workbench.notices().reportError(e);
        }
    }

    private void begin(Example example, String modelNameOrPath) {
        workbench.switcher().openWithoutPrompt(modelNameOrPath);
        openExample = Optional.of(example);
        refresh();
    }

    void close() {
        openExample = Optional.empty();
        refresh();
    }

    private void refresh() {
        progress.set(openExample.filter(this::appliesToPage).map(it -> progressIn(it.guide())));
    }

    private boolean appliesToPage(Example example) {
        var page = workbench.pageProperty().get();
        if (page == Page.START || workbench.explore().presentationModeProperty().get()) {
            return false;
        }
        boolean isOnTrace = workbench.explore().branches().isOnCheckedTrace();
        return example.kind() == Example.Kind.EXPLORATION
                ? page == Page.EXPLORE && isExploring(example) && !showsScenario() && !isOnTrace
                : page != Page.EXPLORE || isOnTrace;
    }

    private boolean isExploring(Example example) {
        return workbench
                .explore()
                .configuredModel()
                .filter(it -> it.modelNameOrPath().equals(example.name()))
                .isPresent();
    }

    private boolean showsScenario() {
        return workbench
                .explore()
                .scenario()
                .questions()
                .openedScenarioProperty()
                .get()
                .isPresent();
    }

    private Progress progressIn(List<Instruction> guide) {
        int index = guide.size() - 1;
        while (index > 0 && !guide.get(index - 1).isDone().test(workbench)) {
            index--;
        }
        return new Progress(index + 1, guide.size(), guide.get(index).text());
    }
}
