package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.theme.Appearance;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Commands for finding and renaming text, and for the window's layout, theme and zoom.
public record ViewCommands(
        List<Command> editCommands,
        List<Command> findCommands,
        List<Command> zoomCommands,
        Command toggleLibrary,
        Command toggleTheme,
        Command toggleFullScreen,
        Command togglePresentation,
        Command closeWindow) {
    /// The window operations that view commands invoke.
    public interface WindowActions {
        void findInSource();

        void replaceInSource();

        void renameSymbol();

        void goToLineOrStep();

        void searchLibrary();

        void toggleLibrary();

        void toggleFullScreen();

        void togglePresentationMode();

        void closeWindow();
    }

    public static ViewCommands of(WindowActions windowActions, Appearance appearance) {
        var toggleLibrary =
                new Command(
                        "Show or hide the library",
                        Feather.SIDEBAR,
                        List.of("Shortcut+B"),
                        windowActions::toggleLibrary);
        var toggleTheme =
                new Command(
                        "Light or dark theme",
                        Feather.MOON,
                        List.of("Shortcut+Shift+L"),
                        appearance::toggleTheme);
        var togglePresentation =
                new Command(
                        "Presentation mode",
                        Feather.MONITOR,
                        List.of(Shortcut.PRESENT.keys()),
                        windowActions::togglePresentationMode);
        var findCommands =
                List.of(
                        new Command(
                                "Go to a line or state",
                                Feather.HASH,
                                List.of(Shortcut.GO_TO.keys()),
                                windowActions::goToLineOrStep),
                        new Command(
                                "Search the library",
                                Feather.BOOK,
                                List.of(Shortcut.SEARCH_LIBRARY.keys()),
                                windowActions::searchLibrary));
        var toggleFullScreen =
                new Command(
                        "Full screen",
                        Feather.MAXIMIZE_2,
                        List.of(Shortcut.FULL_SCREEN.keys()),
                        windowActions::toggleFullScreen);
        var closeWindow =
                new Command("Close the window", Feather.X, List.of(), windowActions::closeWindow);
        return new ViewCommands(
                editCommands(windowActions),
                findCommands,
                zoomCommands(appearance),
                toggleLibrary,
                toggleTheme,
                toggleFullScreen,
                togglePresentation,
                closeWindow);
    }

    private static List<Command> editCommands(WindowActions windowActions) {
        return List.of(
                new Command(
                        "Find in the source",
                        Feather.SEARCH,
                        List.of("Shortcut+F"),
                        windowActions::findInSource),
                new Command(
                        "Replace in the source",
                        Feather.REFRESH_CW,
                        List.of(Shortcut.REPLACE.keys()),
                        windowActions::replaceInSource),
                new Command(
                        "Rename symbol", Feather.TYPE, List.of("F2"), windowActions::renameSymbol));
    }

    private static List<Command> zoomCommands(Appearance appearance) {
        return List.of(
                new Command(
                        "Zoom in",
                        Feather.ZOOM_IN,
                        List.of(
                                "Shortcut+Plus",
                                "Shortcut+Equals",
                                "Shortcut+Shift+Equals",
                                "Shortcut+Add"),
                        appearance::zoomIn),
                new Command(
                        "Zoom out",
                        Feather.ZOOM_OUT,
                        List.of("Shortcut+Minus", "Shortcut+Subtract"),
                        appearance::zoomOut),
                new Command(
                        "Reset zoom",
                        Feather.ROTATE_CCW,
                        List.of("Shortcut+0", "Shortcut+Numpad 0"),
                        () -> appearance.setZoomFactor(1)));
    }
}
