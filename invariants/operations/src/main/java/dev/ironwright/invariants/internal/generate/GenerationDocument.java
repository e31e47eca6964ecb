package dev.ironwright.invariants.internal.generate;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.internal.check.SearchStatistics;
import dev.ironwright.invariants.internal.generate.GenerationResult.Status;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.Document;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds the report of code generation: the model's verdict, and whether the code matches it.
final class GenerationDocument {

    private final DocumentBuilder out = new DocumentBuilder();
    private final List<Sentence> warnings = new ArrayList<>();
    private final Sentence verdict;
    private final HandWritten edited;

    GenerationDocument(Report report, HandWritten edited) {
        this.verdict = new VerdictSentence(report).all();
        this.edited = edited;
        SearchStatistics.add(report, out);
    }

    void note(Sentence note) {
        if (note.mood() == Severity.CAUTION) {
            warnings.add(note);
        } else {
            out.text(note.toString());
        }
    }

    GenerationResult written(
            Conformance.Counts counts, int files, Path folder, List<String> differences) {
        if (!differences.isEmpty()) {
            out.text(
                    Severity.CAUTION,
                    1,
                    "Not checked: the verdict does not cover these server settings:");
            differences.forEach(out::detail);
        }
        out.text("%s in %s".formatted(count(files, "file"), folder));
        if (!edited.isEmpty()) {
            out.text("Edited files that were kept:");
            edited.paths().forEach(out::code);
        }
        boolean violated = verdict.mood() == Severity.BAD;
        var text =
                "all %s, %s and %s agree with the model."
                        .formatted(
                                count(counts.cells(), "host step"),
                                count(counts.starts(), "initial host state"),
                                count(counts.messages(), "message"));
        var remedy =
                violated ? " The model fails its check: fix it before you deploy this code." : "";
        return result(
                Status.WRITTEN,
                new Sentence(
                        violated ? Severity.CAUTION : verdict.mood(),
                        "Code matches: ",
                        text + remedy),
                verdict);
    }

    GenerationResult different(Conformance.Different different) {
        for (var mismatch : different.first()) {
            out.text(Severity.BAD, 1, "Step: " + mismatch.where());
            out.detail("model:     " + mismatch.expected());
            out.detail((edited.isEmpty() ? "generated: " : "the code:  ") + mismatch.got());
        }
        return rejected(
                "Different: ",
                "the code and the model disagree on %s in %s; "
                        .formatted(
                                count(different.differing(), "result"),
                                count(different.counts().cells(), "host step")));
    }

    GenerationResult uncompilable(List<String> errors) {
        errors.forEach(out::code);
        return rejected(
                "Does not compile: ", edited.isEmpty() ? "this is a bug in the generator; " : "");
    }

    GenerationResult cancelled() {
        return result(Status.CANCELLED, Sentence.careful("Cancelled: ", "nothing was written."));
    }

    GenerationResult failed(Mistake mistake, Sources sources) {
        out.gap();
        out.add(new DocumentBlock.ModelError(mistake, sources));
        return result(Status.MODEL_FAILED, Sentence.bad("Error: ", mistake.what() + "."));
    }

    /// Builds the result for rejected code. The model's verdict goes into the body, so that
    /// the report does not conclude with "Holds".
    private GenerationResult rejected(String lead, String cause) {
        out.text(verdict.toString());
        return result(Status.DIFFERENT, Sentence.bad(lead, cause + "nothing was written."));
    }

    private GenerationResult result(Status status, Sentence... conclusion) {
        return new GenerationResult(
                status, new Document(out.build().body(), warnings, List.of(conclusion)));
    }
}
