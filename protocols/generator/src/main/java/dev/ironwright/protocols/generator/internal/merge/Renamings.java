package dev.ironwright.protocols.generator.internal.merge;

import dev.ironwright.protocols.generator.compile.SymbolRenamer;
import dev.ironwright.protocols.generator.source.SampleHistory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The changes between two versions of generated code that its callers must follow: renamed
/// members and `skip` reasons, and added record components.
final class Renamings {

    private final Map<String, String> namesBySymbol = new HashMap<>();
    private final Map<SymbolRenamer.Argument, String> insertions = new HashMap<>();
    private final Map<String, String> reasons = new HashMap<>();

    /// Adds the renamings within the declaration that has the given qualified name.
    void addAll(String owner, Declaration original, Declaration current) {
        reasons.putAll(
                Hunk.replacements(
                        Code.of(original.head()).reasons(), Code.of(current.head()).reasons()));
        if (original.isRecord()) {
            addInsertions(owner, original.variables(), current.variables());
            Hunk.replacements(original.variables(), current.variables())
                    .forEach((component, newName) -> {
                        namesBySymbol.put(owner + "." + component, newName);
                        namesBySymbol.put(owner + "." + component + "()", newName);
                    });
        }
        var counterparts = original.counterpartsIn(current, true);
        for (var child : original.children()) {
            var counterpart = counterparts.get(child.key());
            if (counterpart != null) {
                if (!child.name().equals(counterpart.name())) {
                    namesBySymbol.put(owner + "." + child.key(), counterpart.name());
                }
                addAll(owner + "." + child.name(), child, counterpart);
            }
        }
    }

    private void addInsertions(
            String recordName, List<String> oldComponents, List<String> newComponents) {
        for (var hunk : Hunk.between(oldComponents, newComponents)) {
            var predecessor =
                    new SymbolRenamer.Argument(
                            recordName, hunk.oldBegin() - 1, oldComponents.size());
            for (var component : newComponents.subList(hunk.newBegin(), hunk.newEnd())) {
                SampleHistory.addedArgument(recordName, component)
                        .ifPresent(value ->
                                insertions.merge(predecessor, ", " + value, String::concat));
            }
        }
    }

    /// Returns the files of a project, by path, with the current names and reasons.
    Map<String, String> applyTo(Map<String, String> sources) {
        var renamed =
                new TreeMap<>(
                        namesBySymbol.isEmpty() && insertions.isEmpty()
                                ? sources
                                : SymbolRenamer.rename(sources, namesBySymbol, insertions));
        renamed.replaceAll(
                (_, text) -> text.contains("skip") ? Code.of(text).withReasons(reasons) : text);
        return renamed;
    }
}
