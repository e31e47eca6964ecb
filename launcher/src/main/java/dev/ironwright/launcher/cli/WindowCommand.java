package dev.ironwright.launcher.cli;

import com.google.common.base.Throwables;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.course.WindowCourse;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.workbench.WorkbenchApp;

import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The `window` command, which opens the graphical workbench. No other command loads JavaFX.
final class WindowCommand implements Command {

    private static final String HUNT_OPTION = "--hunt";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Opens the workbench window. This is the default command.",
                OptionSpecs.listOf(
                        OptionSpecs.flagOption(
                                HUNT_OPTION,
                                "exercise mode: hides counterexamples, so you"
                                        + " find the bug yourself")),
                List.of(
                        "window",
                        "window MyProtocol.java",
                        "window MyProtocol.java steps",
                        "window paxos:forgets-vote --hunt"),
                OptionSpecs.positionalParameter(
                        0,
                        "0..1",
                        OptionSpecs.MODEL_LABEL,
                        "a .java file, built-in protocol, trace or scenario to open"),
                OptionSpecs.positionalParameter(
                        1, "0..1", "DIR", "a folder of host logs to replay against the model"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var logFolder = options.positionalArgument(1).map(Path::of);
        return openWindow(
                Stream.of(
                                options.positionalArgument(0).stream(),
                                logFolder.map(Path::toString).stream(),
                                options
                                        .stringValue(ClassPathOption.NAME)
                                        .map(_ ->
                                                ClassPathOption.NAME
                                                        + "="
                                                        + ClassPathOption.absoluteClassPath(
                                                                options))
                                        .stream(),
                                options.hasOption(HUNT_OPTION)
                                        ? Stream.of(HUNT_OPTION + "=true")
                                        : Stream.<String>empty())
                        .flatMap(argumentStream -> argumentStream)
                        .toList(),
                console);
    }

    /// Opens the window and returns when it is closed.
    ///
    /// @param arguments the arguments for [WorkbenchApp]
    static ExitCode openWindow(List<String> arguments, Console console) {
        if (console.processEnvironment().display()
                == ProcessEnvironment.DisplayAvailability.MISSING) {
            return reportCannotOpen(missingDisplayMessage(console.processEnvironment()), console);
        }
        try {
            WorkbenchApp.launch(WindowCourse.included(), arguments.toArray(String[]::new));
            return ExitCode.OK;
        } catch (RuntimeException | LinkageError e) {
            var cause = Throwables.getRootCause(e);
            if (!isJavaFxStartupFailure(cause)) {
                throw e;
            }
            return reportCannotOpen(
                    toolkitFailureMessage(String.valueOf(cause.getMessage())), console);
        }
    }

    /// Returns true if JavaFX threw the exception because it cannot open the display or load
    /// its libraries.
    static boolean isJavaFxStartupFailure(Throwable exception) {
        var stackFrames = exception.getStackTrace();
        var throwingClassName = stackFrames.length == 0 ? "" : stackFrames[0].getClassName();
        return exception instanceof UnsatisfiedLinkError
                || throwingClassName.startsWith("com.sun.glass.")
                || throwingClassName.startsWith("com.sun.prism.")
                || throwingClassName.startsWith("com.sun.javafx.tk.");
    }

    private static String missingDisplayMessage(ProcessEnvironment environment) {
        return environment.environmentVariables().getOrDefault("WAYLAND_DISPLAY", "").isEmpty()
                ? "There is no display to open the window on: DISPLAY is not set."
                : "The window requires an X11 display, but only Wayland is available:"
                        + " install Xwayland and set DISPLAY, such as DISPLAY=:0.";
    }

    /// @param reason the message of JavaFX's exception
    static String toolkitFailureMessage(String reason) {
        var messagePrefix = "The window cannot be opened: " + reason.replaceAll("\\.+$", "") + ". ";
        if (reason.contains("DISPLAY")) {
            return messagePrefix
                    + "Set DISPLAY to an X server that you can access, such as DISPLAY=:0.";
        }
        return messagePrefix
                + "On Linux, the window requires GTK 3: install libgtk-3-0 (Debian,"
                + " Ubuntu) or gtk3 (Fedora, Arch).";
    }

    private static ExitCode reportCannotOpen(String reason, Console console) {
        console.printErr(LineWrapper.wrap(reason, "  "));
        console.printErr(
                List.of(
                        "These commands need no window:",
                        "  ./ironwright list                     lists the built-in protocols",
                        "  ./ironwright check two-phase-commit   checks a protocol",
                        "  ./ironwright simulate paxos           runs random simulations",
                        "  ./ironwright trace bug.itf.json       prints and replays a stored trace",
                        "  ./ironwright generate lock --out DIR  generates an implementation",
                        "  ./ironwright --help                   lists all commands"));
        return ExitCode.SYSTEM;
    }
}
