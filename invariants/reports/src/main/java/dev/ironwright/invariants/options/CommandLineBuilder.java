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
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cf}]");

    private final String command;
    private final List<String> arguments = new ArrayList<>();

    /// @param command such as `check`
    public CommandLineBuilder(String command) {
        this.command = command;
    }

    public CommandLineBuilder parameter(String value) {
        arguments.add(value);
        return this;
    }

    /// Adds an option if it has a value.
    public CommandLineBuilder option(String name, Optional<?> value) {
        value.ifPresent(presentValue -> parameter(name).parameter(presentValue.toString()));
        return this;
    }

    /// Adds the `--class-path` option, unless there are no entries.
    public CommandLineBuilder classPath(List<Path> entries) {
        var joined =
                entries.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        return entries.isEmpty() ? this : parameter("--class-path").parameter(joined);
    }

    /// Adds options. An empty value stands for an option that takes none.
    public CommandLineBuilder options(Map<String, String> options) {
        options.forEach((name, value) ->
                parameter(name).arguments.addAll(value.isEmpty() ? List.of() : List.of(value)));
        return this;
    }

    /// Adds a `--set` option for each bound.
    public CommandLineBuilder settings(Map<String, String> settings) {
        settings.forEach((name, value) -> parameter("--set").parameter(name + "=" + value));
        return this;
    }

    /// Adds an option once for each value.
    public CommandLineBuilder all(String name, List<String> values) {
        values.forEach(value -> parameter(name).parameter(value));
        return this;
    }

    /// Returns the arguments after the command, without quoting.
    public List<String> words() {
        return List.copyOf(arguments);
    }

    @Override
    public String toString() {
        return startingWith(Program.COMMAND);
    }

    /// Returns the command line with the given name for the program.
    public String startingWith(String program) {
        return arguments.stream()
                .map(CommandLineBuilder::quoted)
                .collect(Collectors.joining(" ", program + " " + command + " ", ""));
    }

    private static String quoted(String argument) {
        if (NEEDS_NO_QUOTES.matcher(argument).matches()) {
            return argument;
        }
        return INVISIBLE.matcher(argument).find()
                ? "$'" + escaped(argument) + "'"
                : "'" + argument.replace("'", "'\\''") + "'";
    }

    /// Escapes a word for the shell's `$'…'` quoting, so that the command stays on one line.
    private static String escaped(String argument) {
        var backslashed = argument.replace("\\", "\\\\").replace("'", "\\'");
        return INVISIBLE
                .matcher(backslashed)
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }
}
