package dev.ironwright.invariants.options;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds a shell-quoted command line, such as the one that reproduces a run in the workbench.
public final class CommandLineBuilder {

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w./:=,@%+-]+");

    /// Control characters, line separators and format characters.
    private static final Pattern INVISIBLE_CHARACTER =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cf}]");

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
        return arguments.stream()
                .map(CommandLineBuilder::shellQuoted)
                .collect(Collectors.joining(" ", programName + " " + subcommand + " ", ""));
    }

    /// Returns an argument as one word of a shell command.
    public static String shellQuoted(String argument) {
        if (NEEDS_NO_QUOTES.matcher(argument).matches()) {
            return argument;
        }
        return INVISIBLE_CHARACTER.matcher(argument).find()
                ? "$'" + shellEscaped(argument) + "'"
                : "'" + argument.replace("'", "'\\''") + "'";
    }

    /// Escapes a word for the shell's `$'…'` quoting, so that the command stays on one line.
    private static String shellEscaped(String argument) {
        var backslashEscaped = argument.replace("\\", "\\\\").replace("'", "\\'");
        return INVISIBLE_CHARACTER
                .matcher(backslashEscaped)
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }

    public CommandLineBuilder addFlag(String name, boolean isSet) {
        return isSet ? addArgument(name) : this;
    }
}
