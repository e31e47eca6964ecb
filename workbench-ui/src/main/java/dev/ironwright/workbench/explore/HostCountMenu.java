package dev.ironwright.workbench.explore;

import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

import java.util.List;
import java.util.function.Supplier;

/// The submenu that restarts an exploration with more or fewer hosts.
public final class HostCountMenu extends Menu {

    /// A value of a bound that sets the number of hosts.
    public record Choice(String text, boolean isCurrent, Runnable restart) {}

    HostCountMenu(Supplier<List<Choice>> choices) {
        super("Number of hosts");
        setId("host-count");
        var placeholder = MenuItems.disabled("No bound of the open model sets it");
        // A menu without entries does not open, and so would never be filled.
        getItems().add(placeholder);
        setOnShowing(_ -> {
            var items = choices.get().stream().map(HostCountMenu::item).toList();
            getItems().setAll(items.isEmpty() ? List.of(placeholder) : items);
        });
    }

    private static MenuItem item(Choice choice) {
        return choice.isCurrent()
                ? MenuItems.disabled(choice.text() + " (shown)")
                : MenuItems.of(choice.text(), choice.restart());
    }
}
