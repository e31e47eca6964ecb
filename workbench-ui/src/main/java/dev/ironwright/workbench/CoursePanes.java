package dev.ironwright.workbench;

import com.google.common.base.Suppliers;

import dev.ironwright.workbench.actions.LabOpener;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.course.LabView;
import dev.ironwright.workbench.course.LessonList;
import dev.ironwright.workbench.services.CourseService.Lab;
import dev.ironwright.workbench.services.CourseService.LevelResult;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.scene.control.SplitPane;

import org.kordamp.ikonli.feather.Feather;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the list of lessons and the lab pane, and implements their links.
record CoursePanes(WorkbenchViewModel workbench, WorkbenchCommands commands, FileChoosers choosers)
        implements LabView.LabActions {

    private static final double LAB_PANE_WIDTH = 350;
    private static final double FORM_WIDTH = 310;

    LessonList createLessonList() {
        var course = workbench.course();
        return new LessonList(
                course.lessonsProperty(),
                presentedName ->
                        workbench
                                .switcher()
                                .confirmDiscardingEdits(
                                        () -> course.openLessonPart(presentedName, this::present)),
                lesson -> course.openWorkingCopy(lesson, choosers));
    }

    private void present() {
        workbench.explore().presentation().startLecture();
        if (!workbench.explore().presentationModeProperty().get()) {
            commands.viewCommands().togglePresentation().run();
        }
    }

    /// Adds the lab pane to the left of the Model page while a lab is open, and returns the page.
    ///
    /// @param onLabOpened makes room for the pane
    SplitPane addLabPane(SplitPane modelPage, Runnable onLabOpened) {
        var lab = workbench.course().lab();
        var labView =
                Suppliers.memoize(
                        () -> new LabView(lab, commands.modelCommands().gradeLab(), this));
        lab.labProperty()
                .map(Optional::isPresent)
                .subscribe((_, isLabOpen) -> {
                    if (isLabOpen) {
                        onLabOpened.run();
                        modelPage.getItems().addFirst(labView.get());
                        Panes.setFirstItemWidth(modelPage, labView.get(), LAB_PANE_WIDTH);
                    } else {
                        modelPage.getItems().remove(labView.get());
                    }
                    Panes.setLastItemWidth(modelPage, modelPage.getItems().getLast(), FORM_WIDTH);
                });
        return modelPage;
    }

    @Override
    public Optional<Runnable> findFileOpener(Lab lab, String fileName) {
        if (!fileName.matches("[\\w/-]+\\.(java|scenario)") || fileName.startsWith("/")) {
            return Optional.empty();
        }
        return Stream.of(lab.folder(), workbench.course().modelPathOf(lab))
                .map(folder -> folder.resolve(fileName))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> () -> openFile(lab, file));
    }

    private void openFile(Lab lab, Path file) {
        if (LabOpener.isJavaFile(file)) {
            workbench.course().editFile(lab, file);
        } else {
            workbench.open(file.toString());
        }
    }

    @Override
    public List<Command> fileCommands(Lab lab) {
        var fileCommands = new ArrayList<Command>();
        if (!Files.isDirectory(workbench.course().modelPathOf(lab))) {
            fileCommands.add(
                    new Command(
                            "Open your model",
                            Feather.FILE,
                            List.of(),
                            () -> workbench.course().importOwnModel(lab, choosers)));
        }
        for (var file : lab.submittedFiles()) {
            fileCommands.add(
                    LabOpener.isJavaFile(file)
                            ? new Command(
                                    "Edit " + file.getFileName(),
                                    Feather.EDIT_2,
                                    List.of(),
                                    () -> openFile(lab, file))
                            : new Command(
                                    "Save Explore as " + file.getFileName(),
                                    Feather.SAVE,
                                    List.of(),
                                    () -> saveExploration(file)));
        }
        return fileCommands;
    }

    private void saveExploration(Path file) {
        if (workbench.explore().explorationTree().isEmpty()) {
            workbench
                    .notices()
                    .showInformation("Take the steps or answer the questions in Explore first.");
            return;
        }
        var scenario = workbench.explore().scenario();
        scenario.save(file, () -> scenario.saveAs(choosers));
        workbench.course().lab().markGradeOutdated();
        // That page reports whether the file was saved.
        workbench.pageProperty().set(Page.EXPLORE);
    }

    @Override
    public void openCounterexample(LevelResult level) {
        workbench.course().openCounterexample(level);
    }
}
