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
final class MenuFilter {

    private static final int MAX_ITEMS_WITHOUT_FILTER = 6;

    private MenuFilter() {}

    static List<MenuItem> withFilterField(List<MenuItem> items) {
        if (items.size() <= MAX_ITEMS_WITHOUT_FILTER) {
            return items;
        }
        var filterField = new TextField();
        filterField.setId("menu-filter");
        filterField.setPromptText("Filter");
        filterField
                .textProperty()
                .subscribe(text -> {
                    var searchTerms = text.toLowerCase(Locale.ROOT).strip().split("\\s+");
                    items.forEach(item -> item.setVisible(matchesAllTerms(item, searchTerms)));
                });
        filterField.setOnAction(_ ->
                items.stream()
                        .filter(MenuItem::isVisible)
                        .findFirst()
                        .ifPresent(item -> {
                            item.getParentPopup().hide();
                            item.fire();
                        }));
        var itemsWithFilter = new ArrayList<MenuItem>();
        itemsWithFilter.add(new CustomMenuItem(filterField, false));
        itemsWithFilter.addAll(items);
        // The menu takes the focus when it opens.
        Platform.runLater(filterField::requestFocus);
        return itemsWithFilter;
    }

    private static boolean matchesAllTerms(MenuItem item, String... searchTerms) {
        var text = item.getText().toLowerCase(Locale.ROOT);
        return Stream.of(searchTerms).allMatch(text::contains);
    }
}
