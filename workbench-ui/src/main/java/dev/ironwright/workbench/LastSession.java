package dev.ironwright.workbench;

import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.services.Settings;

import java.nio.file.Path;
import java.util.Set;

/// Saves the open model and page, and restores them at the next startup.
public record LastSession(Settings settings) {

    private static final String MODEL_KEY = "model";
    private static final String PAGE_KEY = "page";

    /// The pages worth restoring. Search results do not survive a restart.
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
                    RESTORED_PAGES.stream()
                            .filter(page -> page.name().equals(savedPageName))
                            .findFirst()
                            .ifPresent(page ->
                                    WorkbenchApplication.runWhenModelReady(
                                            workbench.source().compilationStateProperty(),
                                            () -> restorePage(page, workbench)));
                });
    }

    /// Switches to the page that was open in the last session. Does nothing if the user has
    /// already navigated away from the Model page, on which the window starts.
    private static void restorePage(Page page, WorkbenchViewModel workbench) {
        if (workbench.pageProperty().get() == Page.MODEL) {
            workbench.pageProperty().set(page);
        }
    }

    /// Starts persisting the open model and page.
    public void persistChanges(WorkbenchViewModel workbench) {
        workbench
                .source()
                .modelNameOrPathProperty()
                .addListener((_, _, modelNameOrPath) ->
                        settings.put(MODEL_KEY, toAbsolutePath(modelNameOrPath)));
        workbench.pageProperty().addListener((_, _, page) -> settings.put(PAGE_KEY, page.name()));
    }

    static boolean isSameModel(String firstNameOrPath, String secondNameOrPath) {
        return firstNameOrPath.equals(secondNameOrPath)
                || !firstNameOrPath.isEmpty()
                        && !secondNameOrPath.isEmpty()
                        && toAbsolutePath(firstNameOrPath).equals(toAbsolutePath(secondNameOrPath));
    }

    /// Makes a model's path independent of the working directory.
    static String toAbsolutePath(String modelNameOrPath) {
        return ModelPlace.in(Path.of(""), modelNameOrPath).orElse(modelNameOrPath);
    }
}
