package dev.ironwright.workbench.actions;

import dev.ironwright.workbench.course.LabViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.CourseService;
import dev.ironwright.workbench.services.CourseService.Lab;
import dev.ironwright.workbench.services.CourseService.Lesson;
import dev.ironwright.workbench.services.CourseService.LevelResult;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Opens lessons and labs, and connects the open lab to the editor and the other pages.
public final class CourseActions {

    /// The prefix of the settings that hold each lab's working copy.
    private static final String WORKING_COPY_KEY_PREFIX = "lab.";

    private final WindowState workbench;
    private final ModelSwitcher switcher;
    private final FileOpener opener;
    private final LabOpener labs;
    private final SourceViewModel source;
    private final BackendServices.ProtocolCatalog protocolCatalog;
    private final Settings settings;
    private final Threads threads;
    private final LabViewModel lab;
    private final ReadOnlyObjectWrapper<List<Lesson>> lessons =
            new ReadOnlyObjectWrapper<>(List.of());

    public CourseActions(
            WindowState workbench,
            ModelSwitcher switcher,
            FileOpener opener,
            BackendServices.ProtocolCatalog protocolCatalog,
            Settings settings,
            Threads threads) {
        this.workbench = workbench;
        this.settings = settings;
        this.threads = threads;
        source = workbench.source();
        this.switcher = switcher;
        this.opener = opener;
        this.protocolCatalog = protocolCatalog;
        labs = switcher.labs();
        lab = labs.lab();
    }

    /// Enables lessons and labs.
    public void install(CourseService course) {
        labs.install(course);
        threads.submit(course::lessons, lessons::set);
        workbench.explore().scenario().setGradedFiles(file -> isGraded(course, file));
    }

    /// Returns true for a scenario that a lab grades, and for its copy in the lab's handout.
    private static boolean isGraded(CourseService course, Path file) {
        var labFolder =
                Optional.ofNullable(file.toAbsolutePath().getParent())
                        .flatMap(course::findLabFolder);
        try {
            return labFolder.isPresent()
                    && course.readLab(labFolder.get()).submittedFiles().stream()
                            .anyMatch(it -> Objects.equals(it.getFileName(), file.getFileName()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ReadOnlyObjectProperty<List<Lesson>> lessonsProperty() {
        return lessons.getReadOnlyProperty();
    }

    public LabViewModel lab() {
        return lab;
    }

    /// Opens one part of a lesson on the Explore page.
    ///
    /// @param presentedName one of [Lesson#presentedNames]
    /// @param onOpening runs once the page is shown
    public void openLessonPart(String presentedName, Runnable onOpening) {
        threads.submit(
                () ->
                        protocolCatalog.protocols().stream()
                                .flatMap(protocol -> protocol.scenarios().stream())
                                .filter(scenario -> scenario.name().equals(presentedName))
                                .findFirst(),
                builtInScenario -> {
                    partAfter(presentedName)
                            .ifPresent(next ->
                                    workbench
                                            .explore()
                                            .presentation()
                                            .setNextPart(() -> openLessonPart(next, onOpening)));
                    if (builtInScenario.isPresent()) {
                        opener.openScenario(builtInScenario.get());
                    } else {
                        opener.open(presentedName);
                        workbench.pageProperty().set(Page.EXPLORE);
                    }
                    lab.close();
                    onOpening.run();
                });
    }

    private Optional<String> partAfter(String presentedName) {
        return lessons.get().stream()
                .flatMap(lesson ->
                        lesson.presentedNames().stream()
                                .dropWhile(it -> !it.equals(presentedName))
                                .skip(1))
                .findFirst();
    }

    /// Reopens the working copy of a lesson's lab, or asks where to create one.
    public void openWorkingCopy(Lesson lesson, FileChoosers choosers) {
        var settingsKey = WORKING_COPY_KEY_PREFIX + lesson.name();
        var existingCopy = settings.get(settingsKey).flatMap(labs::findLabFolder);
        if (existingCopy.isPresent()) {
            opener.open(existingCopy.get().toString());
            return;
        }
        choosers.chooseNewFolder("Create your copy of the lab", lesson.name() + "-lab")
                .ifPresent(folder ->
                        threads.submit(
                                () -> {
                                    labs.course().createWorkingCopy(lesson, folder);
                                    return folder.toAbsolutePath().toString();
                                },
                                workingCopy -> {
                                    settings.put(settingsKey, workingCopy);
                                    opener.open(workingCopy);
                                },
                                this::reportCopyFailure));
    }

    private void reportCopyFailure(Throwable failure) {
        if (failure instanceof FileAlreadyExistsException existingFile) {
            workbench
                    .notices()
                    .showInformation(
                            "%s already exists and was left unchanged. Choose another name."
                                    .formatted(existingFile.getFile()));
        } else {
            workbench.notices().reportError(failure);
        }
    }

    public Path modelPathOf(Lab openLab) {
        return labs.course().modelPathOf(openLab.folder());
    }

    /// Shows the Model page. If a scenario of the open lab has replaced the student's model with a
    /// built-in one, reopens the student's model, so that Run checks the student's code.
    public void showModelPage() {
        var openLab = lab.labProperty().get();
        var modelName = source.modelNameOrPathProperty().get();
        if (openLab.isPresent() && !workbench.library().isFilePath(modelName)) {
            withLabModel(openLab.get(), () -> {});
        } else {
            workbench.pageProperty().set(Page.MODEL);
        }
    }

    /// Shows a source file of the lab in the editor, which may contain a scenario's model instead.
    public void editFile(Lab openLab, Path file) {
        withLabModel(openLab, () -> labs.selectWhenLoaded(file));
    }

    /// Opens the lab assignment's model in the editor, unless it is already open or its file
    /// is missing, and then runs the callback. If there are unsaved edits, the user must
    /// confirm first.
    private void withLabModel(Lab openLab, Runnable callback) {
        var modelPath = modelPathOf(openLab);
        if (ModelPaths.isSameModel(modelPath.toString(), source.modelNameOrPathProperty().get())
                || !Files.exists(modelPath)) {
            workbench.pageProperty().set(Page.MODEL);
            callback.run();
            return;
        }
        switcher.confirmDiscardingEdits(() -> {
            switcher.openWithoutPrompt(modelPath.toString());
            callback.run();
        });
    }

    /// Copies the model that a student has received into the lab, unless it has one, and opens it.
    public void importOwnModel(Lab openLab, FileChoosers choosers) {
        var modelPath = modelPathOf(openLab);
        if (Files.exists(modelPath)) {
            opener.open(modelPath.toString());
            return;
        }
        choosers.chooseFileToOpen()
                .ifPresent(file -> {
                    if (file.toString().endsWith(".jar")) {
                        threads.submit(() -> Files.copy(file, modelPath).toString(), opener::open);
                    } else {
                        workbench.notices().showInformation("Choose the .jar file with your name.");
                    }
                });
    }

    /// Saves edits, and grades the open lab.
    public void grade() {
        Runnable startGrading = () -> lab.grade(labs.course());
        Runnable saveAndGrade =
                () -> {
                    if (source.hasUnsavedChangesProperty().get()) {
                        source.writeEdits(() -> {
                            startGrading.run();
                            source.saveAndCompile();
                        });
                    } else {
                        startGrading.run();
                    }
                };
        lab.labProperty().get().ifPresent(openLab -> withLabModel(openLab, saveAndGrade));
    }

    public void openCounterexample(LevelResult level) {
        lab.replayCounterexample(
                level,
                trace ->
                        trace.ifPresentOrElse(
                                workbench::openTrace,
                                () ->
                                        workbench
                                                .notices()
                                                .showInformation(
                                                        "Your copy of the model cannot replay this"
                                                            + " counterexample. Undo your changes"
                                                            + " to the files that you do not"
                                                            + " submit, or read the level's"
                                                            + " details.")),
                workbench.notices()::reportError);
    }
}
