package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.TextDigest;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Lets a built-in service keep its [ReleasedDigest] after the refactorings up to 0.4.0. It
/// substitutes the released bytecode of each refactored method before that is hashed. A file's
/// entry applies only if all its methods match exactly, so an edit still changes the digest.
///
/// @param table for each refactored source file, `FILE.current` has the digests of its new and
///   changed methods, and `FILE.earlier` has a line for each method that they replace
/// @param packagePath the export's package, such as `com/acme/`
public record Refactorings(Properties table, String packagePath) {

    /// The name of the generated class with the table, in the project's `runtime` package.
    public static final String CLASS_NAME = "EarlierCode";

    static final String CURRENT = ".current";
    static final String EARLIER = ".earlier";

    static Refactorings of(Class<?> serverClass) {
        var name = serverClass.getPackageName() + ".runtime." + CLASS_NAME;
        var table = new Properties();
        try {
            var type = Class.forName(name, true, serverClass.getClassLoader());
            table.load(new StringReader((String) type.getField("TABLE").get(null)));
        } catch (ClassNotFoundException _) {
            // Only the exports of refactored samples have a table.
        } catch (ReflectiveOperationException | IOException e) {
            throw new IllegalStateException(
                    name + " was edited; delete it and generate it again", e);
        }
        return new Refactorings(table, CodeDescription.packagePathOf(serverClass));
    }

    /// Returns the descriptions of the methods before the refactorings. A refactoring is undone
    /// only if all its methods are present and unedited.
    SortedSet<String> undoIn(Set<String> descriptions) {
        var result = new TreeSet<>(descriptions);
        for (var key : table.stringPropertyNames()) {
            if (!key.endsWith(CURRENT)) {
                continue;
            }
            var file = key.substring(0, key.length() - CURRENT.length());
            var digests = table.getProperty(key).lines().toList();
            var refactored =
                    descriptions.stream()
                            .filter(it -> it.startsWith(packagePath + file))
                            .filter(it -> digests.contains(TextDigest.of(withoutPackage(it))))
                            .toList();
            if (refactored.size() == digests.size()) {
                refactored.forEach(result::remove);
                var earlier = table.getProperty(file + EARLIER, "");
                earlier.replace(CodeDescription.ANY_PACKAGE, packagePath)
                        .lines()
                        .forEach(result::add);
            }
        }
        return result;
    }

    /// Returns a description as the table has it, which is the same for every `--package`.
    String withoutPackage(String description) {
        return CodeDescription.withoutPackage(description, packagePath);
    }
}
