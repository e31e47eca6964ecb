package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Conjunction;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.StepConjunction;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;
import dev.ironwright.protocols.loader.internal.source.SourceTree;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the files of a project that form a model: the given files, the files that declare
/// actions, claims or pictures for them, and all dependencies. Whether a file compiles does not
/// affect whether it is selected.
final class ModelFiles {

    private static final Set<String> PROTOCOLS = Set.of("Protocol", "Specification");
    private static final Set<String> ACTIONS = simpleNames(Action.class);
    private static final Set<String> PARTS =
            simpleNames(
                    Action.class,
                    Claim.class,
                    Conjunction.class,
                    StepConjunction.class,
                    Linearizable.class,
                    Picture.class);

    /// Components that identify a claim even if the name of its interface is misspelled.
    private static final Set<String> STATE_COMPONENTS = Set.of("At", "Hosts", "Packets", "Change");

    private final SourceTree tree;
    private final SourceOutline main;
    private final Libraries libraries;
    private final List<Diagnostic> warnings = new ArrayList<>();
    private final Set<SourceOutline> protocols = new HashSet<>();
    private List<SourceFile> selectedFiles;

    /// @param initialFiles the protocol's file first
    ModelFiles(List<SourceFile> initialFiles, Libraries libraries) {
        this.libraries = libraries;
        tree = new SourceTree(initialFiles);
        main = tree.outline(initialFiles.getFirst());
        selectedFiles = SourcePath.withDependencies(initialFiles, tree, libraries);
        var project = tree.scan(selectedFiles);
        project.stream().filter(file -> tree.inherits(file, PROTOCOLS)).forEach(protocols::add);
        var candidates = new ArrayList<>(project.stream().filter(this::isCandidate).toList());
        addParts(candidates);
        for (var file : project) {
            if (!isSelected(file)
                    && !protocols.contains(file)
                    && deservesWarning(file, candidates.contains(file))) {
                warnAboutUnrelated(file);
            }
        }
        project.stream()
                .filter(file ->
                        protocols.contains(file) && !isSelected(file) && hasTopLevelClaim(file))
                .forEach(file ->
                        warn(
                                file,
                                "it declares another protocol; move claims about this one to a file"
                                        + " of their own"));
        warnings.addAll(tree.warnings());
    }

    private boolean deservesWarning(SourceOutline file, boolean candidate) {
        return tree.siblings().contains(file)
                ? candidate || SourcePath.hasSyntaxError(file.file())
                : candidate && protocols.stream().allMatch(this::isSelected);
    }

    private static Set<String> simpleNames(Class<?>... types) {
        return Arrays.stream(types)
                .flatMap(type ->
                        type.isSealed()
                                ? simpleNames(type.getPermittedSubclasses()).stream()
                                : Stream.of(type.getSimpleName()))
                .collect(Collectors.toSet());
    }

    /// The selected files, with the variant applied.
    List<SourceFile> sources(Optional<VariantPatch> patch) {
        return sources(patch, _ -> true);
    }

    /// The selected files that are wanted or that the variant changes.
    List<SourceFile> sources(Optional<VariantPatch> patch, Predicate<SourceFile> filter) {
        var files =
                patch
                        .map(it ->
                                SourcePath.withDependencies(
                                        it.applyTo(selectedFiles), tree, libraries))
                        .orElse(selectedFiles)
                        .stream()
                        .filter(file -> filter.test(file) || !selectedFiles.contains(file))
                        .toList();
        files.forEach(tree::requireDecodable);
        return files;
    }

    /// Whether a file is a helper: it is in another folder, and neither is nor depends on a file
    /// of the protocol's package or a file with actions or claims.
    boolean isHelper(SourceFile source) {
        return !tree.isGiven(source)
                && transitiveReferences(tree.outline(source)).stream()
                        .noneMatch(file ->
                                file.packageName().equals(main.packageName())
                                        || tree.siblings().contains(file)
                                        || protocols.contains(file)
                                        || tree.inherits(file, PARTS));
    }

    List<Diagnostic> warnings() {
        return warnings;
    }

    private boolean isSelected(SourceOutline file) {
        return selectedFiles.contains(file.file());
    }

    private boolean isImplementation(SourceOutline file) {
        return protocols.contains(file) && tree.inherits(file, Set.of("Protocol"));
    }

    private boolean isCandidate(SourceOutline file) {
        if (protocols.contains(file)) {
            return isImplementation(main)
                    && !isImplementation(file)
                    && tree.inherits(file, Set.of("Refinement"));
        }
        return tree.inherits(file, PARTS)
                || file.types().stream()
                        .anyMatch(type ->
                                (!type.supertypes().isEmpty() || file.names().contains("holds"))
                                        && !Collections.disjoint(
                                                type.components(), STATE_COMPONENTS))
                || mayHideDeclarations(file);
    }

    /// Returns true if a file that is not part of the model may declare an action, claim or
    /// picture that a syntax error hides. The test is whether the file mentions one of those
    /// types and fails to parse.
    private boolean mayHideDeclarations(SourceOutline file) {
        boolean namesPart =
                file.names().stream()
                        .map(name -> name.substring(name.lastIndexOf('.') + 1))
                        .anyMatch(name -> PARTS.contains(name) || STATE_COMPONENTS.contains(name));
        return namesPart && !isSelected(file) && SourcePath.hasSyntaxError(file.file());
    }

    /// Returns true if the file declares a top-level action, claim or picture record, and the
    /// type of one of its components is declared in the protocol's source file.
    private boolean hasTopLevelClaim(SourceOutline file) {
        return file.types().stream()
                .filter(type -> type.topLevel() && !Collections.disjoint(type.supertypes(), PARTS))
                .flatMap(type -> type.components().stream())
                .flatMap(name -> tree.resolve(file, name).stream())
                .anyMatch(main::equals);
    }

    /// Adds the candidate files that belong to the model, and their dependencies. Repeats
    /// until no file is added, because adding one file can show that another belongs to the
    /// model too.
    private void addParts(List<SourceOutline> candidates) {
        while (true) {
            var modelFiles =
                    candidates.stream()
                            .filter(file -> !isSelected(file) && belongsToModel(file))
                            .toList();
            if (modelFiles.isEmpty()) {
                return;
            }
            candidates.removeAll(modelFiles);
            var files = new ArrayList<>(selectedFiles);
            for (var file : modelFiles) {
                exclusionReason(file)
                        .ifPresentOrElse(
                                reason -> warn(file, reason), () -> files.add(file.file()));
            }
            selectedFiles = SourcePath.withDependencies(files, tree, libraries);
        }
    }

    private boolean belongsToModel(SourceOutline file) {
        var reachableFiles = transitiveReferences(file);
        if (reachableFiles.stream().noneMatch(this::isSelected)) {
            return false;
        }
        if (tree.references(file).contains(main)
                && isImplementation(main)
                && tree.siblings().contains(file)) {
            return true;
        }
        return protocols.stream()
                .filter(other -> !isSelected(other) && isImplementation(other))
                .noneMatch(other -> belongsTo(other, file, reachableFiles));
    }

    /// Returns true if a source file belongs to another protocol in the project, even though
    /// it uses types of the model being loaded.
    private boolean belongsTo(
            SourceOutline otherProtocol, SourceOutline file, Set<SourceOutline> reachableFiles) {
        var otherReferences = transitiveReferences(otherProtocol);
        boolean inOtherFolder = !tree.siblings().contains(file);
        if (inOtherFolder && otherReferences.contains(file)) {
            return true;
        }
        if (tree.references(file).contains(main) && isImplementation(main)) {
            return false;
        }
        if (reachableFiles.contains(otherProtocol)) {
            return true;
        }
        // Neither protocol is named, so the types that only one of them uses decide.
        var usedFiles = reachableFiles.stream().filter(it -> !it.equals(file)).toList();
        if (usedFiles.stream().anyMatch(it -> isSelected(it) && !otherReferences.contains(it))) {
            return false;
        }
        var components =
                file.types().stream()
                        .flatMap(type -> type.components().stream())
                        .flatMap(name -> tree.resolve(file, name).stream())
                        .toList();
        return (components.isEmpty() ? usedFiles : components)
                        .stream()
                                .anyMatch(it ->
                                        !it.equals(file)
                                                && !isSelected(it)
                                                && otherReferences.contains(it))
                || (file.packageName().equals(otherProtocol.packageName())
                        && !file.packageName().equals(main.packageName()));
    }

    /// Returns the file and all files that it refers to, directly or indirectly. The traversal
    /// stops at files that declare a protocol.
    private Set<SourceOutline> transitiveReferences(SourceOutline start) {
        var reachableFiles = new HashSet<>(Set.of(start));
        var pending = new ArrayDeque<>(reachableFiles);
        while (!pending.isEmpty()) {
            for (var referencedFile : tree.references(pending.remove())) {
                if (reachableFiles.add(referencedFile) && !protocols.contains(referencedFile)) {
                    pending.add(referencedFile);
                }
            }
        }
        return reachableFiles;
    }

    private Optional<String> exclusionReason(SourceOutline file) {
        var types = tree.types(file.packageName());
        var names = file.topLevelNames();
        if (!names.isEmpty() && types.keySet().containsAll(names) && !types.containsValue(file)) {
            return Optional.of(
                    "another file declares the same types; rename or delete one of them");
        }
        if (tree.isTestOnly(file) && tree.inherits(file, ACTIONS)) {
            return Optional.of(
                    "test sources cannot add actions to a protocol in src/main; move the file"
                            + " there");
        }
        if (!tree.siblings().contains(file)
                && file.names().stream().anyMatch(it -> it.startsWith("org.junit."))) {
            return Optional.of(
                    "it is a test class; move the model's actions and claims to a file of their"
                            + " own");
        }
        return Optional.empty();
    }

    private void warnAboutUnrelated(SourceOutline file) {
        try {
            var _ =
                    Compilation.of(
                            SourcePath.withDependencies(List.of(file.file()), tree, libraries),
                            libraries);
            if (protocols.stream().allMatch(this::isSelected)) {
                warn(
                        file,
                        "it refers to none of the model's types; to check its actions and claims,"
                                + " nest them in the protocol");
            }
        } catch (LoadException e) {
            warn(
                    file,
                    "it is unrelated to the model and does not compile"
                            + e.diagnostics().stream()
                                    .findFirst()
                                    .map(it -> ":\n" + it.render())
                                    .orElse(""));
        }
    }

    private void warn(SourceOutline file, String reason) {
        warnings.add(Diagnostic.of(file.file().name(), "this file is left out: " + reason));
    }
}
