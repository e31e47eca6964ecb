package dev.ironwright.workbench;

import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.services.Settings;

import java.nio.file.Path;
import java.util.Set;

/// Saves the open model and page, and restores them at the next startup.
public record LastSession(Settings settings) {

    private static final String MODEL = "model";
    private static final String PAGE = "page";

    /// The pages worth restoring. Search results do not survive a restart.
    private static final Set<Page> RESTORED_PAGES = Set.of(Page.EXPLORE, Page.CLAIMS, Page.CLUSTER);

    /// Reopens the last model and page, if the model still exists.
    public void reopen(WorkbenchViewModel window) {
        var last = settings.get(MODEL).filter(modelNameOrPath -> !modelNameOrPath.isEmpty());
        last.flatMap(modelNameOrPath -> ModelPlace.in(Path.of(""), modelNameOrPath))
                .ifPresent(modelNameOrPath -> {
                    var savedPage = settings.get(PAGE).orElse("");
                    window.open(modelNameOrPath);
                    RESTORED_PAGES.stream()
                            .filter(page -> page.name().equals(savedPage))
                            .findFirst()
                            .ifPresent(page ->
                                    WorkbenchApplication.onceReady(
                                            window.source().stateProperty(),
                                            () -> show(page, window)));
                });
    }

    /// Switches to the page that was open in the last session. Does nothing if the user has
    /// already navigated away from the Model page, on which the window starts.
    private static void show(Page page, WorkbenchViewModel window) {
        if (window.pageProperty().get() == Page.MODEL) {
            window.pageProperty().set(page);
        }
    }

    /// Starts persisting the open model and page.
    public void persistChanges(WorkbenchViewModel window) {
        window.source()
                .modelNameOrPathProperty()
                .addListener((_, _, modelNameOrPath) ->
                        settings.put(MODEL, toAbsolutePath(modelNameOrPath)));
        window.pageProperty().addListener((_, _, page) -> settings.put(PAGE, page.name()));
    }

    /// Makes a model's path independent of the working directory.
    static String toAbsolutePath(String modelNameOrPath) {
        return ModelPlace.in(Path.of(""), modelNameOrPath).orElse(modelNameOrPath);
    }
}
