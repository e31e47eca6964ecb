package dev.ironwright.workbench;

import javafx.application.Application;

/// The workbench's entry point. It is a separate class because the Java launcher cannot start
/// an [Application] subclass when JavaFX is on the class path.
public final class WorkbenchApp {

    private WorkbenchApp() {}

    /// Opens the window and returns when it is closed.
    ///
    /// @param args a built-in protocol's name, a `.java` file, a folder or a jar to open, or nothing; then a
    ///     folder with the logs of servers to follow through it, or nothing; `--hunt=true` when the bug of the
    ///     model is to be found by hand
    public static void main(String[] args) {
        Application.launch(WorkbenchApplication.class, args);
    }
}
