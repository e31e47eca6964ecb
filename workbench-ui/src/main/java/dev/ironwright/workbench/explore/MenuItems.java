package dev.ironwright.workbench.explore;

import javafx.scene.control.MenuItem;

/// Creates the items of the Explore page's menus.

final class MenuItems {

    private MenuItems() {}

    static MenuItem of(String text, Runnable action) {
        var menuItem = new MenuItem(text);
        // An underscore is part of a name, not a mnemonic.
        menuItem.setMnemonicParsing(false);
        menuItem.setOnAction(_ -> action.run());
        return menuItem;
    }

    static MenuItem disabled(String text) {
        var menuItem = new MenuItem(text);
        menuItem.setDisable(true);
        return menuItem;
    }
}
