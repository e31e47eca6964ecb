package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Verdict;

import java.util.Optional;

/// A claim that a trace violates.
public record ViolatedClaim(ConfiguredModel configuredModel, String claimName) {

    /// Returns the claim that a verdict refutes. A broken proof chain refutes none.
    public static Optional<ViolatedClaim> of(ConfiguredModel configuredModel, Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated violation ->
                    Optional.of(new ViolatedClaim(configuredModel, violation.property()));
            case Verdict.NotLive violation ->
                    Optional.of(new ViolatedClaim(configuredModel, violation.property()));
            default -> Optional.empty();
        };
    }

    /// Returns the first sentence of the claim's doc comment in quotation marks, if it has one.
    public Optional<String> quotedComment() {
        var loadedModel = configuredModel.loadedModel();
        return loadedModel
                .model()
                .claim(claimName)
                .flatMap(claim -> loadedModel.sources().doc(claim.record()))
                .map(ViolatedClaim::firstSentence)
                .filter(sentence -> !sentence.isEmpty())
                .map(sentence -> "“" + sentence + "”");
    }

    /// Returns the first sentence of a doc comment on one line, without its full stop.
    static String firstSentence(String docComment) {
        var firstParagraph = docComment.strip().split("\\R\\s*\\R|(?m)^\\s*@", 2)[0];
        var plainText = firstParagraph.replace("`", "").replaceAll("\\s+", " ").strip();
        return plainText.split("(?<!\\be\\.g|\\bi\\.e)\\.( (?=\\p{Lu})|$)", 2)[0];
    }
}
