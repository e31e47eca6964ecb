package dev.ironwright.invariants.internal.generate;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.Mood;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.HandWritten;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the report of a completed comparison.
final class GenerationText {

    private final Sentence verdict;
    private final List<Sentence> details;
    private final HandWritten edited;

    GenerationText(Report report, List<Sentence> notes, HandWritten edited) {
        this.verdict = new VerdictSentence(report).all();
        this.details = new ArrayList<>(notes);
        this.edited = edited;
    }

    GenerationResult written(
            Conformance.Counts counts, int files, Path folder, List<String> differences) {
        if (!differences.isEmpty()) {
            details.add(
                    new Sentence(
                            Mood.CAUTION,
                            "Not checked: ",
                            "the verdict does not cover these server settings:"));
            differences.forEach(line -> add("  " + line));
        }
        add("%s in %s".formatted(Words.count(files, "file"), folder));
        if (!edited.isEmpty()) {
            add("kept as written by hand:");
            edited.paths().forEach(path -> add("  " + path));
        }
        var text =
                "all %s, %s and %s agree with the model."
                        .formatted(
                                Words.count(counts.cells(), "cell"),
                                Words.count(counts.starts(), "start"),
                                Words.count(counts.messages(), "message"));
        var same =
                verdict.mood() == Mood.BAD
                        ? new Sentence(
                                Mood.CAUTION,
                                "Same answers: ",
                                text
                                        + " The model fails its check: fix it before you deploy"
                                        + " this code.")
                        : new Sentence(verdict.mood(), "Same answers: ", text);
        return result(GenerationResult.Status.WRITTEN, same);
    }

    GenerationResult different(Conformance.Different different) {
        for (var mismatch : different.first()) {
            details.add(new Sentence(Mood.BAD, "Step: ", mismatch.where()));
            add("  model:     " + mismatch.expected());
            add((edited.isEmpty() ? "  generated: " : "  the code:  ") + mismatch.got());
        }
        var text =
                "%s in %s; nothing was written."
                        .formatted(
                                Words.count(different.differing(), "answer"),
                                Words.count(different.counts().cells(), "cell"));
        return result(
                GenerationResult.Status.DIFFERENT, new Sentence(Mood.BAD, "Different: ", text));
    }

    GenerationResult uncompilable(List<String> errors) {
        errors.forEach(this::add);
        var cause = edited.isEmpty() ? "this is a fault of the generator; " : "";
        return result(
                GenerationResult.Status.DIFFERENT,
                new Sentence(Mood.BAD, "Does not compile: ", cause + "nothing was written."));
    }

    private void add(String line) {
        details.add(new Sentence(Mood.NEUTRAL, "", line));
    }

    /// A rejected implementation must not end with the model's "Holds".
    private GenerationResult result(GenerationResult.Status status, Sentence comparison) {
        boolean written = status == GenerationResult.Status.WRITTEN;
        if (!written) {
            details.addFirst(verdict);
        }
        return new GenerationResult(
                status,
                List.copyOf(details),
                written ? List.of(comparison, verdict) : List.of(comparison),
                Optional.empty());
    }
}
