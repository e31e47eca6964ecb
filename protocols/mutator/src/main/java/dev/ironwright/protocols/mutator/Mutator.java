package dev.ironwright.protocols.mutator;

import dev.ironwright.protocols.loader.Loaded;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Generates the mutants of a model. Each has one small change in code that the actions
/// execute.
public final class Mutator {

    private static final Comparator<MutationEdit> SOURCE_ORDER =
            Comparator.<MutationEdit>comparingInt(MutationEdit::beginOffset)
                    .thenComparingInt(MutationEdit::endOffset)
                    .thenComparing(MutationEdit::replacement);

    private Mutator() {}

    /// Returns all mutants in source order. Some may not compile, because types are not
    /// resolved.
    ///
    /// @throws MutationException if the source is missing or cannot be parsed
    public static List<Mutant> mutants(Loaded loadedModel) {
        var files = loadedModel.sources().files();
        if (files.isEmpty()) {
            throw new MutationException(
                    "the model %s has no source to mutate; specify its .java"
                                    .formatted(loadedModel.name())
                            + " file, or a jar that contains the source");
        }
        var edits = collectEdits(ModelCode.of(loadedModel));
        return IntStream.range(0, edits.size())
                .mapToObj(i -> Mutant.of(i + 1, edits.get(i), files))
                .toList();
    }

    /// Returns the edits of all mutation rules, by file and in source order, without
    /// duplicates.
    private static List<MutationEdit> collectEdits(ModelCode modelCode) {
        var updateMutations = new UpdateMutations(modelCode);
        var allEdits =
                modelCode.targetMethods().stream()
                        .flatMap(targetMethod ->
                                Stream.of(
                                                GuardMutations.editsFor(targetMethod),
                                                ComparisonMutations.editsFor(targetMethod),
                                                updateMutations.editsFor(targetMethod),
                                                SendMutations.editsFor(targetMethod))
                                        .flatMap(edits -> edits))
                        .toList();
        return allEdits.stream()
                .map(edit -> edit.targetMethod().sourceOffsets().file())
                .distinct()
                .flatMap(file -> {
                    var editsInFile = new TreeSet<>(SOURCE_ORDER);
                    allEdits.stream()
                            .filter(edit -> edit.targetMethod().sourceOffsets().file().equals(file))
                            .forEach(editsInFile::add);
                    return editsInFile.stream();
                })
                .toList();
    }
}
