package dev.ironwright.workbench;

import javafx.application.Application;

/// The workbench's entry point. It is a separate class because the Java launcher cannot start
/// an [Application] subclass when JavaFX is on the class path.
public final class WorkbenchApp {

    private WorkbenchApp() {}

    /// Opens the window and returns when it is closed.
    ///
    /// @param args optionally a built-in protocol, `.java` file, folder or jar to open;
    /// optionally followed by a folder of step logs to check; `--hunt=true` starts a manual
    /// bug hunt
    public static void main(String[] args) {
        Application.launch(WorkbenchApplication.class, args);
    }
}
