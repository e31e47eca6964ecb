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
    private List<SourceFile> selected;

    /// @param given the protocol's file first
    ModelFiles(List<SourceFile> given, Libraries libraries) {
        this.libraries = libraries;
        tree = new SourceTree(given);
        main = tree.outline(given.getFirst());
        selected = SourcePath.withDependencies(given, tree, libraries);
        var project = tree.scan(selected);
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
    List<SourceFile> sources(Optional<VariantPatch> patch, Predicate<SourceFile> wanted) {
        var files =
                patch
                        .map(it ->
                                SourcePath.withDependencies(it.applyTo(selected), tree, libraries))
                        .orElse(selected)
                        .stream()
                        .filter(file -> wanted.test(file) || !selected.contains(file))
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
        return selected.contains(file.file());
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
                || mayHideParts(file);
    }

    /// Returns true if an unselected file has a syntax error and mentions an action, claim or
    /// picture type. Its outline is then unreliable, and may miss such a declaration.
    private boolean mayHideParts(SourceOutline file) {
        boolean namesPart =
                file.names().stream()
                        .map(name -> name.substring(name.lastIndexOf('.') + 1))
                        .anyMatch(name -> PARTS.contains(name) || STATE_COMPONENTS.contains(name));
        return namesPart && !isSelected(file) && SourcePath.hasSyntaxError(file.file());
    }

    /// Returns true if the file has a top-level action, claim or picture with a component type
    /// from the protocol's file.
    private boolean hasTopLevelClaim(SourceOutline file) {
        return file.types().stream()
                .filter(type -> type.topLevel() && !Collections.disjoint(type.supertypes(), PARTS))
                .flatMap(type -> type.components().stream())
                .flatMap(name -> tree.resolve(file, name).stream())
                .anyMatch(main::equals);
    }

    /// Selects the candidate files that belong to the model, and their dependencies. Repeats
    /// until nothing is added, because a claim may refer to a message that only an added
    /// action sends.
    private void addParts(List<SourceOutline> candidates) {
        while (true) {
            var found =
                    candidates.stream()
                            .filter(file -> !isSelected(file) && belongsToModel(file))
                            .toList();
            if (found.isEmpty()) {
                return;
            }
            candidates.removeAll(found);
            var files = new ArrayList<>(selected);
            for (var file : found) {
                exclusionReason(file)
                        .ifPresentOrElse(
                                reason -> warn(file, reason), () -> files.add(file.file()));
            }
            selected = SourcePath.withDependencies(files, tree, libraries);
        }
    }

    private boolean belongsToModel(SourceOutline file) {
        var reached = transitiveReferences(file);
        if (reached.stream().noneMatch(this::isSelected)) {
            return false;
        }
        if (tree.references(file).contains(main)
                && isImplementation(main)
                && tree.siblings().contains(file)) {
            return true;
        }
        return protocols.stream()
                .filter(other -> !isSelected(other) && isImplementation(other))
                .noneMatch(other -> belongsTo(other, file, reached));
    }

    /// Returns true if a file belongs to the protocol `other`, although it uses types of this
    /// model.
    private boolean belongsTo(SourceOutline other, SourceOutline file, Set<SourceOutline> reached) {
        var otherReferences = transitiveReferences(other);
        boolean inOtherFolder = !tree.siblings().contains(file);
        if (inOtherFolder && otherReferences.contains(file)) {
            return true;
        }
        if (tree.references(file).contains(main) && isImplementation(main)) {
            return false;
        }
        if (reached.contains(other)) {
            return true;
        }
        // Neither protocol is named, so the types that only one of them uses decide.
        var used = reached.stream().filter(it -> !it.equals(file)).toList();
        if (used.stream().anyMatch(it -> isSelected(it) && !otherReferences.contains(it))) {
            return false;
        }
        var components =
                file.types().stream()
                        .flatMap(type -> type.components().stream())
                        .flatMap(name -> tree.resolve(file, name).stream())
                        .toList();
        return (components.isEmpty() ? used : components)
                        .stream()
                                .anyMatch(it ->
                                        !it.equals(file)
                                                && !isSelected(it)
                                                && otherReferences.contains(it))
                || (file.packageName().equals(other.packageName())
                        && !file.packageName().equals(main.packageName()));
    }

    /// Returns the file and all files that it refers to, directly or indirectly. References
    /// out of protocol files are not followed.
    private Set<SourceOutline> transitiveReferences(SourceOutline start) {
        var reached = new HashSet<>(Set.of(start));
        var pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            for (var next : tree.references(pending.remove())) {
                if (reached.add(next) && !protocols.contains(next)) {
                    pending.add(next);
                }
            }
        }
        return reached;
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
