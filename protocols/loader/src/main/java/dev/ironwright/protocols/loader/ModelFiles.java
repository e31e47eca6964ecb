package dev.ironwright.protocols.loader;

import com.google.common.collect.Sets;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Conjunction;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Instantiates;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.StepConjunction;
import dev.ironwright.protocols.StepMapping;
import dev.ironwright.protocols.StepSequence;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.loader.internal.source.SourceTree;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.loader.internal.source.Warning;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the files of a project that form a model: the given files, the files that declare
/// actions, claims, pictures or proofs for them, and all dependencies. Whether a file compiles
/// does not affect whether it is selected.
final class ModelFiles {

    private static final Set<String> PROTOCOL_SUPERTYPES = Set.of("Protocol", "Specification");
    private static final Set<String> ACTION_SUPERTYPES = leafTypeNames(Action.class);

    /// The interfaces of actions and claims. Those that no sealed type permits must be listed.
    private static final Set<String> CHECKED_SUPERTYPES =
            leafTypeNames(
                    Action.class,
                    Claim.class,
                    Chooses.class,
                    Instantiates.class,
                    Conjunction.class,
                    Deadline.class,
                    FairOnly.class,
                    LimitedSkew.class,
                    Linearizable.class,
                    Recurs.class,
                    Settles.class,
                    StepConjunction.class,
                    Timed.class,
                    Timely.class);

    private static final Set<String> MODEL_ELEMENT_SUPERTYPES =
            Sets.union(CHECKED_SUPERTYPES, leafTypeNames(Picture.class));

    private static final Predicate<String> SERVICE_LOADER =
            Pattern.compile("\\bServiceLoader\\b").asPredicate();

    /// The types that only the prover looks for, and to which nothing needs to refer.
    private static final Set<String> PROOF_SUPERTYPES =
            leafTypeNames(Contract.class, StepMapping.class, StepSequence.class);

    private static final Set<String> PROOF_ANNOTATIONS =
            leafTypeNames(Proof.class, ProofOnly.class, Theorem.class);

    /// Components that identify a claim even if the name of its interface is misspelled.
    private static final Set<String> CLAIM_COMPONENT_TYPES =
            Set.of("At", "Hosts", "Packets", "Change");

    private final SourceTree sourceTree;
    private final SourceOutline main;
    private final Libraries libraries;
    private final List<Warning> warnings = new ArrayList<>();
    private final Set<SourceOutline> protocolFiles = new HashSet<>();
    private List<SourceFile> selectedFiles;

    /// @param initialFiles the protocol's file first
    ModelFiles(List<SourceFile> initialFiles, Libraries libraries) {
        this.libraries = libraries;
        sourceTree = new SourceTree(initialFiles);
        main = sourceTree.outlineOf(initialFiles.getFirst());
        selectedFiles = SourcePathFileManager.withDependencies(initialFiles, sourceTree, libraries);
        var projectFiles = sourceTree.possibleReferrers(selectedFiles);
        projectFiles.stream()
                .filter(file -> sourceTree.inheritsFromAny(file, PROTOCOL_SUPERTYPES))
                .forEach(protocolFiles::add);
        var candidateFiles =
                new ArrayList<>(projectFiles.stream().filter(this::mayBelongToModel).toList());
        addRelatedFiles(candidateFiles);
        addProviders();
        for (var file : projectFiles) {
            if (!isSelected(file)
                    && !protocolFiles.contains(file)
                    && deservesWarning(file, candidateFiles.contains(file))) {
                warnAboutUnrelated(file);
            }
        }
        projectFiles.stream()
                .filter(file ->
                        protocolFiles.contains(file) && !isSelected(file) && hasTopLevelClaim(file))
                .forEach(file ->
                        warnExcluded(
                                file,
                                "it declares another protocol; move claims about this one to a file"
                                        + " of their own"));
        warnings.addAll(sourceTree.warnings());
    }

    private boolean deservesWarning(SourceOutline file, boolean isCandidate) {
        return sourceTree.siblingFiles().contains(file)
                ? isCandidate || SourcePathFileManager.hasSyntaxError(file.file())
                : isCandidate && protocolFiles.stream().allMatch(this::isSelected);
    }

    private static Set<String> leafTypeNames(Class<?>... types) {
        return Arrays.stream(types)
                .flatMap(type ->
                        type.isSealed()
                                ? leafTypeNames(type.getPermittedSubclasses()).stream()
                                : Stream.of(type.getSimpleName()))
                .collect(Collectors.toSet());
    }

    List<SourceFile> unpatchedSources() {
        return selectedFiles;
    }

    /// The selected files, with the variant applied.
    List<SourceFile> sources(Optional<VariantPatch> patch) {
        return sources(patch, _ -> true);
    }

    /// The selected files that are wanted or that the variant changes.
    List<SourceFile> sources(Optional<VariantPatch> patch, Predicate<SourceFile> filter) {
        var files =
                patch
                        .map(variantPatch ->
                                SourcePathFileManager.withDependencies(
                                        variantPatch.applyTo(selectedFiles), sourceTree, libraries))
                        .orElse(selectedFiles)
                        .stream()
                        .filter(file -> filter.test(file) || !selectedFiles.contains(file))
                        .toList();
        files.forEach(sourceTree::requireDecodable);
        return files;
    }

    /// Whether a file is a helper: it is in another folder, and neither is nor depends on a file
    /// of the protocol's package or a file with actions or claims.
    boolean isHelperFile(SourceFile source) {
        return !sourceTree.isInitialFile(source)
                && transitiveReferences(sourceTree.outlineOf(source)).stream()
                        .noneMatch(file ->
                                file.packageName().equals(main.packageName())
                                        || sourceTree.siblingFiles().contains(file)
                                        || protocolFiles.contains(file)
                                        || sourceTree.inheritsFromAny(
                                                file, MODEL_ELEMENT_SUPERTYPES));
    }

    /// The selected files, and those that an edit could add to them: the files with a warning,
    /// and the files in the protocol's folder that belong to no other protocol.
    EditableFiles editableFiles() {
        var otherProtocols =
                protocolFiles.stream()
                        .filter(file -> !isSelected(file) && implementsProtocol(file))
                        .toList();
        var unusedFiles = new LinkedHashSet<>(sourceTree.siblingFiles());
        unusedFiles.removeIf(file ->
                isSelected(file)
                        || !Collections.disjoint(transitiveReferences(file), otherProtocols));
        otherProtocols.forEach(protocol -> unusedFiles.removeAll(transitiveReferences(protocol)));
        var unusedNames =
                Stream.concat(
                        unusedFiles.stream().map(file -> file.file().name()),
                        warnings.stream().map(it -> it.diagnostic().file()));
        return new EditableFiles(
                selectedFiles.stream().map(file -> Path.of(file.name())).toList(),
                unusedNames.distinct().map(Path::of).filter(SourceReader::isSource).toList());
    }

    /// See [SourceTree#searchedFolders].
    Set<Path> searchedFolders() {
        return sourceTree.searchedFolders();
    }

    List<Warning> warnings() {
        return warnings;
    }

    private boolean isSelected(SourceOutline file) {
        return selectedFiles.contains(file.file());
    }

    private boolean implementsProtocol(SourceOutline file) {
        return protocolFiles.contains(file) && sourceTree.inheritsFromAny(file, Set.of("Protocol"));
    }

    private boolean mayBelongToModel(SourceOutline file) {
        if (protocolFiles.contains(file)) {
            return implementsProtocol(main)
                    && !implementsProtocol(file)
                    && sourceTree.inheritsFromAny(file, Set.of("Refinement"));
        }
        return sourceTree.inheritsFromAny(file, MODEL_ELEMENT_SUPERTYPES)
                || file.types().stream()
                        .anyMatch(type ->
                                (!type.supertypeNames().isEmpty()
                                                || file.mentionedNames().contains("holds"))
                                        && !Collections.disjoint(
                                                type.componentTokens(), CLAIM_COMPONENT_TYPES))
                || mayHideDeclarations(file)
                || hasProofOfModel(file);
    }

    /// Returns true for a file with a theorem, proof plans, contracts or step mappings, unless they
    /// concern another protocol, such as this one's specification, superclass or subclass.
    private boolean hasProofOfModel(SourceOutline file) {
        boolean hasAnnotation =
                file.mentionedNames().stream()
                        .anyMatch(name ->
                                PROOF_ANNOTATIONS.contains(
                                        name.substring(name.lastIndexOf('.') + 1)));
        if (!hasAnnotation && !sourceTree.inheritsFromAny(file, PROOF_SUPERTYPES)) {
            return false;
        }
        var usedFiles = transitiveReferences(file);
        var usedProtocols = Sets.intersection(usedFiles, protocolFiles);
        return usedFiles.stream().anyMatch(this::isSelected)
                && usedProtocols.stream().allMatch(this::isSelected)
                && (usedProtocols.isEmpty() || usedProtocols.contains(main))
                && protocolFiles.stream()
                        .noneMatch(it ->
                                !isSelected(it) && sourceTree.referencedFiles(it).contains(file));
    }

    /// Returns true if a file that is not yet part of the model has a syntax error and
    /// mentions an API type for actions, claims or state visualizations. The error may hide
    /// declarations that belong to the model.
    private boolean mayHideDeclarations(SourceOutline file) {
        boolean mentionsModelElement =
                file.mentionedNames().stream()
                        .map(name -> name.substring(name.lastIndexOf('.') + 1))
                        .anyMatch(name ->
                                MODEL_ELEMENT_SUPERTYPES.contains(name)
                                        || CLAIM_COMPONENT_TYPES.contains(name));
        return mentionsModelElement
                && !isSelected(file)
                && SourcePathFileManager.hasSyntaxError(file.file());
    }

    /// Returns true if the file declares a top-level action, claim or state visualization that
    /// belongs to the protocol being loaded. Such a record belongs to the protocol if the type
    /// of one of its components is declared in the protocol's source file.
    private boolean hasTopLevelClaim(SourceOutline file) {
        return file.types().stream()
                .filter(type ->
                        type.isTopLevel()
                                && !Collections.disjoint(
                                        type.supertypeNames(), MODEL_ELEMENT_SUPERTYPES))
                .flatMap(type -> type.componentTokens().stream())
                .flatMap(name -> sourceTree.declaringFileOf(file, name).stream())
                .anyMatch(main::equals);
    }

    /// Adds the candidate files that belong to the model, and their dependencies. Repeats
    /// until no file is added, because adding one file can show that another belongs to the
    /// model too.
    private void addRelatedFiles(List<SourceOutline> candidateFiles) {
        while (true) {
            var modelFiles =
                    candidateFiles.stream()
                            .filter(file -> !isSelected(file) && belongsToModel(file))
                            .toList();
            if (modelFiles.isEmpty()) {
                return;
            }
            candidateFiles.removeAll(modelFiles);
            var files = new ArrayList<>(selectedFiles);
            for (var file : modelFiles) {
                exclusionReason(file)
                        .ifPresentOrElse(
                                reason -> warnExcluded(file, reason), () -> files.add(file.file()));
            }
            selectedFiles = SourcePathFileManager.withDependencies(files, sourceTree, libraries);
        }
    }

    /// Nothing refers to a class that the model finds with a `ServiceLoader`.
    private void addProviders() {
        var services =
                selectedFiles.stream()
                        .map(sourceTree::outlineOf)
                        .filter(file -> file.mentionedNames().stream().anyMatch(SERVICE_LOADER))
                        .flatMap(file -> file.topLevelNames().stream())
                        .collect(Collectors.toSet());
        if (services.isEmpty()) {
            return;
        }
        var providers =
                sourceTree.siblingFiles().stream()
                        .filter(file -> !isSelected(file) && !protocolFiles.contains(file))
                        .filter(file -> sourceTree.inheritsFromAny(file, services))
                        .map(SourceOutline::file);
        var files = Stream.concat(selectedFiles.stream(), providers).toList();
        selectedFiles = SourcePathFileManager.withDependencies(files, sourceTree, libraries);
    }

    private boolean belongsToModel(SourceOutline file) {
        var reachableFiles = transitiveReferences(file);
        if (reachableFiles.stream().noneMatch(this::isSelected)) {
            return false;
        }
        if (sourceTree.referencedFiles(file).contains(main)
                && implementsProtocol(main)
                && sourceTree.siblingFiles().contains(file)) {
            return true;
        }
        return protocolFiles.stream()
                .filter(otherProtocol ->
                        !isSelected(otherProtocol) && implementsProtocol(otherProtocol))
                .noneMatch(otherProtocol ->
                        belongsToOtherProtocol(otherProtocol, file, reachableFiles));
    }

    /// Returns true if `file` belongs to `otherProtocol` rather than to the model being
    /// loaded, even though it uses types of that model.
    private boolean belongsToOtherProtocol(
            SourceOutline otherProtocol, SourceOutline file, Set<SourceOutline> reachableFiles) {
        var otherProtocolFiles = transitiveReferences(otherProtocol);
        boolean isInOtherFolder = !sourceTree.siblingFiles().contains(file);
        if (isInOtherFolder && otherProtocolFiles.contains(file)) {
            return true;
        }
        if (sourceTree.referencedFiles(file).contains(main) && implementsProtocol(main)) {
            return false;
        }
        if (reachableFiles.contains(otherProtocol)) {
            return true;
        }
        // Neither protocol is named, so the types that only one of them uses decide.
        var usedFiles = reachableFiles.stream().filter(usedFile -> !usedFile.equals(file)).toList();
        if (usedFiles.stream()
                .anyMatch(usedFile ->
                        isSelected(usedFile) && !otherProtocolFiles.contains(usedFile))) {
            return false;
        }
        var componentTypeFiles =
                file.types().stream()
                        .flatMap(type -> type.componentTokens().stream())
                        .flatMap(name -> sourceTree.declaringFileOf(file, name).stream())
                        .toList();
        return (componentTypeFiles.isEmpty() ? usedFiles : componentTypeFiles)
                        .stream()
                                .anyMatch(usedFile ->
                                        !usedFile.equals(file)
                                                && !isSelected(usedFile)
                                                && otherProtocolFiles.contains(usedFile))
                || (file.packageName().equals(otherProtocol.packageName())
                        && !file.packageName().equals(main.packageName()));
    }

    /// Returns the file and all files that it refers to, directly or indirectly. The traversal
    /// stops at files that declare a protocol.
    private Set<SourceOutline> transitiveReferences(SourceOutline startFile) {
        var reachableFiles = new HashSet<>(Set.of(startFile));
        var pendingFiles = new ArrayDeque<>(reachableFiles);
        while (!pendingFiles.isEmpty()) {
            for (var referencedFile : sourceTree.referencedFiles(pendingFiles.remove())) {
                if (reachableFiles.add(referencedFile) && !protocolFiles.contains(referencedFile)) {
                    pendingFiles.add(referencedFile);
                }
            }
        }
        return reachableFiles;
    }

    private Optional<String> exclusionReason(SourceOutline file) {
        var filesByTypeName = sourceTree.filesByTypeName(file.packageName());
        var topLevelNames = file.topLevelNames();
        if (!topLevelNames.isEmpty()
                && filesByTypeName.keySet().containsAll(topLevelNames)
                && !filesByTypeName.containsValue(file)) {
            return Optional.of(
                    "another file declares the same types; rename or delete one of them");
        }
        if (sourceTree.isTestOnly(file) && sourceTree.inheritsFromAny(file, ACTION_SUPERTYPES)) {
            return Optional.of(
                    "test sources cannot add actions to a protocol in src/main; move the file"
                            + " there");
        }
        if (!sourceTree.siblingFiles().contains(file)
                && file.mentionedNames().stream().anyMatch(name -> name.startsWith("org.junit."))) {
            return Optional.of(
                    "it is a test class; move the model's actions and claims to a file of their"
                            + " own");
        }
        return Optional.empty();
    }

    private void warnAboutUnrelated(SourceOutline file) {
        try {
            var _ =
                    Compilation.compile(
                            SourcePathFileManager.withDependencies(
                                    List.of(file.file()), sourceTree, libraries),
                            libraries);
            if (protocolFiles.stream().allMatch(this::isSelected)) {
                warn(
                        kindForUnrelated(file),
                        file,
                        "it refers to none of the model's types; to check its actions and claims,"
                                + " nest them in the protocol");
            }
        } catch (LoadException e) {
            warn(
                    kindForUnrelated(file),
                    file,
                    "it is unrelated to the model and does not compile"
                            + e.diagnostics().stream()
                                    .flatMap(diagnostic -> diagnostic.render().lines())
                                    .findFirst()
                                    .map(line -> ":\n" + line)
                                    .orElse(""));
        }
    }

    /// A file that names no protocol is meant for this one only if there is no other.
    private Warning.Kind kindForUnrelated(SourceOutline file) {
        return protocolFiles.stream().allMatch(this::isSelected)
                ? kindForExcluded(file)
                : Warning.Kind.REMARK;
    }

    private Warning.Kind kindForExcluded(SourceOutline file) {
        return sourceTree.inheritsFromAny(file, CHECKED_SUPERTYPES) || mayHideDeclarations(file)
                ? Warning.Kind.OMITTED_DECLARATION
                : Warning.Kind.REMARK;
    }

    private void warnExcluded(SourceOutline file, String reason) {
        warn(kindForExcluded(file), file, reason);
    }

    private void warn(Warning.Kind kind, SourceOutline file, String reason) {
        warnings.add(
                new Warning(
                        kind,
                        Diagnostic.of(file.file().name(), "this file is left out: " + reason)));
    }
}
