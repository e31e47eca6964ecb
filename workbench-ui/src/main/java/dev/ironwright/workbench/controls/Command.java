package dev.ironwright.workbench.controls;

import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.stream.Collectors;

/// A user action that can be bound to buttons, menu items and keyboard shortcuts.
///
/// @param shortcuts the shortcuts, primary shortcut first
public record Command(
        String name,
        Feather icon,
        List<String> shortcuts,
        ObservableBooleanValue enabled,
        Runnable action) {

    public Command {
        shortcuts = List.copyOf(shortcuts);
    }

    /// Creates a command that is always enabled.
    public Command(String name, Feather icon, List<String> shortcuts, Runnable action) {
        this(name, icon, shortcuts, Bindings.createBooleanBinding(() -> true), action);
    }

    /// Runs the action if the command is enabled.
    public void run() {
        if (enabled.get()) {
            action.run();
        }
    }

    /// A flat button with the icon alone.
    public Button createIconButton() {
        var button = Buttons.iconButton(icon, tooltipText(), this::run);
        button.disableProperty().bind(Bindings.not(enabled));
        return button;
    }

    /// A button with icon and name.
    public Button createButton() {
        var button = Buttons.labelledButton(icon, name, tooltipText(), this::run);
        button.disableProperty().bind(Bindings.not(enabled));
        return button;
    }

    /// Creates a menu item that shows the primary shortcut.
    public MenuItem createMenuItem() {
        var menuItem = new MenuItem(name, Icons.of(icon));
        menuItem.getStyleClass().add("command-item");
        menuItem.setOnAction(_ -> run());
        menuItem.disableProperty().bind(Bindings.not(enabled));
        shortcuts.stream()
                .findFirst()
                .map(KeyCombination::valueOf)
                .ifPresent(menuItem::setAccelerator);
        return menuItem;
    }

    /// Registers the shortcuts in a scene.
    public void installShortcuts(Scene scene) {
        shortcuts.forEach(shortcut ->
                scene.getAccelerators().put(KeyCombination.valueOf(shortcut), this::run));
    }

    private String tooltipText() {
        return shortcuts.isEmpty()
                ? name
                : name
                        + " ("
                        + shortcuts.stream()
                                .map(shortcut -> KeyCombination.valueOf(shortcut).getDisplayText())
                                .collect(Collectors.joining(" or "))
                        + ")";
    }
}
