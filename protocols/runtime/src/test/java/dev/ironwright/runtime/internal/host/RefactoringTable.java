package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.TextDigest;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the table of [Refactorings] between two exports that behave identically.
///
/// The arguments are the server's class name, and the class folders of the released export and of
/// the current one.
final class RefactoringTable {
    private static final Pattern LINE = Pattern.compile(".{1,72}");
    private static final String CONTINUATION = "\\\n  ";

    private RefactoringTable() {}

    public static void main(String[] arguments) throws Exception {
        System.out.print(between(arguments[0], Path.of(arguments[1]), Path.of(arguments[2])));
    }

    static String between(String server, Path released, Path current) throws Exception {
        var before = describe(server, released);
        var after = describe(server, current);
        var entries = new TreeMap<String, String>();
        var changed =
                Stream.concat(before.stream(), after.stream())
                        .filter(it -> before.contains(it) != after.contains(it));
        for (var method : changed.sorted().toList()) {
            var file = method.replaceFirst("~/(\\w+).*", "$1");
            boolean isNew = after.contains(method);
            entries.merge(
                    file + (isNew ? Refactorings.CURRENT : Refactorings.EARLIER),
                    isNew ? TextDigest.of(method) : escape(method),
                    (first, next) -> first + "\\n" + CONTINUATION + next);
        }
        var text = new StringBuilder("# Written by Ironwright's RefactoringTable.\n");
        entries.forEach((key, value) -> text.append(key + " = " + CONTINUATION + value + "\n"));
        return text.toString();
    }

    private static String escape(String method) {
        return LINE.matcher(method)
                .results()
                .map(line -> line.group().replace("\\", "\\\\").replace("\1", "\\u0001"))
                .map(line -> line.startsWith(" ") ? "\\" + line : line)
                .collect(Collectors.joining(CONTINUATION));
    }

    private static Set<String> describe(String server, Path classes) throws Exception {
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            var type = loader.loadClass(server);
            return ReleasedDigest.describeModel(type).stream()
                    .map(Refactorings.of(type)::withoutPackage)
                    .collect(Collectors.toSet());
        }
    }
}
