package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the Java files whose classes may change when the signatures of other classes do.
///
/// A file can reach a class only by naming it, or through the signatures of a class that it
/// reaches. It is searched as text, because a class file omits imports and the origins of some
/// constants. All names here are those of top-level classes, with slashes.
final class Dependents {

    private static final Pattern CLASS_NAME = Pattern.compile("dev/ironwright/[\\w/]+");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern BREAK_IN_NAME = Pattern.compile("\\s+(?=\\.)");

    private final Path root;
    private final List<SourceFile> javaFiles;

    /// For each class, the classes whose signatures mention it.
    private final Map<String, Set<String>> exposers = new HashMap<>();

    Dependents(Path root, List<SourceFile> javaFiles, Collection<CompiledClass> builtClasses) {
        this.root = root;
        this.javaFiles = javaFiles;
        for (var built : builtClasses) {
            if (!built.isLocal()) {
                var exposer = topLevelName(built);
                for (var names = CLASS_NAME.matcher(built.signatures()); names.find(); ) {
                    exposers.computeIfAbsent(names.group(), _ -> new HashSet<>()).add(exposer);
                }
            }
        }
    }

    static String topLevelName(CompiledClass compiled) {
        return compiled.name().split("\\$", 2)[0];
    }

    /// Returns the files that can reach one of the given classes.
    Set<SourceFile> of(Set<String> changedClasses) throws IOException {
        var packagesBySimpleName = new HashMap<String, Set<String>>();
        for (var name : withExposers(changedClasses)) {
            packagesBySimpleName
                    .computeIfAbsent(
                            name.substring(name.lastIndexOf('/') + 1), _ -> new HashSet<>())
                    .add(packageOf(name));
        }
        var dependents = new HashSet<SourceFile>();
        for (var file : javaFiles) {
            var text = Files.readString(file.in(root), StandardCharsets.ISO_8859_1);
            var packages = new HashSet<String>();
            for (var words = WORD.matcher(text); words.find(); ) {
                packages.addAll(packagesBySimpleName.getOrDefault(words.group(), Set.of()));
            }
            if (packages.contains(packageOf(file.name())) || mentionsAny(text, packages)) {
                dependents.add(file);
            }
        }
        return dependents;
    }

    private Set<String> withExposers(Set<String> classes) {
        var all = new HashSet<>(classes);
        for (var pending = new ArrayDeque<>(classes); !pending.isEmpty(); ) {
            for (var exposer : exposers.getOrDefault(pending.remove(), Set.of())) {
                if (all.add(exposer)) {
                    pending.add(exposer);
                }
            }
        }
        return all;
    }

    private static boolean mentionsAny(String text, Set<String> packages) {
        if (packages.isEmpty()) {
            return false;
        }
        var joined = BREAK_IN_NAME.matcher(text).replaceAll("");
        return packages.stream().anyMatch(joined::contains);
    }

    /// Returns the package of a class or file, with a dot after each part.
    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1).replace('/', '.');
    }
}
