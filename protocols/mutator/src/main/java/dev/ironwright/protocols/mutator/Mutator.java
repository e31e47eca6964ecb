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

    private static final Comparator<Edit> ORDER =
            Comparator.<Edit>comparingInt(Edit::begin)
                    .thenComparingInt(Edit::end)
                    .thenComparing(Edit::replacement);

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
        var edits = edits(ModelCode.of(loadedModel));
        return IntStream.range(0, edits.size())
                .mapToObj(i -> Mutant.of(i + 1, edits.get(i), files))
                .toList();
    }

    /// Returns the edits of all mutation rules, by file and in source order, without
    /// duplicates.
    private static List<Edit> edits(ModelCode code) {
        var updates = new UpdateMutations(code);
        var allEdits =
                code.bodies().stream()
                        .flatMap(body ->
                                Stream.of(
                                                GuardMutations.in(body),
                                                ComparisonMutations.in(body),
                                                updates.in(body),
                                                SendMutations.in(body))
                                        .flatMap(edits -> edits))
                        .toList();
        return allEdits.stream()
                .map(edit -> edit.body().text().file())
                .distinct()
                .flatMap(file -> {
                    var inFile = new TreeSet<>(ORDER);
                    allEdits.stream()
                            .filter(e -> e.body().text().file().equals(file))
                            .forEach(inFile::add);
                    return inFile.stream();
                })
                .toList();
    }
}
