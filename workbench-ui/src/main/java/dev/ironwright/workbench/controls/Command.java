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
/// @param keys the shortcuts, primary shortcut first
public record Command(
        String name,
        Feather icon,
        List<String> keys,
        ObservableBooleanValue enabled,
        Runnable action) {

    public Command {
        keys = List.copyOf(keys);
    }

    /// Creates a command that is always enabled.
    public Command(String name, Feather icon, List<String> keys, Runnable action) {
        this(name, icon, keys, Bindings.createBooleanBinding(() -> true), action);
    }

    /// Runs the action if the command is enabled.
    public void run() {
        if (enabled.get()) {
            action.run();
        }
    }

    /// A flat button with the icon alone.
    public Button iconButton() {
        var button = Buttons.icon(icon, tip(), this::run);
        button.disableProperty().bind(Bindings.not(enabled));
        return button;
    }

    /// A button with icon and name.
    public Button button() {
        var button = Buttons.labelled(icon, name, tip(), this::run);
        button.disableProperty().bind(Bindings.not(enabled));
        return button;
    }

    /// Creates a menu item that shows the primary shortcut.
    public MenuItem menuItem() {
        var item = new MenuItem(name, Icons.of(icon));
        item.getStyleClass().add("command-item");
        item.setOnAction(_ -> run());
        item.disableProperty().bind(Bindings.not(enabled));
        keys.stream().findFirst().map(KeyCombination::valueOf).ifPresent(item::setAccelerator);
        return item;
    }

    /// Registers the shortcuts in a scene.
    public void install(Scene scene) {
        keys.forEach(each -> scene.getAccelerators().put(KeyCombination.valueOf(each), this::run));
    }

    private String tip() {
        return keys.isEmpty()
                ? name
                : name
                        + " ("
                        + keys.stream()
                                .map(key -> KeyCombination.valueOf(key).getDisplayText())
                                .collect(Collectors.joining(" or "))
                        + ")";
    }
}
