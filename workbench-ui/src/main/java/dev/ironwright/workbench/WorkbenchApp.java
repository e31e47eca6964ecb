package dev.ironwright.workbench;

import dev.ironwright.workbench.services.CourseService;

import javafx.application.Application;

import java.util.Optional;

/// The workbench's entry point. It is a separate class because the Java launcher cannot start
/// an [Application] subclass when JavaFX is on the class path.
public final class WorkbenchApp {

    /// JavaFX instantiates the application itself, and passes only strings to it.
    private static volatile Optional<CourseService> launchedCourse = Optional.empty();

    private WorkbenchApp() {}

    /// Opens the window with lessons and labs. The arguments are those of [#main].
    public static void launch(CourseService course, String... args) {
        launchedCourse = Optional.of(course);
        main(args);
    }

    static Optional<CourseService> launchedCourse() {
        return launchedCourse;
    }

    /// Opens the window and returns when it is closed.
    ///
    /// @param args optionally a built-in protocol, `.java` file, folder or jar to open;
    /// optionally followed by a folder of step logs to check; `--hunt=true` starts a manual
    /// bug hunt
    public static void main(String[] args) {
        Application.launch(WorkbenchApplication.class, args);
    }
}
