package dev.ironwright.invariants.report;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Removes the folders of the author's machine from text that others will read.
public final class LocalPaths {

    private static final Pattern SHELL_WORD =
            Pattern.compile("(?:\\$'(?:[^'\\\\]|\\\\.)*+'|'[^']*'|\"[^\"]*\"|\\\\.|[^\\s'])++");
    private static final Pattern COMMAND_ARGUMENTS =
            Pattern.compile("(?m)^((?:Found by )?\\S*ironwright(?:\\.cmd)? )(.*)");

    private final Map<String, String> replacementsByPath =
            new TreeMap<>(Comparator.<String>reverseOrder());

    /// Collects the paths of a model's files and libraries, and the user's own folders.
    public LocalPaths(Loaded model) {
        for (var source : model.sources().files()) {
            if (new File(source.name()).isFile()) {
                replacementsByPath.put(source.name(), source.simpleName());
                addFile(Path.of(source.name()).toAbsolutePath().normalize());
            }
        }
        Loader.classPath(model.model()).forEach(this::addFile);
        addFolder(Path.of("").toAbsolutePath());
        var home = System.getProperty("user.home", "");
        if (home.length() > 1) {
            replacementsByPath.put(home, "~");
        }
    }

    private void addFile(Path file) {
        replacementsByPath.put(file.toString(), String.valueOf(file.getFileName()));
        addFolder(file.resolveSibling(""));
    }

    /// A top-level folder such as `/data` identifies no one, and may be a value of the model.
    private void addFolder(Path folder) {
        for (var path = folder; path.getNameCount() > 1; path = path.resolveSibling("")) {
            replacementsByPath.put(path.toString(), "…");
        }
    }

    /// Abbreviates the collected paths wherever they occur, a file before its folder.
    ///
    /// @param escape the escaping that was applied to the text
    public String removeFrom(String text, Function<String, String> escape) {
        var result = text;
        for (var entry : replacementsByPath.entrySet()) {
            var path = escape.apply(entry.getKey());
            if (result.contains(path)) {
                result =
                        result.replaceAll(
                                "(?<![\\w<])" + Pattern.quote(path) + "(?![\\w-])",
                                Matcher.quoteReplacement(escape.apply(entry.getValue())));
            }
        }
        return result;
    }

    /// Reduces each path to its last name, in the lines that are Ironwright commands.
    public static String removeFromCommands(String text) {
        return COMMAND_ARGUMENTS
                .matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                match.group(1) + removeFromArguments(match.group(2))));
    }

    private static String removeFromArguments(String arguments) {
        var words = new ArrayList<String>();
        for (var match : SHELL_WORD.matcher(arguments).results().toList()) {
            var word = match.group();
            words.add(
                    switch (words.isEmpty() ? "" : words.getLast()) {
                        case "--set", "--until" -> word;
                        case "--class-path" ->
                                Splitter.on(File.pathSeparator)
                                        .splitToStream(word)
                                        .map(LocalPaths::lastName)
                                        .collect(Collectors.joining(File.pathSeparator));
                        default -> lastName(word);
                    });
        }
        return String.join(" ", words);
    }

    private static String lastName(String shellWord) {
        return shellWord.replaceFirst("^(\\$?'|\")?.*[/\\\\](?=[^/'\"])", "$1");
    }
}
