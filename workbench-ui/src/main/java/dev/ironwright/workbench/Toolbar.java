package dev.ironwright.workbench;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.theme.Theme;

import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Separator;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

import java.util.Locale;

/// The row at the top of the window, with the menu bar, run controls and page selector.
final class Toolbar extends HBox {

    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("compact");

    /// Below this width, the page icons and the theme button are omitted.
    private static final double FULL_WIDTH = 1200;

    private final WorkbenchViewModel model;
    private final Commands commands;

    Toolbar(WorkbenchViewModel model, Commands commands, MainMenu menus, Appearance appearance) {
        this.model = model;
        this.commands = commands;
        getStyleClass().add("toolbar");
        setAlignment(Pos.CENTER_LEFT);
        var run = commands.runs().start().button();
        run.getStyleClass().addAll(Styles.ACCENT, "run-button");
        var start = commands.pages().start().iconButton();
        start.setId("page-start");
        var theme = themeButton(appearance);
        getChildren()
                .addAll(
                        commands.views().library().iconButton(),
                        menus,
                        separator(),
                        commands.files().save().iconButton(),
                        run,
                        pauseButton(),
                        commands.runs().stop().iconButton(),
                        Panes.spacer(),
                        start,
                        pages(),
                        theme);
        widthProperty()
                .map(width -> width.doubleValue() < FULL_WIDTH)
                .subscribe(compact -> {
                    pseudoClassStateChanged(COMPACT, compact);
                    Panes.show(theme, !compact);
                });
    }

    private static Separator separator() {
        return new Separator(Orientation.VERTICAL);
    }

    /// Creates the pause button, which shows a play icon while the search is paused.
    private Button pauseButton() {
        var button = commands.runs().pause().iconButton();
        model.run()
                .paused()
                .subscribe(paused ->
                        ((FontIcon) button.getGraphic())
                                .setIconCode(paused ? Feather.PLAY_CIRCLE : Feather.PAUSE));
        return button;
    }

    private HBox pages() {
        var group = new ToggleGroup();
        var box =
                new HBox(
                        page(commands.pages().model(), Page.MODEL, group, Styles.LEFT_PILL),
                        page(commands.pages().search(), Page.SEARCH, group, Styles.CENTER_PILL),
                        page(commands.pages().trace(), Page.TRACE, group, Styles.CENTER_PILL),
                        page(commands.pages().explore(), Page.EXPLORE, group, Styles.CENTER_PILL),
                        page(commands.pages().claims(), Page.CLAIMS, group, Styles.CENTER_PILL),
                        page(commands.pages().cluster(), Page.CLUSTER, group, Styles.RIGHT_PILL));
        box.setAlignment(Pos.CENTER);
        box.getStyleClass().add("pages");
        return box;
    }

    private ToggleButton page(Command command, Page page, ToggleGroup group, String shape) {
        var button = new ToggleButton(command.name(), Icons.of(command.icon()));
        button.setToggleGroup(group);
        button.getStyleClass().addAll(shape, "page-button");
        button.setId("page-" + command.name().toLowerCase(Locale.ROOT));
        button.setMinWidth(USE_PREF_SIZE);
        Buttons.setHelp(button, command.name() + " (" + command.keys().getFirst() + ")");
        button.setOnAction(_ -> {
            button.setSelected(true);
            command.run();
        });
        model.pageProperty().subscribe(current -> button.setSelected(current == page));
        return button;
    }

    private Button themeButton(Appearance appearance) {
        var button = commands.views().theme().iconButton();
        appearance
                .themeProperty()
                .subscribe(current ->
                        ((FontIcon) button.getGraphic())
                                .setIconCode(current == Theme.LIGHT ? Feather.MOON : Feather.SUN));
        return button;
    }
}
