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
    private final HandWritten editedFiles;

    GenerationDocument(Report report, HandWritten editedFiles) {
        this.verdict = new VerdictSentence(report).all();
        this.editedFiles = editedFiles;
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
        if (!editedFiles.isEmpty()) {
            out.text("Edited files that were kept:");
            editedFiles.paths().forEach(out::code);
        }
        boolean isViolated = verdict.mood() == Severity.BAD;
        var text =
                "all %s, %s and %s agree with the model."
                        .formatted(
                                count(counts.cells(), "host step"),
                                count(counts.starts(), "initial host state"),
                                count(counts.messages(), "message"));
        var remedy =
                isViolated ? " The model fails its check: fix it before you deploy this code." : "";
        return result(
                Status.WRITTEN,
                new Sentence(
                        isViolated ? Severity.CAUTION : verdict.mood(),
                        "Code matches: ",
                        text + remedy),
                verdict);
    }

    GenerationResult different(Conformance.Different mismatches) {
        for (var mismatch : mismatches.first()) {
            out.text(Severity.BAD, 1, "Step: " + mismatch.where());
            out.detail("model:     " + mismatch.expected());
            out.detail((editedFiles.isEmpty() ? "generated: " : "the code:  ") + mismatch.got());
        }
        return rejected(
                "Different: ",
                "the code and the model disagree on %s in %s; "
                        .formatted(
                                count(mismatches.differing(), "result"),
                                count(mismatches.counts().cells(), "host step")));
    }

    GenerationResult uncompilable(List<String> errors) {
        errors.forEach(out::code);
        return rejected(
                "Does not compile: ",
                editedFiles.isEmpty() ? "this is a bug in the generator; " : "");
    }

    GenerationResult cancelled() {
        return result(Status.CANCELLED, Sentence.careful("Cancelled: ", "nothing was written."));
    }

    GenerationResult failed(Mistake error, Sources sources) {
        out.gap();
        out.add(new DocumentBlock.ModelError(error, sources));
        return result(Status.MODEL_FAILED, Sentence.bad("Error: ", error.what() + "."));
    }

    /// Builds the result for code that does not compile or differs from the model. The model
    /// check's verdict is put in the report's body, so that the report does not end with
    /// "Holds".
    private GenerationResult rejected(String headline, String cause) {
        out.text(verdict.toString());
        return result(Status.DIFFERENT, Sentence.bad(headline, cause + "nothing was written."));
    }

    private GenerationResult result(Status status, Sentence... conclusion) {
        return new GenerationResult(
                status, new Document(out.build().body(), warnings, List.of(conclusion)));
    }
}
