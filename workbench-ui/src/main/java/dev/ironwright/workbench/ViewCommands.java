package dev.ironwright.workbench;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.theme.Appearance;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Commands for finding and renaming text, and for the window's layout, theme and zoom.
record ViewCommands(
        List<Command> editCommands,
        List<Command> findCommands,
        List<Command> zoomCommands,
        Command library,
        Command theme,
        Command fullScreen,
        Command present,
        Command close) {
    /// The window operations that view commands invoke.
    interface Panes {
        void find();

        void replace();

        void rename();

        void findStep();

        void searchLibrary();

        void toggleLibrary();

        void toggleFullScreen();

        void togglePresenting();

        void closeWindow();
    }

    static ViewCommands of(Panes panes, Appearance appearance) {
        var library =
                new Command(
                        "Show or hide the library",
                        Feather.SIDEBAR,
                        List.of("Shortcut+B"),
                        panes::toggleLibrary);
        var theme =
                new Command(
                        "Light or dark theme",
                        Feather.MOON,
                        List.of("Shortcut+Shift+L"),
                        appearance::toggleTheme);
        var present =
                new Command(
                        "Presentation mode",
                        Feather.MONITOR,
                        List.of("Shift+F11"),
                        panes::togglePresenting);
        var editCommands =
                List.of(
                        new Command(
                                "Find in the source",
                                Feather.SEARCH,
                                List.of("Shortcut+F"),
                                panes::find),
                        new Command(
                                "Replace in the source",
                                Feather.EDIT_2,
                                List.of("Shortcut+H"),
                                panes::replace),
                        new Command("Rename symbol", Feather.EDIT_3, List.of("F2"), panes::rename));
        var findCommands =
                List.of(
                        new Command(
                                "Find a step of the trace",
                                Feather.HASH,
                                List.of("Shortcut+G"),
                                panes::findStep),
                        new Command(
                                "Search the library",
                                Feather.BOOK,
                                List.of("Shortcut+L"),
                                panes::searchLibrary));
        var fullScreen =
                new Command(
                        "Full screen", Feather.MAXIMIZE, List.of("F11"), panes::toggleFullScreen);
        var close = new Command("Close the window", Feather.X, List.of(), panes::closeWindow);
        return new ViewCommands(
                editCommands,
                findCommands,
                zoomCommands(appearance),
                library,
                theme,
                fullScreen,
                present,
                close);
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
                        () -> appearance.scale(1)));
    }
}
