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

    private static final Pattern PLAIN = Pattern.compile("[\\w./:=,@%+-]+");

    /// Controls, line separators and marks of direction.
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cf}]");

    private final String command;
    private final List<String> words = new ArrayList<>();

    /// @param command such as `check`
    public CommandLineBuilder(String command) {
        this.command = command;
    }

    public CommandLineBuilder parameter(String value) {
        words.add(value);
        return this;
    }

    /// An option with its value, unless it has none.
    public CommandLineBuilder option(String name, Optional<?> value) {
        value.ifPresent(given -> parameter(name).parameter(given.toString()));
        return this;
    }

    /// The `--class-path` option, unless there are no entries.
    public CommandLineBuilder classPath(List<Path> entries) {
        var joined =
                entries.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        return entries.isEmpty() ? this : parameter("--class-path").parameter(joined);
    }

    /// Options with their values, which are empty for those that take none.
    public CommandLineBuilder options(Map<String, String> options) {
        options.forEach((name, value) ->
                parameter(name).words.addAll(value.isEmpty() ? List.of() : List.of(value)));
        return this;
    }

    /// The bounds of the model.
    public CommandLineBuilder settings(Map<String, String> settings) {
        settings.forEach((name, value) -> parameter("--set").parameter(name + "=" + value));
        return this;
    }

    /// An option that is repeated for each of these.
    public CommandLineBuilder all(String name, List<String> values) {
        values.forEach(value -> parameter(name).parameter(value));
        return this;
    }

    /// What follows the command, as a shell hands it over.
    public List<String> words() {
        return List.copyOf(words);
    }

    @Override
    public String toString() {
        return startingWith(Program.COMMAND);
    }

    /// Returns the command line with the given name for the program.
    public String startingWith(String program) {
        return words.stream()
                .map(CommandLineBuilder::quoted)
                .collect(Collectors.joining(" ", program + " " + command + " ", ""));
    }

    private static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return UNSEEN.matcher(word).find()
                ? "$'" + escaped(word) + "'"
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /// As `$'…'` of a shell has it, so that the command line stays one line.
    private static String escaped(String word) {
        var quotes = word.replace("\\", "\\\\").replace("'", "\\'");
        return UNSEEN.matcher(quotes)
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }
}
