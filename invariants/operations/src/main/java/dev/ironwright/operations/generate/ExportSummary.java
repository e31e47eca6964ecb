package dev.ironwright.operations.generate;

import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The one sentence that leads from the specification through the model to the exported hosts.
public final class ExportSummary {

    private static final int MAX_NAMES = 2;

    /// What is known about one claim.
    public record Claim(String name, ClaimKind kind, ClaimVerdict verdict) {}

    private ExportSummary() {}

    /// Returns the sentence.
    ///
    /// @param caveat a clause that qualifies the proved claims, or the empty string
    public static Sentence of(List<Claim> allClaims, String caveat, CodeVerdict code) {
        var claims =
                Values.filter(allClaims, it -> it.kind != ClaimKind.GOAL || it.verdict.isFailure());
        var proved = Values.filter(claims, it -> it.verdict.isProved());
        var holding = Values.filter(claims, it -> it.verdict == ClaimVerdict.HOLDS);
        var failing = Values.filter(claims, it -> it.verdict.isFailure());
        var open = Values.filter(claims, it -> !it.verdict.isSuccess() && !it.verdict.isFailure());
        var clauses = new ArrayList<String>();
        if (!failing.isEmpty()) {
            clauses.add("the model fails " + subject(failing));
        }
        if (!proved.isEmpty()) {
            boolean assumesContracts =
                    proved.stream().anyMatch(it -> it.verdict != ClaimVerdict.PROVED);
            clauses.add(
                    provedClause(proved)
                            + (assumesContracts ? ", assuming tested contracts" : "")
                            + caveat);
        }
        if (!holding.isEmpty()) {
            clauses.add(
                    subject(holding)
                            + (holding.size() == 1 ? " holds" : " hold")
                            + " within the bounds");
        }
        if (!open.isEmpty()) {
            clauses.add(subject(open) + (open.size() == 1 ? " is" : " are") + " undecided");
        }
        if (claims.isEmpty()) {
            clauses.add("the model has no claims");
        }
        var text =
                "%s, and %s; the event loop, journal and transport are tested, not proved."
                        .formatted(String.join(", ", clauses), code.clause());
        boolean isGood =
                code.isComplete() && failing.isEmpty() && !(proved.isEmpty() && holding.isEmpty());
        return new Sentence(isGood ? Severity.GOOD : Severity.CAUTION, "Overall: ", text);
    }

    /// Returns the sentence for claims that only the prover has seen.
    public static Sentence ofProofs(Model model, ClaimEvidence evidence, CodeVerdict code) {
        var claims = new ArrayList<Claim>();
        for (var claim : Values.filter(model.claims(), it -> ClaimKind.of(it).canBeOmitted())) {
            var verdict =
                    Optional.ofNullable(evidence.proofs().get(claim.name()))
                            .map(it ->
                                    it.report().testedContractsOf(claim.name()).isEmpty()
                                            ? ClaimVerdict.PROVED
                                            : ClaimVerdict.PROVED_ASSUMING_CONTRACTS)
                            .orElse(ClaimVerdict.UNKNOWN);
            claims.add(new Claim(claim.name(), ClaimKind.of(claim), verdict));
        }
        return of(claims, "", code);
    }

    private static String provedClause(List<Claim> proved) {
        var refinements = Values.filter(proved, it -> it.kind == ClaimKind.REFINEMENT);
        var others = Values.filter(proved, it -> it.kind != ClaimKind.REFINEMENT);
        var parts = new ArrayList<String>();
        if (!refinements.isEmpty()) {
            parts.add("refine its specification (%s)".formatted(subject(refinements)));
        }
        if (!others.isEmpty()) {
            parts.add("satisfy " + subject(others));
        }
        return "the model is proved to " + String.join(" and to ", parts);
    }

    private static String subject(List<Claim> claims) {
        return claims.size() > MAX_NAMES
                ? TextFormat.formatCount(claims.size(), "claim")
                : TextFormat.joinWithAnd(Values.map(claims, Claim::name));
    }

    /// Exports a model in memory, and returns the verdict on its hosts.
    ///
    /// @throws dev.ironwright.protocols.generator.GenerationException if it has no export
    public static CodeVerdict proveHosts(Loaded model) {
        return CodeVerdict.of(Generator.generateWithProof(model, ExportNames.DEFAULT).proof());
    }
}
