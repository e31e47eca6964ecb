package dev.ironwright.workbench.platform;

/// The keyboard shortcuts that a text mentions, or that differ on macOS. A command and the
/// texts about it use the same constant, so that both fit the platform.
public enum Shortcut {
    NEW_PROTOCOL("Shortcut+N"),
    NEW_FILE("Shortcut+Shift+N"),
    OPEN_FILE("Shortcut+O"),
    SAVE("Shortcut+S"),
    UNDO("Shortcut+Z"),
    REDO("Shortcut+Shift+Z"),
    GO_TO("Shortcut+G"),
    SEARCH_LIBRARY("Shortcut+L"),
    LATEST_TRACE("Shortcut+3"),
    TOGGLE_CODE("F3"),
    TOGGLE_SIDEBAR("Shift+F3"),
    STEP_BACK("Alt+Left"),
    STEP_FORWARD("Alt+Right"),
    RANDOM_STEP("Shortcut+R"),
    PLAY("Shortcut+P"),
    DELIVER_ALL("Shortcut+D"),
    RUN_UNTIL_QUIET("Shortcut+U"),
    EDIT_NETWORK("Shortcut+K"),
    /// Uses Ctrl on macOS too, where Cmd+Space opens Spotlight.
    COMPLETE("Ctrl+Space"),
    /// On macOS, Cmd+H hides the application.
    REPLACE("Shortcut+H", "Shortcut+Alt+F"),
    /// On macOS, Cmd+F5 starts VoiceOver.
    CHECK_FROM_HERE("Shortcut+F5", "Shortcut+Shift+F5"),
    /// On macOS, F11 shows the desktop.
    FULL_SCREEN("F11", "Ctrl+Shortcut+F"),
    PRESENT("Shift+F11", "Shortcut+Shift+P");

    private static final boolean IS_MAC = System.getProperty("os.name", "").startsWith("Mac");

    private final String usualKeys;
    private final String macKeys;

    Shortcut(String keys) {
        this(keys, keys);
    }

    Shortcut(String usualKeys, String macKeys) {
        this.usualKeys = usualKeys;
        this.macKeys = macKeys;
    }

    /// Returns the keys in the syntax of `KeyCombination.valueOf`.
    public String keys() {
        return keys(IS_MAC);
    }

    String keys(boolean isMac) {
        return isMac ? macKeys : usualKeys;
    }

    /// Returns the keys as the user knows them, such as `Ctrl+S` or `Cmd+S`.
    public String text() {
        return describe(keys(), IS_MAC);
    }

    /// Returns a description followed by the keys in parentheses.
    public String label(String description) {
        return description + " (" + text() + ")";
    }

    /// Names an input whose handler tests `isShortcutDown`, such as `Ctrl+click` for `click`.
    public static String withModifier(String input) {
        return describe("Shortcut+" + input, IS_MAC);
    }

    static String describe(String keys, boolean isMac) {
        return isMac
                ? keys.replace("Shortcut+", "Cmd+").replace("Alt+", "Option+")
                : keys.replace("Shortcut+", "Ctrl+");
    }
}
