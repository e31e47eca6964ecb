package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.hosts.HostsView;
import dev.ironwright.workbench.trace.StepFinder;

import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ListView;
import javafx.scene.control.Slider;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys that move along the active branch, from anywhere on the Explore page.

record StepKeys(ExploreViewModel viewModel) implements EventHandler<KeyEvent> {

    @Override
    public void handle(KeyEvent event) {
        if (!viewModel.presentationModeProperty().get() && !event.isShiftDown()) {
            actionOf(event)
                    .ifPresent(action -> {
                        action.run();
                        event.consume();
                    });
        }
    }

    private Optional<Runnable> actionOf(KeyEvent event) {
        var trace = viewModel.traceViewModel();
        var key = event.getCode();
        if (event.isAltDown()) {
            // Otherwise, the menu's shortcut steps back.
            return key == KeyCode.LEFT
                            && trace.valueOrigins().canGoBackProperty().get()
                            && !(event.getTarget() instanceof TextInputControl)
                    ? Optional.of(trace.valueOrigins()::goBack)
                    : Optional.empty();
        }
        if (event.isShortcutDown()) {
            return key == KeyCode.UP || key == KeyCode.DOWN
                    ? Optional.of(() -> trace.goToWatchChange(key == KeyCode.DOWN))
                    : Optional.empty();
        }
        if (event.isControlDown() || event.isMetaDown() || isNeededByTarget(event)) {
            return Optional.empty();
        }
        var branches = viewModel.branches();
        return switch (key) {
            case UP, LEFT -> Optional.of(branches::goBack);
            case DOWN, RIGHT -> Optional.of(branches::goForward);
            case HOME -> Optional.of(viewModel::goToInitialState);
            case END -> Optional.of(branches::goToLastState);
            default -> Optional.empty();
        };
    }

    /// Returns true if the focus is in a control that moves its own selection with these keys.
    private static boolean isNeededByTarget(KeyEvent event) {
        return event.getTarget() instanceof Node target
                && Stream.iterate(target, Objects::nonNull, Node::getParent)
                        .anyMatch(node ->
                                switch (node) {
                                    case TextInputControl _,
                                            ComboBoxBase<?> _,
                                            Slider _,
                                            TreeView<?> _,
                                            HostsView _ ->
                                            true;
                                    case ListView<?> list ->
                                            !(list.getParent() instanceof StepFinder);
                                    default -> false;
                                });
    }
}
