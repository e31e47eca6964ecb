package dev.ironwright.reports;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Removes the folders of the author's machine from text that others will read.
public final class LocalPaths {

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

    /// Reduces each path to its last name, in the lines that are Ironwright commands. The result
    /// has POSIX syntax on every platform.
    public static String removeFromCommands(String text) {
        return removeFromCommands(text, Shell.current());
    }

    static String removeFromCommands(String text, Shell shell) {
        return COMMAND_ARGUMENTS
                .matcher(text)
                .replaceAll(match -> {
                    var program = match.group(1).replace('\\', '/');
                    var arguments = removeFromArguments(match.group(2), shell);
                    return Matcher.quoteReplacement(program + arguments);
                });
    }

    private static String removeFromArguments(String arguments, Shell shell) {
        var words = new ArrayList<String>();
        for (var word : shell.split(arguments)) {
            words.add(
                    switch (words.isEmpty() ? "" : words.getLast()) {
                        case "--set", "--until" -> shell.toPosix(word, UnaryOperator.identity());
                        case "--class-path" ->
                                lastNames(shell.toPosix(word, LocalPaths::toPosixClassPath));
                        default -> lastName(shell.toPosix(word, path -> path.replace('\\', '/')));
                    });
        }
        return String.join(" ", words);
    }

    /// Drops the drive letters, whose colons would separate entries.
    private static String toPosixClassPath(String windowsClassPath) {
        var withSlashes = windowsClassPath.replace('\\', '/');
        return withSlashes.replaceAll("(^|;)[A-Za-z]:/", "$1/").replace(';', ':');
    }

    private static String lastNames(String classPath) {
        return Splitter.on(':')
                .splitToStream(classPath)
                .map(LocalPaths::lastName)
                .collect(Collectors.joining(":"));
    }

    private static String lastName(String shellWord) {
        return shellWord.replaceFirst("^(\\$?'|\")?.*[/\\\\](?=[^/'\"])", "$1");
    }
}
