package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which files an edit affects, and compiles only those.
final class PatchPlanner {

    /// The modules whose jars hold only their classes and resources, and whose code the build does
    /// not run. The others copy their sources, or take part in generating or rewriting classes.
    static final Set<String> PLAIN_MODULES =
            Set.of(
                    "explorer",
                    "invariants",
                    "invariants/diagrams",
                    "invariants/induction",
                    "invariants/operations",
                    "invariants/prover",
                    "invariants/reports",
                    "launcher",
                    "protocols/mutator",
                    "workbench-ui");

    private final Path root;
    private final BuiltJars jars;
    private final List<SourceFile> javaFiles;
    private Optional<Dependents> dependents = Optional.empty();

    /// @param sources the inputs of the jars
    PatchPlanner(Path root, BuiltJars jars, List<SourceFile> sources) {
        this.root = root;
        this.jars = jars;
        javaFiles = sources.stream().filter(SourceFile::isJava).toList();
    }

    /// Returns the patch for the changed files, or empty if they need Maven.
    Optional<Patch> plan(Set<SourceFile> changed) throws IOException {
        // The changed files stay first, so that their errors are found first.
        var files = new LinkedHashSet<>(changed);
        while (files.stream().allMatch(PatchPlanner::isPlain)) {
            var oldClasses = jars.classesOf(files);
            var patch = PatchCompiler.compile(root, files, jars.classPath(), oldClasses);
            var affected = dependentsOf(withOtherSignatures(oldClasses, patch.classes()));
            if (!patch.errors().isEmpty()) {
                // An outdated class may be the cause, so its source gets a turn. A typing error
                // should not start Maven, though.
                affected.removeIf(file -> !isPlain(file) || !files.equals(changed));
            }
            // A dependent's own signatures can change too, for example through a constant.
            if (!files.addAll(affected)) {
                return Optional.of(patch);
            }
        }
        return Optional.empty();
    }

    private static boolean isPlain(SourceFile file) {
        return PLAIN_MODULES.contains(file.module()) && (file.isJava() || file.isResource());
    }

    private Set<SourceFile> dependentsOf(Set<String> classes) throws IOException {
        if (classes.isEmpty()) {
            return new HashSet<>();
        }
        if (dependents.isEmpty()) {
            var modules = javaFiles.stream().filter(PatchPlanner::isPlain).map(SourceFile::module);
            var built = jars.classesIn(modules.distinct().toList(), _ -> true);
            dependents = Optional.of(new Dependents(root, javaFiles, built));
        }
        return dependents.orElseThrow().of(classes);
    }

    /// Returns the top-level classes that were added, removed or visibly changed.
    private static Set<String> withOtherSignatures(
            List<CompiledClass> oldClasses, List<CompiledClass> newClasses) {
        var before = signatures(oldClasses);
        var after = signatures(newClasses);
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !before.getOrDefault(name, Set.of()).equals(after.get(name)))
                .collect(Collectors.toSet());
    }

    private static Map<String, Set<String>> signatures(List<CompiledClass> classes) {
        return classes.stream()
                .filter(it -> !it.isLocal())
                .collect(
                        Collectors.groupingBy(
                                Dependents::topLevelName,
                                Collectors.mapping(CompiledClass::signatures, Collectors.toSet())));
    }
}
