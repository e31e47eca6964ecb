package dev.ironwright.workbench.trace;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import org.kordamp.ikonli.feather.Feather;

import java.time.format.DateTimeFormatter;

/// A menu for selecting a second trace to compare with the displayed one.
final class CompareMenu extends MenuButton {

    private static final String TIP = "Compare with another execution";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final TraceViewModel model;
    private final Command compareWithFile;

    /// @param compareWithFile the command that compares with a trace file
    CompareMenu(TraceViewModel model, Command compareWithFile) {
        super("", Icons.of(Feather.COLUMNS));
        this.model = model;
        this.compareWithFile = compareWithFile;
        setId("compare");
        getStyleClass()
                .addAll(Styles.BUTTON_ICON, Styles.FLAT, "tweak-no-arrow", "no-arrow", "icon-menu");
        setTooltip(Buttons.tooltip(TIP));
        setAccessibleText(TIP);
        model.choicesProperty().subscribe(this::rebuildItems);
        model.displayedTraceProperty().subscribe(this::rebuildItems);
        model.earlierProperty().subscribe(this::rebuildItems);
        model.comparison().comparedTraceProperty().subscribe(this::rebuildItems);
        rebuildItems();
    }

    private void rebuildItems() {
        getItems().clear();
        model.choicesProperty().get().stream()
                .filter(it -> model.displayedTraceProperty().get().filter(it::equals).isEmpty())
                .forEach(it -> add(it, ""));
        for (var earlierTrace : model.earlierProperty().get()) {
            add(earlierTrace.trace(), ", shown until " + TIME.format(earlierTrace.shownUntil()));
        }
        if (!getItems().isEmpty()) {
            getItems().add(new SeparatorMenuItem());
        }
        getItems().add(compareWithFile.menuItem());
        if (model.comparison().comparedTraceProperty().get().isPresent()) {
            var closeItem = new MenuItem("Close the comparison");
            closeItem.setOnAction(_ -> model.comparison().clear());
            getItems().add(closeItem);
        }
    }

    private void add(DisplayedTrace trace, String suffix) {
        var item = new MenuItem(name(trace) + suffix);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> model.compareWith(trace));
        getItems().add(item);
    }

    /// Returns a trace's label, such as `paxos violates Agreement, 18 steps`.
    static String name(DisplayedTrace trace) {
        return "%s %s, %d steps"
                .formatted(trace.subject().name(), trace.title(), trace.trace().length() - 1);
    }
}
