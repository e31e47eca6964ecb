package dev.ironwright.reports.options;

import dev.ironwright.protocols.internal.Shell;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Builds a command line for this platform's shell, such as the one that reproduces a run.
public final class CommandLineBuilder {

    private final String subcommand;
    private final List<String> arguments = new ArrayList<>();

    /// @param subcommand such as `check`
    public CommandLineBuilder(String subcommand) {
        this.subcommand = subcommand;
    }

    public CommandLineBuilder addArgument(String value) {
        arguments.add(value);
        return this;
    }

    public CommandLineBuilder addArguments(List<String> values) {
        arguments.addAll(values);
        return this;
    }

    /// Adds an option if it has a value.
    public CommandLineBuilder addOption(String name, Optional<?> value) {
        value.ifPresent(presentValue -> addArgument(name).addArgument(presentValue.toString()));
        return this;
    }

    /// Adds the `--class-path` option, unless there are no entries.
    public CommandLineBuilder addClassPath(List<Path> entries) {
        var joinedClassPath =
                entries.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        return entries.isEmpty() ? this : addArgument("--class-path").addArgument(joinedClassPath);
    }

    /// Adds options. An empty value stands for an option that takes none.
    public CommandLineBuilder addOptions(Map<String, String> options) {
        options.forEach((name, value) ->
                addArgument(name).arguments.addAll(value.isEmpty() ? List.of() : List.of(value)));
        return this;
    }

    /// Adds a `--set` option for each bound.
    public CommandLineBuilder addBoundSettings(Map<String, String> settings) {
        settings.forEach((name, value) -> addArgument("--set").addArgument(name + "=" + value));
        return this;
    }

    /// Adds an option once for each value.
    public CommandLineBuilder addRepeatedOption(String name, List<String> values) {
        values.forEach(value -> addArgument(name).addArgument(value));
        return this;
    }

    /// Returns the arguments after the command, without quoting.
    public List<String> arguments() {
        return List.copyOf(arguments);
    }

    @Override
    public String toString() {
        return formatWithProgramName(ProgramName.COMMAND);
    }

    /// Returns the command line with the given name for the program.
    public String formatWithProgramName(String programName) {
        return programName + " " + subcommand + " " + Shell.current().join(arguments);
    }

    public CommandLineBuilder addFlag(String name, boolean isSet) {
        return isSet ? addArgument(name) : this;
    }
}
