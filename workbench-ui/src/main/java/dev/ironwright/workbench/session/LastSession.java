package dev.ironwright.workbench.session;

import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.state.Page;

import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;

import java.nio.file.Path;
import java.util.Set;

/// Saves the open model and page, and restores them at the next startup.
public record LastSession(Settings settings) {

    private static final String MODEL_KEY = "model";
    private static final String PAGE_KEY = "page";

    /// The page of traces, whose name the settings of earlier releases may contain.
    private static final String TRACE_PAGE = "TRACE";

    /// The pages worth restoring. The Model page also shows the stored verdict.
    private static final Set<Page> RESTORED_PAGES = Set.of(Page.EXPLORE, Page.CLAIMS, Page.CLUSTER);

    /// Reopens the last model and page, if the model still exists.
    public void reopen(WorkbenchViewModel workbench) {
        var lastModel =
                settings.get(MODEL_KEY).filter(modelNameOrPath -> !modelNameOrPath.isEmpty());
        lastModel
                .flatMap(modelNameOrPath -> ModelPlace.in(Path.of(""), modelNameOrPath))
                .ifPresent(modelNameOrPath -> {
                    var savedPageName = settings.get(PAGE_KEY).orElse("");
                    workbench.open(modelNameOrPath);
                    if (savedPageName.equals(TRACE_PAGE)) {
                        restore(workbench, workbench::showLatestTrace);
                    }
                    RESTORED_PAGES.stream()
                            .filter(page -> page.name().equals(savedPageName))
                            .findFirst()
                            .ifPresent(page ->
                                    restore(workbench, () -> workbench.pageProperty().set(page)));
                });
    }

    /// Switches to the page that was open in the last session. Does nothing if the user has
    /// already navigated away from the Model page, on which the window starts.
    private static void restore(WorkbenchViewModel workbench, Runnable showPage) {
        runWhenModelReady(
                workbench.source().compilationStateProperty(),
                () -> {
                    if (workbench.pageProperty().get() == Page.MODEL) {
                        showPage.run();
                    }
                });
    }

    /// Starts persisting the open model and page.
    public void persistChanges(WorkbenchViewModel workbench) {
        workbench
                .source()
                .modelNameOrPathProperty()
                .addListener((_, _, modelNameOrPath) ->
                        settings.put(MODEL_KEY, ModelPaths.toAbsolutePath(modelNameOrPath)));
        workbench.pageProperty().addListener((_, _, page) -> settings.put(PAGE_KEY, page.name()));
    }

    /// Runs the callback once, the next time that a model compiles successfully.
    public static void runWhenModelReady(
            ObservableValue<CompilationState> modelState, Runnable callback) {
        modelState.addListener(
                new ChangeListener<>() {
                    @Override
                    public void changed(
                            ObservableValue<? extends CompilationState> observable,
                            CompilationState oldState,
                            CompilationState newState) {
                        if (newState.compiledModel().isPresent()) {
                            modelState.removeListener(this);
                            Platform.runLater(callback);
                        }
                    }
                });
    }
}
