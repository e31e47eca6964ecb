package dev.ironwright.workbench.explore;

import javafx.application.Platform;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Adds a filter field to a long menu. Enter activates the first matching item.
final class FilteredItems {

    private static final int MAX_ITEMS_WITHOUT_FILTER = 6;

    private FilteredItems() {}

    static List<MenuItem> of(List<MenuItem> items) {
        if (items.size() <= MAX_ITEMS_WITHOUT_FILTER) {
            return items;
        }
        var filter = new TextField();
        filter.setId("menu-filter");
        filter.setPromptText("Filter");
        filter.textProperty()
                .subscribe(text -> {
                    var searchTerms = text.toLowerCase(Locale.ROOT).strip().split("\\s+");
                    items.forEach(item -> item.setVisible(matchesAll(item, searchTerms)));
                });
        filter.setOnAction(_ ->
                items.stream()
                        .filter(MenuItem::isVisible)
                        .findFirst()
                        .ifPresent(item -> {
                            item.getParentPopup().hide();
                            item.fire();
                        }));
        var menuItems = new ArrayList<MenuItem>();
        menuItems.add(new CustomMenuItem(filter, false));
        menuItems.addAll(items);
        // The menu takes the focus when it opens.
        Platform.runLater(filter::requestFocus);
        return menuItems;
    }

    private static boolean matchesAll(MenuItem item, String... searchTerms) {
        var text = item.getText().toLowerCase(Locale.ROOT);
        return Stream.of(searchTerms).allMatch(text::contains);
    }
}
