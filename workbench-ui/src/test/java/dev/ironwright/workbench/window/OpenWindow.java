package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.testing.Seeds;
import dev.ironwright.workbench.Workbench;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Theme;

import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A test driver that opens the workbench with real services and simulates user input.
final class OpenWindow implements AutoCloseable {

    /// The longest delay of a background task. Delays expose code that relies on a fast machine.
    private static final long DELAY_MILLIS = Long.getLong("tests.window.delay", 0);

    private final RandomGenerator random = Seeds.random(1);
    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final NoticesViewModel notices = new NoticesViewModel();
    private final Appearance appearance;
    private final WorkbenchViewModel model;
    private final Stage stage;
    private volatile CompletableFuture<Boolean> workAllowed =
            CompletableFuture.completedFuture(true);
    private final FakeChoosers choosers = new FakeChoosers();
    private final StyleWarnings styleWarnings = new StyleWarnings();

    OpenWindow(Theme theme, double width, double height) {
        this(theme, width, height, Settings.inMemory());
    }

    OpenWindow(Theme theme, double width, double height, Settings settings) {
        Fx.start();
        appearance = Fx.call(() -> new Appearance(theme));
        var threads = new Threads(this::execute, Platform::runLater, notices::reportError);
        model =
                Fx.call(() ->
                        new WorkbenchViewModel(
                                BackendServices.production().withSeed(0),
                                settings,
                                threads,
                                notices));
        // The search takes up to seconds, so a test that needs suspects turns them on.
        Fx.run(() -> model.explore().suspects().enabledProperty().set(false));
        stage = Fx.call(() -> show(width, height));
        await(model.library().loadingProperty(), loading -> !loading);
        until("the focus of the window", stage::isFocused);
        Fx.awaitPulses(3);
    }

    private void execute(Runnable task) {
        var _ =
                workAllowed.thenRunAsync(
                        task, DELAY_MILLIS == 0 ? pool : this::executeAfterRandomDelay);
    }

    /// Holds back all background work that starts during some actions, as a slow machine would.
    void whileBusy(Runnable actions) {
        workAllowed = new CompletableFuture<>();
        try {
            actions.run();
        } finally {
            workAllowed.complete(true);
        }
    }

    private synchronized void executeAfterRandomDelay(Runnable task) {
        CompletableFuture.delayedExecutor(
                        random.nextLong(DELAY_MILLIS), TimeUnit.MILLISECONDS, pool)
                .execute(task);
    }

    private Stage show(double width, double height) {
        Fonts.loadBundledFonts();
        var workbench = new Workbench(model, choosers, appearance);
        var newStage = new Stage();
        var scene = new Scene(workbench.root());
        workbench.installOnScene(scene);
        workbench.confirmOnClose(newStage, () -> {});
        newStage.setScene(scene);
        newStage.setX(0);
        newStage.setY(0);
        newStage.setWidth(width);
        newStage.setHeight(height);
        newStage.show();
        newStage.requestFocus();
        return newStage;
    }

    WorkbenchViewModel model() {
        return model;
    }

    Appearance appearance() {
        return appearance;
    }

    NoticesViewModel notices() {
        return notices;
    }

    /// Waits until the value satisfies the condition, and returns it.
    <T> T await(ObservableValue<T> value, Predicate<? super T> condition) {
        return Fx.await(value, condition, this::diagnostics);
    }

    /// Waits until the condition is true.
    void until(String description, BooleanSupplier condition) {
        Fx.until(description, condition, this::diagnostics);
    }

    /// Describes the window's state, for the failure message of a test that times out.
    private String diagnostics() {
        var source = model.source();
        return "focus=%s on %s, page=%s, source=%s dirty=%s starting with \"%s\", run=%s, notices=%s"
                .formatted(
                        stage.isFocused() ? "the window" : "nowhere",
                        stage.getScene().getFocusOwner(),
                        model.pageProperty().get(),
                        source.compilationStateProperty().get().getClass().getSimpleName(),
                        source.hasUnsavedChangesProperty().get(),
                        text().lines().findFirst().orElse(""),
                        model.searchRun().stateProperty().get().getClass().getSimpleName(),
                        notices.notices());
    }

    /// The text in the editor, as it will be saved.
    String text() {
        return model.source()
                .displayedFileProperty()
                .get()
                .map(file -> file.textProperty().get())
                .orElse("");
    }

    /// Opens a protocol of the library, a variant or a file, and waits until it is compiled.
    void open(String spec) {
        Fx.run(() -> model.open(spec));
        await(model.source().compilationStateProperty(), CompilationState.Ready.class::isInstance);
    }

    /// Puts a value into a field of the form.
    void setBound(String bound, String value) {
        Fx.run(() ->
                model.form().bounds().fieldsProperty().get().stream()
                        .filter(field -> field.name().equals(bound))
                        .forEach(field -> field.textProperty().set(value)));
    }

    /// Right-clicks the first matching node, and waits until the given menu is shown.
    void contextMenu(String selector, String menu) {
        awaitStableBounds(selector);
        Fx.run(() -> {
            var box = Nodes.screenBounds(node(selector));
            var robot = new Robot();
            robot.mouseMove(box.getCenterX(), box.getCenterY());
            robot.mouseClick(MouseButton.SECONDARY);
        });
        until(
                menu + " to be shown",
                () ->
                        Window.getWindows().stream()
                                .filter(ContextMenu.class::isInstance)
                                .anyMatch(
                                        each -> ("#" + ((ContextMenu) each).getId()).equals(menu)));
    }

    /// Saves a screenshot at another size, which may exceed the screen.
    void screenshot(String name, double width, double height) {
        Pictures.write(Fx.call(() -> Pictures.enlarged(stage, width, height)), name);
    }

    /// Presses and releases keys, the modifiers first, once the window has the focus.
    void press(KeyCode... keys) {
        until("the focus of the window", stage::isFocused);
        Fx.run(() -> {
            var robot = new Robot();
            List.of(keys).forEach(robot::keyPress);
            List.of(keys).reversed().forEach(robot::keyRelease);
        });
        Fx.awaitPulses(2);
    }

    /// Types letters, digits and hyphens.
    void type(String text) {
        text.chars()
                .mapToObj(c ->
                        c == '-'
                                ? KeyCode.MINUS
                                : KeyCode.getKeyCode(
                                        ("" + (char) c).toUpperCase(java.util.Locale.ROOT)))
                .forEach(this::press);
    }

    /// Types arbitrary characters into the first matching node.
    void typeInto(String selector, String text) {
        Fx.run(() ->
                text.chars()
                        .mapToObj(Character::toString)
                        .map(Nodes::keyTypedEvent)
                        .forEach(event -> Event.fireEvent(node(selector), event)));
        Fx.awaitPulses(2);
    }

    /// Clicks the centre of the first matching node, once its position is stable.
    void click(String selector) {
        awaitStableBounds(selector);
        Fx.run(() -> {
            var box = Nodes.screenBounds(node(selector));
            var robot = new Robot();
            robot.mouseMove(box.getCenterX(), box.getCenterY());
            robot.mouseClick(MouseButton.PRIMARY);
        });
        Fx.awaitPulses(2);
    }

    /// Drags the mouse from the left edge of one node to the right edge of another, which the
    /// selectors find.
    void drag(String from, String to) {
        awaitStableBounds(from);
        var robot = Fx.call(Robot::new);
        Fx.run(() -> {
            var box = Nodes.screenBounds(node(from));
            robot.mouseMove(box.getMinX() + 1, box.getCenterY());
            robot.mousePress(MouseButton.PRIMARY);
        });
        Fx.run(() -> {
            var box = Nodes.screenBounds(node(to));
            robot.mouseMove(box.getMaxX() - 1, box.getCenterY());
        });
        Fx.run(() -> robot.mouseRelease(MouseButton.PRIMARY));
        Fx.awaitPulses(2);
    }

    /// Returns the section of the manual that was opened last.
    String manual() {
        return choosers.manual;
    }

    /// Returns the folder that was last shown in the file manager.
    Optional<Path> shownFolder() {
        return choosers.shownFolder;
    }

    /// Makes the fake folder dialog return this folder.
    void chooseFolder(Path folder) {
        Fx.run(() -> choosers.folder = Optional.of(folder));
    }

    /// Makes the fake scenario dialog return this file.
    void chooseScenario(Path file) {
        Fx.run(() -> choosers.scenario = Optional.of(file));
    }

    /// Makes the fake file dialogs return these files, in order.
    void chooseFiles(Path... files) {
        Fx.run(() -> choosers.files.addAll(List.of(files)));
    }

    /// Requests closing the window, and asserts that it `stays` or `closes`.
    void close(String expectedOutcome) {
        Fx.run(() ->
                Event.fireEvent(stage, new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)));
        Fx.awaitPulses(2);
        assertEquals(expectedOutcome, isShown() ? "stays" : "closes");
    }

    boolean isShown() {
        return stage.isShowing();
    }

    /// True while the node is seen.
    boolean shows(String selector) {
        return find(selector).filter(Nodes::isShown).isPresent();
    }

    /// Clicks the first line of a list or tree that shows this text.
    void clickLine(String selector, String text) {
        var cell = new AtomicReference<Node>();
        until(
                "a line with " + text + " in " + selector,
                () -> {
                    cell.set(line(selector, text));
                    return cell.get() != null;
                });
        Fx.run(() -> cell.get().setId("clicked-line"));
        click("#clicked-line");
        Fx.run(() -> cell.get().setId(null));
    }

    /// Takes the first step with this text in the Actions tab.
    void clickAction(String text) {
        clickTab("Actions");
        clickLine(".choice-list", text);
    }

    /// Clicks the first row with this text in the Branches tab.
    void clickBranch(String text) {
        clickTab("Branches");
        clickLine(".visit-tree", text);
    }

    /// Chooses an item of the Explore page's More menu.
    void chooseMore(String text) {
        click("#explore-more");
        until("the menu", () -> MenuBarWindowTest.shownMenu().isPresent());
        MenuBarWindowTest.chooseInShownMenu(text);
        until("the menu to close", () -> MenuBarWindowTest.shownMenu().isEmpty());
        Fx.awaitPulses(2);
    }

    /// Chooses an item of that menu's submenu of comparisons.
    void compareWith(String text) {
        click("#explore-more");
        until("the menu", () -> MenuBarWindowTest.shownMenu().isPresent());
        MenuBarWindowTest.chooseInShownMenu("Compare with");
        Supplier<List<Window>> menus =
                () -> Window.getWindows().filtered(ContextMenu.class::isInstance);
        until("the submenu", () -> menus.get().size() == 2);
        Fx.awaitPulses(2);
        MenuBarWindowTest.clickItem((ContextMenu) Fx.call(() -> menus.get().getLast()), text);
        until("the menus to close", () -> menus.get().isEmpty());
    }

    /// Clicks the first enabled node that matches the selector.
    void clickEnabled(String selector) {
        until("an enabled " + selector, () -> enabled(selector).isPresent());
        Fx.run(() -> enabled(selector).ifPresent(node -> node.setId("enabled-node")));
        click("#enabled-node");
    }

    private Optional<Node> enabled(String selector) {
        return all(selector).stream().filter(node -> !node.isDisabled()).findFirst();
    }

    private @Nullable Node line(String selector, String text) {
        return find(selector).stream()
                .flatMap(list -> list.lookupAll(".cell").stream())
                .filter(node -> node.isVisible() && Nodes.containsText(node, text))
                .findFirst()
                .orElse(null);
    }

    /// Clicks a node, and waits until it has the focus, so that it receives the next keys.
    void clickInto(String selector) {
        click(selector);
        awaitFocus(selector);
    }

    /// Waits until the focus is on the node, or on a part of it.
    void awaitFocus(String selector) {
        until("the focus of " + selector, () -> holdsFocus(selector));
    }

    /// True when the focus is on the node, or on a part of it.
    boolean holdsFocus(String selector) {
        var focusOwner = stage.getScene().getFocusOwner();
        var target = find(selector);
        while (focusOwner != null && target.filter(focusOwner::equals).isEmpty()) {
            focusOwner = focusOwner.getParent();
        }
        return focusOwner != null;
    }

    /// Waits until the node is shown and enabled, and has the same bounds in two consecutive frames.
    private void awaitStableBounds(String selector) {
        var before = new AtomicReference<>(Optional.<Bounds>empty());
        until(
                selector + " at rest",
                () -> {
                    var bounds =
                            find(selector)
                                    .filter(node -> !node.isDisabled())
                                    .map(Nodes::screenBounds)
                                    .filter(box -> box.getWidth() > 0 && box.getHeight() > 0);
                    return bounds.equals(before.getAndSet(bounds)) && bounds.isPresent();
                });
    }

    /// Clicks the header of the tab with this name.
    void clickTab(String name) {
        until("a tab " + name, () -> tab(name).isPresent());
        Fx.run(() -> tab(name).ifPresent(tab -> tab.setId("clicked-tab")));
        click("#clicked-tab");
        Fx.run(() -> all("#clicked-tab").forEach(tab -> tab.setId(null)));
    }

    private Optional<Node> tab(String name) {
        return all(".tab-label").stream()
                .filter(tab -> name.equals(((Labeled) tab).getText()))
                .findFirst();
    }

    /// Returns all visible nodes that match the selector.
    List<Node> all(String selector) {
        return stage.getScene().getRoot().lookupAll(selector).stream()
                .filter(Nodes::isShown)
                .toList();
    }

    /// Shows one of the tabs beside the sequence diagram.
    void tab(int index) {
        ((TabPane) node(".state-tabs")).getSelectionModel().select(index);
    }

    /// Returns the text of the first label that matches the selector.
    String text(String selector) {
        return Fx.call(() -> ((Labeled) node(selector)).getText());
    }

    Node node(String selector) {
        return find(selector).orElseThrow(() -> new AssertionError("no such node: " + selector));
    }

    /// Returns the first visible node that matches the CSS selector.
    private Optional<Node> find(String selector) {
        return all(selector).stream().findFirst();
    }

    /// Saves a screenshot of the window.
    void screenshot(String name) {
        until("the arrival of moving packets", () -> !shows(".packet-in-motion"));
        Fx.awaitPulses(4);
        var image = Fx.call(() -> stage.getScene().snapshot(null));
        Pictures.write(image, name);
    }

    /// Also detaches the scene, because the headless platform retains every window.
    @Override
    public void close() {
        Fx.run(() -> {
            stage.close();
            stage.setScene(null);
            stage.setOnCloseRequest(null);
        });
        Fx.run(() -> model.searchRun().stopSearch());
        Fx.run(() -> model.cluster().close());
        pool.shutdownNow();
        styleWarnings.close();
    }

    /// Types text key by key. Each event goes to the node that has the focus at that moment, and
    /// background results may arrive between any two keys. A line break is the Enter key.
    void typeKeys(String text) {
        until("the focus of the window", stage::isFocused);
        text.codePoints()
                .forEach(character -> Fx.run(() -> Keystrokes.type(stage.getScene(), character)));
        Fx.awaitPulses(2);
    }
}
