package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.reflect.Reflection;

import dev.ironwright.launcher.cli.course.WindowCourse;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.workbench.course.GradingState;
import dev.ironwright.workbench.course.GradingState.Phase;
import dev.ironwright.workbench.explore.hosts.HostsView;
import dev.ironwright.workbench.services.CourseService;
import dev.ironwright.workbench.services.CourseService.Lesson;
import dev.ironwright.workbench.services.CourseService.LevelResult;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.OpenFile;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Uses the course with real keys and clicks, and with the launcher's grader.
class CourseWindowTest {

    private static final Path COURSE_FOLDER = Path.of("../../course").toAbsolutePath().normalize();
    private static final Path SOLUTIONS_FOLDER = Path.of("../src/test/resources/course");
    private static final WindowCourse COURSE = new WindowCourse(Optional.of(COURSE_FOLDER));

    @TempDir private Path folder;

    private static void readCounterexample(OpenWindow window) {
        var hint = window.text("#level-2 .level-hint");
        window.click("#level-2 .level-counterexample");
        window.await(window.model().pageProperty(), Page.EXPLORE::equals);
        assertEquals(hint, window.text(".trace-hint"));
        assertEquals("“At most one value is chosen” is violated", window.text(".banner-claim"));
        assertFalse(Fx.call(() -> window.shows(".banner-evidence")));
        assertTrue(Fx.call(() -> window.node(".banner").getLayoutBounds().getHeight()) < 60);
        window.click("#banner-details");
        assertFalse(window.text(".banner-evidence").contains("Optional["));
        window.click("#banner-details");
        window.until("the step", () -> window.shows("#step-code .code-area"));
        window.until("the claim", () -> window.shows("#claim-code .code-area"));
        window.click("#show-sequence");
        LaptopScreen.assertShowsSteps(window, 8);
        captureWithoutTheSolution(window);
    }

    /// Selects a step whose code is in the handout, because students see this picture.
    private static void captureWithoutTheSolution(OpenWindow window) {
        Fx.run(() -> {
            var trace = window.model().trace();
            var promises =
                    trace.stepRowsProperty().get().stream()
                            .filter(it -> it.title().equals("HearPromise"))
                            .toList();
            trace.selectState(promises.getLast().stateIndex());
        });
        window.until("the step", () -> window.shows("#step-code .code-area"));
        assertFalse(Fx.call(() -> window.shows("#generated-code")));
        LaptopScreen.capture(window, "lab-counterexample");
    }

    @Tag("long")
    @Test
    void studentGoesFromTheStartPageToFullMarksInThePaxosLab() throws IOException {
        var solution = Files.readString(SOLUTIONS_FOLDER.resolve("paxos/Rules.java"));
        var workingCopy = folder.resolve("my paxos");
        try (var window = openStartPage(Theme.LIGHT)) {
            window.screenshot("course-start-page");
            window.chooseFiles(workingCopy);
            window.click("#lab-paxos");
            awaitEditor(window, "Rules.java");
            assertTrue(window.text().contains("gap 1 is open"));
            assertTrue(Fx.call(() -> window.shows(".markdown")));
            window.screenshot("course-lab-instructions");
            assertTrue(Fx.call(() -> window.node(".source").getLayoutBounds().getWidth()) > 600);

            replaceText(
                    window,
                    solution.replace(
                            ".map(PaxosLab.Vote::value)\n" + " ".repeat(28) + ".orElse",
                            ".map(vote -> self.wish()).orElse"));
            window.click("#grade");
            var failedGrade = awaitGrade(window);
            assertTrue(failedGrade.levelResults().getFirst().hasPassed());
            assertTrue(window.text("#level-2 .level-points").startsWith("0 of "));
            assertTrue(
                    window.text("#level-2 .level-hint")
                            .contains("voted for the first chosen value"));
            window.screenshot("course-lab-failed");
            readCounterexample(window);
            assertEquals("my paxos", Fx.call(() -> window.model().modelTitle().get()));
            window.click("#banner-source");
            awaitEditor(window, "PaxosLab.java");

            window.click(".lab-command");
            awaitEditor(window, "Rules.java");
            replaceText(window, solution);
            assertTrue(window.text(".lab-summary").endsWith("before your last changes"));
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.G);
            window.await(
                    window.model().course().lab().gradingStateProperty(),
                    state -> state.phase() == Phase.RUNNING);
            awaitGrade(window);
            assertEquals("100 of 100 points", window.text(".lab-summary"));
            window.screenshot("course-full-marks");

            // The link now reopens the same copy without a dialog.
            window.click("#page-start");
            window.click("#lab-paxos");
            awaitEditor(window, "Rules.java");
            assertEquals(solution, window.text());
            assertEquals(solution, Files.readString(workingCopy.resolve("handout/Rules.java")));
            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Tag("extended")
    @Test
    void labStaysOpenWhenItsScenarioIsOpenedAndGradingCanBeCancelled() throws IOException {
        var labFolder = folder.resolve("lock");
        COURSE.createWorkingCopy(lesson("lock"), labFolder);
        try (var window = openStartPage(Theme.DARK)) {
            window.chooseFolder(labFolder);
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.O);
            awaitEditor(window, "HandOver.java");
            window.screenshot("course-lab-dark");
            window.click("#lab-file-handout-two-holders-scenario");
            window.await(window.model().modelTitle(), "lock:ignores-epochs"::equals);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            awaitEditor(window, "HandOver.java");

            // Both buttons fire in one event, so that the grader cannot finish in between.
            var lab = window.model().course().lab();
            Fx.run(() -> {
                ((Button) window.node("#grade")).fire();
                ((Button) window.node("#cancel-grading")).fire();
            });
            assertTrue(window.text(".lab-summary").startsWith("Cancelled after 0 of"));
            awaitEditor(window, "HandOver.java");

            window.click("#grade");
            assertEquals(0, awaitGrade(window).earnedPoints());
            window.screenshot("course-lab-failed-dark");
            window.click("#level-1 .level-counterexample");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);

            window.click("#page-start");
            window.click("#lesson-paxos");
            window.await(window.model().modelTitle(), "paxos"::equals);
            assertTrue(Fx.call(() -> window.model().explore().presentationModeProperty().get()));
            assertEquals(Optional.empty(), Fx.call(() -> lab.labProperty().get()));
        }
    }

    @Tag("extended")
    @Test
    void paxosLectureShowsFiveStepsAndAReasonForEachAnswerThenContinuesWithTheDuel() {
        try (var window = openStartPage(Theme.LIGHT)) {
            window.open("die-hard");
            window.click("#page-explore");
            window.click("#show-overview");
            window.click("#page-start");
            window.click("#lesson-paxos");
            window.await(window.model().modelTitle(), "paxos"::equals);
            window.until("the lecture", () -> window.shows("#host-acceptor0"));
            ExploreWindowTest.settle(window);
            assertTrue(Fx.call(() -> window.shows(".sequence")));
            var explore = window.model().explore();
            var firstPart = Fx.call(explore::explorationTree).orElseThrow();
            int questionCount = 0;

            while (Fx.call(
                    () ->
                            explore.scenario().questions().currentQuestion().isPresent()
                                    || firstPart.currentNode().lastVisitedChild().isPresent())) {

                window.press(KeyCode.PAGE_DOWN);
                ExploreWindowTest.settle(window);
                window.until(
                        "a caption or a question",
                        () ->
                                window.shows("#answer")
                                        || !((Labeled) window.node(".slide-note"))
                                                .getText()
                                                .isBlank());
                if (Fx.call(() -> window.shows("#answer"))) {
                    LaptopScreen.capture(window, "lecture-" + ++questionCount);
                } else if (Fx.call(() -> window.shows(".slide-answer"))) {
                    window.screenshot("lecture-answer-" + questionCount);
                    assertFalse(window.text(".slide-note").isBlank());
                }
                LaptopScreen.assertShowsSteps(
                        window, Math.min(5, ExploreWindowTest.current(window).depth()));
                LaptopScreen.assertLifelinesAreUnderCards(window);
            }

            window.press(KeyCode.PAGE_DOWN);
            window.await(explore.scenario().titleProperty(), "Duelling proposers"::equals);
        }
    }

    @Tag("extended")
    @Test
    void questionsLockStepsOnlyInAScenarioThatALabGrades() {
        try (var window = openStartPage(Theme.LIGHT)) {
            var explore = window.model().explore();
            for (var name : List.of("failover", "handout/apples-and-bread")) {
                var previousTree = Fx.call(explore::explorationTree);
                var file = COURSE_FOLDER.resolve("view-changes/" + name + ".scenario");
                Fx.run(() -> window.model().open(file.toString()));
                window.until(
                        "the scenario",
                        () ->
                                explore.explorationTree().isPresent()
                                        && !explore.explorationTree().equals(previousTree));
                assertEquals(name.equals("failover"), Fx.call(explore.hosts()::allowsSteps));
            }
        }
    }

    @Tag("extended")
    @Test
    void labAfterTheLectureHasItsCardsAboveTheirLifelines() {
        try (var window = openStartPage(Theme.LIGHT)) {
            window.click("#lesson-paxos");
            ExploreWindowTest.settle(window);
            window.press(KeyCode.PAGE_DOWN);
            window.press(KeyCode.ESCAPE);
            // Full screen and the library both change the page's width for a while.
            for (int width : List.of(1106, 1366)) {
                Fx.awaitPulses(4);
                Fx.run(() -> window.node(".explore").getScene().getWindow().setWidth(width));
            }
            window.click("#page-start");
            window.chooseFiles(folder.resolve("paxos"));
            window.click("#lab-paxos");
            awaitEditor(window, "Rules.java");
            Fx.run(() ->
                    ((ButtonBase) window.node("#lab-file-handout-carried-over-scenario")).fire());
            window.until("the scenario", () -> window.shows(".host-card"));
            ExploreWindowTest.settle(window);
            while (!Fx.call(() -> window.shows("#answer"))) {
                PartitionWindowTest.click(window, "#next-slide");
            }
            window.screenshot("lab-after-lecture");
            assertEquals(
                    1, Fx.call(() -> ((HostsView) window.node(".hosts")).rowCountProperty().get()));
            LaptopScreen.assertLifelinesAreUnderCards(window);
            LaptopScreen.assertShowsSteps(window, 5);
        }
    }

    @Tag("long")
    @Test
    void everyLessonOpensInPresentationModeWithItsModel() throws IOException {
        try (var window = openStartPage(Theme.LIGHT)) {
            var explore = window.model().explore();
            for (var lesson : COURSE.lessons()) {
                for (int part = 1; part <= lesson.presentedNames().size(); part++) {
                    var previousTree = Fx.call(explore::explorationTree);
                    window.click("#lesson-" + lesson.name() + (part == 1 ? "" : "-" + part));
                    window.until(
                            "the exploration of " + lesson.name(),
                            () ->
                                    explore.explorationTree().isPresent()
                                            && !explore.explorationTree().equals(previousTree));
                    assertTrue(Fx.call(() -> explore.presentationModeProperty().get()));
                    assertEquals(
                            Fx.call(() ->
                                    explore.configuredModel().orElseThrow().modelNameOrPath()),
                            Fx.call(() -> window.model().source().modelNameOrPathProperty().get()));
                    window.press(KeyCode.SHIFT, KeyCode.F11);
                    window.click("#page-start");
                }
            }
            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Tag("long")
    @Test
    void studentCanOpenTheirAssignedModelAndSaveAScenarioThatEarnsFullMarks() throws IOException {
        var modelJar = folder.resolve("anna.jar");
        try (var jarStream = Files.newOutputStream(modelJar)) {
            ModelJar.write(Loader.load("paxos:forgets-vote").sources().files(), jarStream);
        }
        var workingCopy = folder.resolve("hunt");
        try (var window = openStartPage(Theme.LIGHT)) {
            window.chooseFiles(workingCopy, modelJar);
            window.click("#lab-broken-paxos");
            clickButton(window, "Open your model");
            window.await(window.model().modelTitle(), "own-model.jar"::equals);
            var steps =
                    Files.readAllLines(COURSE_FOLDER.resolve("broken-paxos/forgotten.scenario"))
                            .stream()
                            .filter(line -> line.matches("[a-z]+\\d: .*"))
                            .limit(11)
                            .toList();
            window.chooseFiles(
                    Files.writeString(
                            workingCopy.resolve("steps.scenario"),
                            "Steps\nmodel: own-model.jar\nset: lastBallot=2\n"
                                    + String.join("\n", steps)));
            window.press(KeyCode.CONTROL, KeyCode.O);
            window.until("the steps", () -> window.model().explore().explorationTree().isPresent());
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            clickButton(window, "Save Explore as found.scenario");
            window.await(
                    window.model().explore().scenario().statusMessageProperty(),
                    message -> message.startsWith("Saved"));
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.G);
            assertEquals(100, awaitGrade(window).earnedPoints());
            window.screenshot("course-own-model");
        }
    }

    @Tag("extended")
    @Test
    void levelThatTimesOutIsNotGradedUntilItGetsMoreTime() throws IOException {
        var labFolder = folder.resolve("lock");
        COURSE.createWorkingCopy(lesson("lock"), labFolder);
        var lab = COURSE.readLab(labFolder);
        var timeout =
                new LevelResult(0, false, "Time ran out.", "", List.of(), Optional.empty(), true);
        var pass = new LevelResult(20, true, "", "", List.of(), Optional.empty(), false);
        InvocationHandler slowGrader =
                (_, method, arguments) ->
                        method.getName().equals("grade")
                                ? Collections.nCopies(
                                        lab.levels().size(),
                                        arguments[1].equals(1) ? timeout : pass)
                                : method.invoke(COURSE, arguments);
        try (var window = openStartPage(Theme.LIGHT)) {
            Fx.run(() ->
                    window.model()
                            .course()
                            .install(Reflection.newProxy(CourseService.class, slowGrader)));
            window.open(labFolder.toString());
            awaitEditor(window, "HandOver.java");
            window.click("#grade");
            awaitGrade(window);
            window.screenshot("course-not-graded");
            assertEquals("not graded", window.text("#level-1 .level-points"));
            assertTrue(window.text(".lab-summary").endsWith(" not graded"));
            assertFalse(Fx.call(() -> window.shows(".level-failed")));
            window.click("#grade-longer");
            window.until("the grade", () -> window.shows(".level-passed"));
            assertFalse(Fx.call(() -> window.shows("#grade-longer")));
        }
    }

    private static void clickButton(OpenWindow window, String text) {
        window.until(
                "the button " + text,
                () -> {
                    window.all(".lab-command")
                            .forEach(button ->
                                    button.setId(
                                            ((Button) button).getText().equals(text)
                                                    ? "wanted-button"
                                                    : null));
                    return window.shows("#wanted-button");
                });
        window.click("#wanted-button");
    }

    private static Lesson lesson(String name) throws IOException {
        return COURSE.lessons().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Tag("extended")
    @Test
    void labCanTurnSuspectsOff() {
        try (var window = openStartPage(Theme.LIGHT)) {
            var suspects = window.model().explore().suspects();
            var lab = window.model().course().lab().labProperty();
            for (var name : List.of("lock", "broken-paxos")) {
                var labFolder = COURSE_FOLDER.resolve(name);
                Fx.run(() -> window.model().open(labFolder.toString()));
                window.await(
                        lab, it -> it.filter(open -> open.folder().equals(labFolder)).isPresent());
                assertEquals(
                        name.equals("lock"), Fx.call(() -> suspects.allowedByLabProperty().get()));
            }
        }
    }

    private static OpenWindow openStartPage(Theme theme) {
        var window = new OpenWindow(theme, 1366, 768);
        Fx.run(() -> window.model().course().install(COURSE));
        window.until("the lessons", () -> window.shows("#lesson-paxos"));
        return window;
    }

    private static void awaitEditor(OpenWindow window, String fileName) {
        var source = window.model().source();
        window.until(
                "the editor with " + fileName,
                () ->
                        window.shows(".lab")
                                && source.compilationStateProperty().get()
                                        instanceof CompilationState.Ready
                                && source.displayedFileProperty()
                                        .get()
                                        .map(OpenFile::shortName)
                                        .equals(Optional.of(fileName)));
    }

    private static void replaceText(OpenWindow window, String text) {
        Fx.run(() ->
                Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text)));
        window.clickInto(".code-area");
        window.press(KeyCode.CONTROL, KeyCode.A);
        window.press(KeyCode.CONTROL, KeyCode.V);
        window.until("the pasted text", () -> window.text().equals(text));
    }

    private static GradingState awaitGrade(OpenWindow window) {
        var state =
                window.await(
                        window.model().course().lab().gradingStateProperty(),
                        it -> it.phase() == Phase.FINISHED || it.phase() == Phase.FAILED);
        assertEquals("", state.failureMessage());
        return state;
    }
}
