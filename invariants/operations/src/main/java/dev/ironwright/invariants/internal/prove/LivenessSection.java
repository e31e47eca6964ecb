package dev.ironwright.invariants.internal.prove;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.prover.ProofFindings;
import dev.ironwright.invariants.prover.liveness.LivenessResult;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.document.DocumentBlock;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.Locale;

/// The part of a proof's report that gives the arguments for liveness, or shows why one failed.
public record LivenessSection(ProofFindings findings) {

    /// Returns the sentences that state the fairness and the caveats of an argument.
    public static List<String> remarksOn(LivenessResult.Proved proof) {
        return proof.fairness().isEmpty()
                ? proof.caveats()
                : Values.prepend(
                        "It uses " + TextFormat.joinWithAnd(proof.fairness()) + ".",
                        proof.caveats());
    }

    void addArguments(DocumentBuilder out) {
        for (var proof : findings.livenessProofs()) {
            out.addHeading("Why " + proof.claim() + " holds");
            Values.concat(proof.steps(), remarksOn(proof)).forEach(out::addText);
        }
    }

    /// Returns the sentences that the verdict needs, so that it does not overstate a claim.
    String caveats() {
        var text = new StringBuilder();
        for (var proof : findings.livenessProofs()) {
            proof.caveats().stream()
                    .map(it -> it.substring(0, it.indexOf(':')).toLowerCase(Locale.ROOT))
                    .distinct()
                    .forEach(it ->
                            text.append(
                                    " Note the remark on %s (%s).".formatted(proof.claim(), it)));
        }
        return text.toString();
    }

    void addFailure(DocumentBuilder out) {
        findings.livenessFailure()
                .ifPresent(failure -> {
                    out.addText(Severity.BAD, 1, failure.claim() + ": " + failure.problem() + ".");
                    failure.state()
                            .ifPresent(shown -> {
                                var instance = shown.size().instance();
                                var trace =
                                        new TitledTrace(
                                                new Trace(shown.state(), List.of()),
                                                "not-inductive",
                                                "has a state that blocks the proof of "
                                                        + failure.claim(),
                                                failure.problem());
                                out.addGap();
                                out.add(
                                        new DocumentBlock.FullTrace(
                                                "Such a state"
                                                        + ProofDocument.boundsPhrase(instance)
                                                        + ", which may be unreachable",
                                                instance,
                                                trace));
                                shown.tuple()
                                        .forEach((name, value) ->
                                                out.addText(
                                                        "The claim's "
                                                                + name
                                                                + " is "
                                                                + ValueText.of(value)
                                                                + "."));
                                shown.down()
                                        .forEach(host ->
                                                out.addText(host + " has crashed and stays down."));
                                out.addGap();
                            });
                });
    }
}
