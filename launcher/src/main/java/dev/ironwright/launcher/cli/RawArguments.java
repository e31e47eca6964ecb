package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.Format;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Extracts the output format and model name from unparsed arguments, so that even usage errors
/// are reported in the requested format.
record RawArguments(List<String> words) {

    Format format() {
        var formatIndex = words.indexOf("--format");
        var formatValue =
                formatIndex >= 0 && formatIndex + 1 < words.size()
                        ? words.get(formatIndex + 1)
                        : "";
        return Arrays.stream(Format.values())
                .filter(format -> format == Format.JSON || format.isReport() && isCheck())
                .filter(format ->
                        formatValue.equals(format.word())
                                || words.contains("--format=" + format.word()))
                .findFirst()
                .orElse(Format.TEXT);
    }

    /// Returns true if the command is `check`, the only one that supports CI report formats.
    private boolean isCheck() {
        return words.getFirst().equals("check");
    }

    /// Returns the argument after the command name, unless it is an option.
    Optional<String> model() {
        return words.stream().skip(1).findFirst().filter(word -> !word.startsWith("-"));
    }
}
