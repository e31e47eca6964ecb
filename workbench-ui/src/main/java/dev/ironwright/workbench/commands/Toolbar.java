package dev.ironwright.workbench.commands;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;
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

import java.util.List;
import java.util.Locale;

/// The row at the top of the window, with the menu bar, run controls and page selector.
public final class Toolbar extends HBox {

    private static final PseudoClass COMPACT_PSEUDO_CLASS = PseudoClass.getPseudoClass("compact");

    /// Below this width, the page icons and the theme button are omitted.
    private static final double MIN_FULL_LAYOUT_WIDTH = 1260;

    /// Below this width, the menus replace the buttons for the library, saving and pausing.
    private static final double MIN_COMPACT_LAYOUT_WIDTH = 960;

    private final WorkbenchViewModel workbench;
    private final WorkbenchCommands commands;

    public Toolbar(
            WorkbenchViewModel workbench,
            WorkbenchCommands commands,
            MainMenu mainMenu,
            Appearance appearance) {
        this.workbench = workbench;
        this.commands = commands;
        getStyleClass().add("toolbar");
        setAlignment(Pos.CENTER_LEFT);
        var runButton = commands.runCommands().check().createButton();
        runButton.getStyleClass().addAll(Styles.ACCENT, "run-button");
        var startPageButton = commands.pageCommands().showStartPage().createIconButton();
        startPageButton.setId("page-start");
        var themeButton = themeButton(appearance);
        var libraryButton = commands.viewCommands().toggleLibrary().createIconButton();
        var separator = new Separator(Orientation.VERTICAL);
        var saveButton = commands.fileCommands().save().createIconButton();
        var pauseButton = pauseButton();
        var secondaryControls = List.of(libraryButton, separator, saveButton, pauseButton);
        getChildren()
                .addAll(
                        libraryButton,
                        mainMenu,
                        separator,
                        saveButton,
                        runButton,
                        pauseButton,
                        commands.runCommands().stopSearch().createIconButton(),
                        Panes.spacer(),
                        startPageButton,
                        createPageSelector(),
                        themeButton);
        widthProperty()
                .map(width -> width.doubleValue() < MIN_FULL_LAYOUT_WIDTH)
                .subscribe(isCompact -> {
                    pseudoClassStateChanged(COMPACT_PSEUDO_CLASS, isCompact);
                    Panes.setShown(themeButton, !isCompact);
                });
        widthProperty()
                .map(width -> width.doubleValue() >= MIN_COMPACT_LAYOUT_WIDTH)
                .subscribe(hasRoom -> secondaryControls.forEach(it -> Panes.setShown(it, hasRoom)));
    }

    /// Creates the pause button, which shows a play icon while the search is paused.
    private Button pauseButton() {
        var button = commands.runCommands().pauseSearch().createIconButton();
        workbench
                .searchRun()
                .isPaused()
                .subscribe(isPaused ->
                        ((FontIcon) button.getGraphic())
                                .setIconCode(isPaused ? Feather.PLAY : Feather.PAUSE));
        return button;
    }

    private HBox createPageSelector() {
        var toggleGroup = new ToggleGroup();
        var pageButtons =
                new HBox(
                        createPageButton(
                                commands.pageCommands().showModelPage(),
                                Page.MODEL,
                                toggleGroup,
                                Styles.LEFT_PILL),
                        createPageButton(
                                commands.pageCommands().showSearchPage(),
                                Page.SEARCH,
                                toggleGroup,
                                Styles.CENTER_PILL),
                        createPageButton(
                                commands.pageCommands().showExplorePage(),
                                Page.EXPLORE,
                                toggleGroup,
                                Styles.CENTER_PILL),
                        createPageButton(
                                commands.pageCommands().showClaimsPage(),
                                Page.CLAIMS,
                                toggleGroup,
                                Styles.CENTER_PILL),
                        createPageButton(
                                commands.pageCommands().showClusterPage(),
                                Page.CLUSTER,
                                toggleGroup,
                                Styles.RIGHT_PILL));
        pageButtons.setAlignment(Pos.CENTER);
        pageButtons.getStyleClass().add("pages");
        return pageButtons;
    }

    private ToggleButton createPageButton(
            Command command, Page page, ToggleGroup toggleGroup, String pillStyleClass) {
        var button = new ToggleButton(command.name(), Icons.of(command.icon()));
        button.setToggleGroup(toggleGroup);
        button.getStyleClass().addAll(pillStyleClass, "page-button");
        button.setId("page-" + page.name().toLowerCase(Locale.ROOT));
        button.setMinWidth(USE_PREF_SIZE);
        Buttons.setHelpText(button, command.name() + " (" + command.shortcuts().getFirst() + ")");
        button.setOnAction(_ -> {
            button.setSelected(true);
            command.run();
        });
        workbench.pageProperty().subscribe(currentPage -> button.setSelected(currentPage == page));
        return button;
    }

    private Button themeButton(Appearance appearance) {
        var button = commands.viewCommands().toggleTheme().createIconButton();
        appearance
                .themeProperty()
                .subscribe(currentTheme ->
                        ((FontIcon) button.getGraphic())
                                .setIconCode(
                                        currentTheme == Theme.LIGHT ? Feather.MOON : Feather.SUN));
        return button;
    }
}
