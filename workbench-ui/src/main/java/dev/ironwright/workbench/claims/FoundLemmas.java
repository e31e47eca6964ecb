package dev.ironwright.workbench.claims;

import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.operations.prove.LemmaSearchSection;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofInference;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The lemmas that a proof's search found and proved. They name each other, so they are saved
/// together.
///
/// @param source the protocol's file with the lemmas, if they can be saved
/// @param replacesSaved whether that file lacks the lemmas that were saved earlier
/// @param warning the reason why they cannot be saved, or empty
public record FoundLemmas(
        List<ProofResult.Suggestion> lemmas,
        Optional<SourceFile> source,
        boolean replacesSaved,
        String warning) {
    /// Returns nothing if there is nothing to show or save.
    static Optional<FoundLemmas> of(ProofDocument document, ProofLineRenderer renderer) {
        boolean replaces =
                document.provesSafety()
                        && document.inference().filter(ProofInference::replacesSaved).isPresent();
        if (document.inferredLemmas().isEmpty() && !replaces) {
            return Optional.empty();
        }
        var lemmas = new ArrayList<ProofResult.Suggestion>();
        for (var lemma : document.inferredLemmas()) {
            var code = renderer.line(ReportLine.Style.CODE, lemma.javaSource());
            lemmas.add(
                    new ProofResult.Suggestion(
                            lemma.name(), lemma.comment(), lemma.javaSource(), List.of(code)));
        }
        var warning =
                document.provesSafety()
                        ? new LemmaSearchSection(document).reasonNotToSave().orElse("")
                        : "These lemmas are proved, but do not suffice.";
        var source =
                LemmaInserter.of(document.loadedModel())
                        .filter(_ -> warning.isEmpty())
                        .map(it -> it.protocolSpan().file());
        return Optional.of(new FoundLemmas(List.copyOf(lemmas), source, replaces, warning));
    }
}
