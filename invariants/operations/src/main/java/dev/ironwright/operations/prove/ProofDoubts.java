package dev.ironwright.operations.prove;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.UncheckedClaims;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.liveness.Remark;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Collects the reasons why a successful proof may be false, or may say nothing.
public final class ProofDoubts {
    private static final String NAME_A_WITNESS =
            " Correct the claim or its assumptions, or name bounds that have such an execution with"
                    + " @Proof(witness = …).";

    private ProofDoubts() {}

    /// Returns no doubts unless the outcome is a proof.
    public static List<Doubt> of(ProofReport report) {
        if (!(report.outcome() instanceof ProofOutcome.Proved(var testedContracts))) {
            return List.of();
        }
        var doubts = new ArrayList<Doubt>();
        for (var objection : report.findings().objections()) {
            doubts.add(new Doubt(Doubt.Kind.OPAQUE_CODE, report.provedClaims(), objection));
        }
        var tautologies = report.findings().tautologies();
        if (!tautologies.isEmpty()) {
            doubts.add(
                    new Doubt(
                            Doubt.Kind.VACUOUS,
                            tautologies,
                            ("%s%s is a tautology: it holds in every state of any protocol. Correct"
                                 + " the claim. If it must tell two hosts apart, compare their ids"
                                 + " and not their states.")
                                    .formatted(
                                            tautologies.size() == 1 ? "" : "Each of ",
                                            TextFormat.joinWithAnd(tautologies))));
        }
        doubts.addAll(
                UncheckedClaims.doubts(
                        report.findings().requestedClaims(),
                        report.provedClaims(),
                        _ ->
                                new UncheckedClaims.Cause(
                                        "the proof does not cover it", "Prove it separately")));
        var vacuous =
                Values.filter(
                        ProofCaveats.of(report).vacuousClaims(), it -> !tautologies.contains(it));
        if (!vacuous.isEmpty()) {
            doubts.add(
                    new Doubt(
                            Doubt.Kind.VACUOUS,
                            vacuous,
                            TextFormat.joinWithAnd(vacuous)
                                    + " held only vacuously in a bounded check; see the warnings."
                                    + " Correct the claim or the default bounds."));
        }
        doubts.addAll(aboutLiveness(report));
        if (!testedContracts.isEmpty()) {
            doubts.add(
                    new Doubt(
                            Doubt.Kind.TESTED_CONTRACT,
                            Values.filter(
                                    report.provedClaims(),
                                    it -> !report.testedContractsOf(it).isEmpty()),
                            "A tested contract may be false where its tests do not look; prove it"
                                    + " with a loop invariant or a lemma."));
        }
        return List.copyOf(doubts);
    }

    /// Returns true if a doubt makes the verdict `unknown`. A tested contract has its own verdict.
    public static boolean voidsProof(Doubt doubt) {
        return doubt.kind() != Doubt.Kind.TESTED_CONTRACT;
    }

    private static List<Doubt> aboutLiveness(ProofReport report) {
        var claimsByRemark = new LinkedHashMap<Remark, List<String>>();
        for (var proof : Values.filter(report.findings().livenessProofs(), it -> !it.isLemma())) {
            proof.remarkOf(Remark.Kind.VACUOUS)
                    .or(() -> proof.remarkOf(Remark.Kind.NO_WITNESS))
                    .ifPresent(it ->
                            claimsByRemark
                                    .computeIfAbsent(it, _ -> new ArrayList<>())
                                    .add(proof.claim()));
        }
        return claimsByRemark.entrySet().stream()
                .map(it -> doubtOf(it.getKey(), it.getValue()))
                .toList();
    }

    private static Doubt doubtOf(Remark remark, List<String> claims) {
        var subject = (claims.size() == 1 ? "" : "Each of ") + TextFormat.joinWithAnd(claims);
        return remark.kind() == Remark.Kind.VACUOUS
                ? new Doubt(
                        Doubt.Kind.VACUOUS,
                        claims,
                        "%s is vacuous: %s Correct the claim, its assumptions or the bounds."
                                .formatted(subject, remark.explanation()))
                : new Doubt(
                        Doubt.Kind.NO_WITNESS,
                        claims,
                        subject + " has no witness: " + remark.explanation() + NAME_A_WITNESS);
    }
}
