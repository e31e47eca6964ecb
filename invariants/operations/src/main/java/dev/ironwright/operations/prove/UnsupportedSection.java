package dev.ironwright.operations.prove;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.List;
import java.util.Optional;

/// The part of a report that locates the code which the prover cannot translate.
record UnsupportedSection(ProofReport proofReport, Loaded loadedModel) {
    void addTo(ProofOutcome.Unsupported first, DocumentBuilder out) {
        var all = proofReport.findings().unsupported();
        if (all.size() > 1) {
            out.addHeading(all.size() + " unsupported constructs");
        }
        for (var construct : all.isEmpty() ? List.of(first) : all) {
            if (all.size() > 1) {
                out.addText(describe(construct, ""));
            }
            locationOf(construct)
                    .ifPresent(span ->
                            out.addCode(span.file().lines().get(span.firstLine() - 1).strip()));
        }
    }

    String describe(ProofOutcome.Unsupported unsupported, String introduction) {
        var fileName =
                locationOf(unsupported).map(span -> span.file().name()).orElse(unsupported.file());
        return "%s%s: %s%s.%s"
                .formatted(
                        fileName,
                        unsupported.line() > 0 ? ":" + unsupported.line() : "",
                        introduction,
                        unsupported.construct(),
                        unsupported.remedy().map(text -> " " + text).orElse(""));
    }

    Optional<Span> locationOf(ProofOutcome.Unsupported unsupported) {
        var fileName = unsupported.file();
        int line = unsupported.line();
        var files = loadedModel.sources().files();
        return files.stream()
                .filter(file -> file.name().equals(fileName))
                .findFirst()
                .or(() -> files.stream().filter(it -> it.simpleName().equals(fileName)).findFirst())
                .filter(file -> line >= 1 && line <= file.lines().size())
                .map(file -> new Span(file, line, line));
    }
}
