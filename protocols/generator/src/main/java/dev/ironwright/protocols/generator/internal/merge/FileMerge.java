package dev.ironwright.protocols.generator.internal.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A three-way merge of a Java file, declaration by declaration. If the changes to a
/// declaration conflict, the user's version is kept.
final class FileMerge {

    private final Set<String> neededMembers;
    private final Set<String> neededImports;
    private final Set<String> conflicts;

    /// Creates a merge that keeps the needed names even if the generator no longer has them.
    ///
    /// @param conflicts receives the qualified names of the declarations that conflict
    FileMerge(Set<String> neededMembers, Set<String> neededImports, Set<String> conflicts) {
        this.neededMembers = neededMembers;
        this.neededImports = neededImports;
        this.conflicts = conflicts;
    }

    /// Returns the merged text of the declaration with the given qualified name.
    String merge(String name, Declaration original, Declaration edited, Declaration current) {
        var head = mergeHeads(original, edited, current);
        var tail = CodeMerge.merge(original.tail(), edited.tail(), current.tail());
        if (head.isEmpty() || tail.isEmpty()) {
            conflicts.add(name);
        }
        var text = new StringBuilder(head.orElse(edited.head()));
        mergeChildren(name, original, edited, current).forEach(child -> append(child, text));
        append(tail.orElse(edited.tail()), text);
        return text.toString();
    }

    private static void append(String part, StringBuilder text) {
        boolean mayEndWithComment = text.indexOf("//", text.lastIndexOf("\n")) >= 0;
        text.append(mayEndWithComment && part.startsWith("}") ? "\n" : "").append(part);
    }

    private static Optional<String> mergeHeads(
            Declaration original, Declaration edited, Declaration current) {
        if (original.head().equals(edited.head())) {
            return Optional.of(current.head());
        }
        if (original.head().equals(current.head())) {
            return Optional.of(edited.head());
        }
        var originalCode = Code.of(original.head());
        var editedCode = Code.of(edited.head());
        var currentCode = Code.of(current.head());
        if (editedCode.tokens().equals(currentCode.tokens())) {
            return Optional.of(edited.head());
        }
        var renamed = Hunk.replacements(original.variables(), current.variables());
        var unusableNames = new HashSet<>(original.variables());
        currentCode.variables().forEach(unusableNames::remove);
        boolean capturesUserName =
                current.variables().stream()
                        .anyMatch(variable ->
                                editedCode.variables().contains(variable)
                                        && !originalCode.variables().contains(variable));
        return CodeMerge.merge(
                        originalCode.withVariables(renamed),
                        editedCode.withVariables(renamed),
                        current.head())
                .filter(merged ->
                        !capturesUserName
                                && Code.of(merged).variables().stream()
                                        .noneMatch(unusableNames::contains));
    }

    private List<String> mergeChildren(
            String name, Declaration original, Declaration edited, Declaration current) {
        var originalChildren = byOriginalKey(original, original);
        var editedChildren = byOriginalKey(original, edited);
        var currentChildren = byOriginalKey(original, current);
        var texts = new ArrayList<String>();
        for (var key :
                mergeOrders(
                        originalChildren.keySet(),
                        editedChildren.keySet(),
                        currentChildren.keySet())) {
            var originalChild = originalChildren.get(key);
            var editedChild = editedChildren.get(key);
            var currentChild = currentChildren.get(key);
            var child = Objects.requireNonNull(editedChild == null ? currentChild : editedChild);
            var childName = name + "." + child.name();
            if (originalChild == null) {
                reportIfDifferent(
                        childName, child, Objects.requireNonNullElse(currentChild, child));
                texts.add(child.text());
            } else if (editedChild != null && currentChild != null) {
                texts.add(merge(childName, originalChild, editedChild, currentChild));
            } else {
                // One side has removed it. Updated code may need an import that the user removed.
                reportIfDifferent(childName, originalChild, child);
                if (editedChild == null
                        ? child.isImport()
                        : isNeeded(child) || !child.text().equals(originalChild.text())) {
                    texts.add(child.text());
                }
            }
        }
        return texts;
    }

    private boolean isNeeded(Declaration removed) {
        return (removed.isImport() ? neededImports : neededMembers).contains(removed.name());
    }

    private void reportIfDifferent(String name, Declaration first, Declaration second) {
        if (!Code.of(first.text()).tokens().equals(Code.of(second.text()).tokens())) {
            conflicts.add(name);
        }
    }

    /// Returns the children of a version in order, by the keys that they had in the original.
    private static Map<String, Declaration> byOriginalKey(
            Declaration original, Declaration version) {
        var originalKeys = new HashMap<String, String>();
        original.counterpartsIn(version, false)
                .forEach((key, child) -> originalKeys.put(child.key(), key));
        var children = new LinkedHashMap<String, Declaration>();
        for (var child : version.children()) {
            var key = originalKeys.getOrDefault(child.key(), child.key());
            // Overloads have the same key if their parameter types differ only in the package.
            children.put(children.containsKey(key) ? key + children.size() : key, child);
        }
        return children;
    }

    /// Returns the keys of both versions in the generator's order, unless the user has changed
    /// the order. A key that only the other version has follows its predecessor there.
    private static List<String> mergeOrders(
            Set<String> original, Set<String> edited, Set<String> current) {
        var originalOrder = original.stream().filter(edited::contains).toList();
        boolean isReordered =
                !originalOrder.equals(edited.stream().filter(original::contains).toList());
        var keys = new ArrayList<>(isReordered ? edited : current);
        int position = 0;
        for (var key : isReordered ? current : edited) {
            if (!keys.contains(key)) {
                keys.add(position, key);
            }
            position = keys.indexOf(key) + 1;
        }
        return keys;
    }
}
