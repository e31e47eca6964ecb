package dev.ironwright.protocols.generator.internal.merge;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A user's edits of generated Java files, merged into the current version of those files.
///
/// The merge compares declarations, not lines. It first finds the names that the generator has
/// changed, and applies them to the original and the edited files, so that a renaming is no
/// conflict. [FileMerge] then merges each file that the generator has changed. That is repeated
/// until every removed member which the user's code still needs has been kept. See
/// `docs/decisions/0085-reworded-samples-accept-earlier-reasons.md`.
///
/// @param files the merged text, by path; omits the files with syntax errors
public record ProjectMerge(Map<String, String> files) {

    /// Merges three versions of a project, each given as texts by path.
    ///
    /// @param originals the files as they were generated, as far as that is known
    /// @param edited the user's project, including the unedited and the added files
    /// @param current the files as they are generated now
    public static ProjectMerge of(
            Map<String, String> originals,
            Map<String, String> edited,
            Map<String, String> current) {
        var validFiles = new TreeMap<>(edited);
        validFiles
                .entrySet()
                .removeIf(file ->
                        !file.getValue().equals(originals.get(file.getKey()))
                                && Declaration.parse(file.getValue()).isEmpty());
        var updatedFiles = new TreeMap<String, Declaration>();
        var renamings = new Renamings();
        current.forEach((path, text) -> {
            if (validFiles.containsKey(path) && !text.equals(originals.getOrDefault(path, text))) {
                var file = parse(current, path);
                updatedFiles.put(path, file);
                renamings.addAll(file.name(), parse(originals, path), file);
            }
        });
        var originalProject = new TreeMap<>(validFiles);
        originalProject.putAll(originals);
        var renamedOriginals = renamings.applyTo(originalProject);
        var result = new ProjectMerge(renamings.applyTo(validFiles));
        var versions = new ArrayList<Versions>();
        updatedFiles.forEach((path, file) ->
                versions.add(
                        new Versions(
                                path,
                                parse(renamedOriginals, path),
                                parse(result.files, path),
                                file)));
        result.mergeAll(versions, current);
        return result;
    }

    /// Returns the declarations that keep the user's version and lack a later change, including
    /// those that an earlier merge recorded.
    public Set<String> conflicts() {
        var names = new TreeSet<String>();
        files.values().forEach(text -> names.addAll(ConflictComments.namesIn(text)));
        return names;
    }

    /// Returns the qualified names of a file's top-level classes, unless it has a syntax error.
    public static List<String> classesDeclaredIn(String text) {
        return Declaration.parse(text).stream()
                .flatMap(file ->
                        file.children().stream()
                                .filter(it -> !it.isImport())
                                .map(type -> file.name() + "." + type.name()))
                .toList();
    }

    private record Versions(
            String path, Declaration original, Declaration edited, Declaration current) {}

    private static Declaration parse(Map<String, String> sources, String path) {
        return Declaration.parse(Objects.requireNonNull(sources.get(path))).orElseThrow();
    }

    /// Merges until no further name is needed, because a kept member may use other removed ones.
    private void mergeAll(List<Versions> versions, Map<String, String> current) {
        var neededNames = HashMultimap.<String, String>create();
        int previousCount;
        do {
            previousCount = neededNames.size();
            var neededMembers = Set.copyOf(neededNames.values());
            for (var file : versions) {
                var conflicts = new TreeSet<String>();
                var merge = new FileMerge(neededMembers, neededNames.get(file.path), conflicts);
                var text =
                        merge.merge(file.current.name(), file.original, file.edited, file.current);
                files.put(file.path, ConflictComments.addTo(text, conflicts));
            }
            files.forEach((path, text) ->
                    neededNames.putAll(path, addedTokens(current.getOrDefault(path, ""), text)));
        } while (neededNames.size() > previousCount);
    }

    private static Set<String> addedTokens(String generated, String merged) {
        if (generated.equals(merged)) {
            return Set.of();
        }
        var tokens = HashMultiset.create(Code.of(merged).tokens());
        Code.of(generated).tokens().forEach(tokens::remove);
        return tokens.elementSet();
    }
}
