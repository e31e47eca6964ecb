package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The record of what is known about an exported model, for its README and the JSON output.
///
/// @param theorem the proved claims that the model's `@Theorem` names
/// @param contracts the contracts on which the proofs rest
/// @param theoremSuffices whether a requirement needs no proof of the other claims
/// @param failures the known violations and errors, including those at other bounds
/// @param doubts the reasons why a claim may be false, or the code may differ from the model
/// @param objections the other findings that fail every requirement
/// @param warnings the warnings about the model's source code, claims and proofs
/// @param uncheckedSettings the servers' settings that differ from those of the search
/// @param searchLimits the constraints of the search, which servers ignore
/// @param trusted the parts that are neither proved nor tested by this export
public record Verification(
        List<VerifiedClaim> claims,
        List<String> theorem,
        List<ContractUse> contracts,
        boolean theoremSuffices,
        List<String> failures,
        List<Doubt> doubts,
        List<String> objections,
        List<String> warnings,
        List<String> uncheckedSettings,
        List<String> searchLimits,
        List<String> trusted,
        CodeVerdict code) {

    /// What remains of the assumption about overflow if servers undo the steps that overflow.
    private static final String OVERFLOW_OUTSIDE_STEPS =
            "A server undoes a step that overflows, so it is only assumed that no integer overflows"
                    + " in a claim, a ghost or a library method.";

    private static final String TESTED_CODEC =
            "The codec is only tested, so a message or a stored state may be decoded as another"
                    + " value. Use records, lists, sets and maps in place of the reported types.";

    private static final List<String> ALWAYS_TRUSTED =
            List.of(
                    "that the claims state what you need",
                    "the model checker",
                    "the JDK and the libraries",
                    "that synced data is durable");

    /// A claim with its status.
    ///
    /// @param gap why the result does not cover the servers
    /// @param condition the condition under which it covers them, if there is no gap
    public record VerifiedClaim(
            String name,
            ClaimKind kind,
            String comment,
            ClaimStatus status,
            Optional<Gap> gap,
            Optional<String> condition) {

        public VerifiedClaim {
            assert gap.isPresent() ? condition.isEmpty() : status.verdict().isSuccess();
        }

        public boolean coversServers() {
            return gap.isEmpty();
        }

        /// Returns the reason why the result does not cover servers that the export has.
        Optional<String> serverGap() {
            return gap.filter(Gap::affectsServers).map(Gap::reason);
        }

        /// Returns the reason or the condition, as the end of a statement about coverage.
        String qualification() {
            return gap.map(it -> ": " + it.reason())
                    .or(() -> condition.map(", if "::concat))
                    .orElse("");
        }

        boolean isProvable() {
            return kind != ClaimKind.GOAL && !kind.isLiveness();
        }
    }

    /// The results without which no project is written.
    public enum Requirement {
        NONE,
        HOLDS,
        PROVED_ASSUMING_CONTRACTS,
        PROVED;

        public boolean needsProof() {
            return this == PROVED || this == PROVED_ASSUMING_CONTRACTS;
        }

        /// Returns the kinds of doubt that this requirement accepts by naming the weaker verdict.
        public Set<Doubt.Kind> acceptedDoubts() {
            return this == PROVED_ASSUMING_CONTRACTS
                    ? Set.of(Doubt.Kind.TESTED_CONTRACT)
                    : Set.of();
        }
    }

    static Verification of(
            Loaded loaded,
            LivenessReport search,
            ClaimEvidence evidence,
            ServerCoverage coverage,
            OutdatedEdits edits) {
        // The proofs may come from different compilations of the same sources.
        var theoremByName = new LinkedHashMap<String, ClaimType>();
        var livenessByName = new LinkedHashMap<String, ClaimType>();
        var contracts = new TreeMap<String, ContractUse>();
        for (var proof : evidence.proofs().values()) {
            proof.report().findings().contracts().forEach(it -> contracts.put(it.name(), it));
            proof.report().findings().theorem().forEach(it -> theoremByName.put(it.name(), it));
            proof.report().findings().livenessProofs().stream()
                    .filter(it -> !it.isLemma())
                    .forEach(it -> livenessByName.put(it.claim(), it.type()));
        }
        var theorem = List.copyOf(theoremByName.values());
        livenessByName.keySet().removeAll(theoremByName.keySet());
        var proved = Values.concat(theorem, List.copyOf(livenessByName.values()));
        var proofOnlyClaims =
                Values.filter(proved, it -> loaded.model().claim(it.name()).isEmpty());
        var listed =
                Values.filter(
                        Values.concat(proofOnlyClaims, loaded.model().claims()),
                        it -> ClaimKind.of(it).canBeOmitted());
        var doubts = new ClaimDoubts(loaded, listed, search, evidence);
        var claims =
                listed.stream()
                        .map(it -> verify(it, doubts, coverage))
                        .sorted(Comparator.comparing(VerifiedClaim::kind))
                        .toList();
        var trustedByProofs =
                evidence.proofs().values().stream()
                        .flatMap(it -> it.report().trustedParts().stream())
                        .distinct()
                        .toList();
        var trusted = Values.concat(ALWAYS_TRUSTED, trustedByProofs);
        return new Verification(
                claims,
                Values.map(theorem, ClaimType::name),
                List.copyOf(contracts.values()),
                evidence.proofs().values().stream()
                        .anyMatch(it -> it.report().findings().sufficesForExport()),
                failuresOf(search, evidence),
                Stream.of(doubts.doubts(), doubtsAbout(coverage.code()), edits.doubts())
                        .flatMap(List::stream)
                        .toList(),
                Values.concat(objectionsTo(listed, doubts, coverage), edits.shortfalls()),
                doubts.warnings(),
                coverage.uncheckedSettings(),
                coverage.searchLimits(),
                Values.concat(trusted, coverage.assumptions()),
                coverage.code());
    }

    private static List<String> failuresOf(LivenessReport search, ClaimEvidence evidence) {
        var scope = ClaimStatus.scopeOf(search.report().instance());
        return search.report().verdict() instanceof Verdict.Deadlock
                ? Values.append(evidence.failures(), ("The model deadlocks " + scope).strip() + ".")
                : evidence.failures();
    }

    private static VerifiedClaim verify(
            ClaimType claim, ClaimDoubts doubts, ServerCoverage coverage) {
        var status = withoutOverflowInSteps(claim, doubts.statusOf(claim), coverage);
        var gap = gapOf(claim, status, doubts, coverage);
        var proof = Optional.ofNullable(doubts.evidence().proofs().get(claim.name()));
        return new VerifiedClaim(
                claim.name(),
                ClaimKind.of(claim),
                doubts.loaded().sources().doc(claim.record()).orElse("").strip(),
                status,
                gap,
                gap.isEmpty() ? coverage.conditionOf(claim, proof) : Optional.empty());
    }

    private static List<Doubt> doubtsAbout(CodeVerdict code) {
        if (code.isComplete()) {
            return code.proof().provesCodec()
                    ? List.of()
                    : List.of(new Doubt(Doubt.Kind.TESTED_CODE, TESTED_CODEC));
        }
        var remedy =
                code.isEdited() || !code.testedEdits().isEmpty()
                        ? "Make the change in the model or in a class of your own, and delete the"
                                + " edited file to have it regenerated."
                        : "Rewrite the model's code that is reported as only tested.";
        var text = "The code may violate the claims: %s. %s".formatted(code.clause(), remedy);
        return List.of(new Doubt(Doubt.Kind.TESTED_CODE, text));
    }

    private static List<String> objectionsTo(
            List<ClaimType> claims, ClaimDoubts doubts, ServerCoverage coverage) {
        var suspectNames =
                Values.map(Values.filter(claims, doubts::hasSourceWarning), ClaimType::name);
        var objections = new ArrayList<String>();
        if (!suspectNames.isEmpty()) {
            objections.add(
                    "A warning about the source code may affect "
                            + TextFormat.joinWithAnd(suspectNames)
                            + ".");
        }
        // Such a gap is the same for all claims.
        claims.stream()
                .findFirst()
                .flatMap(coverage::gapAtCheckedBounds)
                .map(it -> "The claims may be false for the servers: " + it.reason() + ".")
                .ifPresent(objections::add);
        return objections;
    }

    /// A step that is undone is not taken, which cannot violate a safety claim.
    private static ClaimStatus withoutOverflowInSteps(
            ClaimType claim, ClaimStatus status, ServerCoverage coverage) {
        var kind = ClaimKind.of(claim);
        if (kind.isLiveness()
                || kind == ClaimKind.FINAL
                || kind == ClaimKind.TIME_BOUND
                || !coverage.code().isComplete()
                || coverage.generated().server().isEmpty()) {
            return status;
        }
        var explanation =
                status.explanation().replace(ProofReport.NO_OVERFLOW, OVERFLOW_OUTSIDE_STEPS);
        return new ClaimStatus(
                status.verdict(),
                status.scope(),
                explanation,
                status.contractCount(),
                status.hasAssumptions());
    }

    /// Returns the parts for which there are tests, but no proofs.
    public List<String> tested() {
        return code.testedParts();
    }

    /// Returns the doubts that the claims' statuses and the code's verdict do not state already.
    List<Doubt> claimDoubts() {
        return Values.filter(
                doubts,
                it ->
                        it.kind() != Doubt.Kind.TESTED_CODE
                                && it.kind() != Doubt.Kind.TESTED_CONTRACT);
    }

    /// Returns the whole result in one sentence.
    public Sentence summary() {
        var listed = Values.filter(claims, it -> !it.status.equals(ClaimStatus.NOT_APPLICABLE));
        var proved = Values.filter(listed, it -> it.status.verdict().isProved());
        var uncovered = Values.filter(proved, it -> it.serverGap().isPresent());
        var remarks = new ArrayList<String>();
        if (!uncovered.isEmpty()) {
            remarks.add(
                    uncovered.size() == proved.size()
                            ? "which does not cover the servers"
                            : "which covers the servers only in part");
        }
        if (!failures.isEmpty()) {
            remarks.add("but the model has a known failure");
        } else if (!claimDoubts().isEmpty()) {
            remarks.add("but a result is in doubt");
        }
        var caveat = remarks.isEmpty() ? "" : " (" + String.join(", ", remarks) + ")";
        return ExportSummary.of(
                Values.map(
                        listed,
                        it -> new ExportSummary.Claim(it.name, it.kind, it.status.verdict())),
                caveat,
                code);
    }

    private static Optional<Gap> gapOf(
            ClaimType claim, ClaimStatus status, ClaimDoubts doubts, ServerCoverage coverage) {
        if (!status.verdict().isSuccess()) {
            return Optional.of(Gap.of("its status is " + status.verdict().label()));
        }
        if (doubts.hasSourceWarning(claim)) {
            return Optional.of(Gap.of("a warning about the source code may affect this claim"));
        }
        var evidence = doubts.evidence();
        return evidence.modelError().isPresent()
                ? Optional.of(Gap.of("the model's code has a known error"))
                : coverage.gapOf(claim, Optional.ofNullable(evidence.proofs().get(claim.name())));
    }

    private boolean mustBeProved(VerifiedClaim claim) {
        return claim.isProvable() && (!theoremSuffices || theorem.contains(claim.name));
    }

    /// Returns true if the proofs leave no claim for a search to decide. A goal has no proof.
    public boolean isProvedBy(ClaimEvidence evidence) {
        var required =
                Values.filter(
                        claims,
                        it ->
                                it.kind != ClaimKind.GOAL
                                        && !it.status.equals(ClaimStatus.NOT_APPLICABLE)
                                        && (!theoremSuffices || theorem.contains(it.name)));
        return !required.isEmpty()
                && required.stream().allMatch(it -> evidence.proofs().containsKey(it.name));
    }

    /// Returns the number of safety claims that are neither proved nor required to be.
    long exemptClaimCount() {
        return claims.stream()
                .filter(it ->
                        it.isProvable() && !mustBeProved(it) && !it.status.verdict().isProved())
                .count();
    }

    /// Returns the reasons why the requirement is not met.
    List<String> shortfalls(Requirement requirement, Set<Doubt.Kind> accepted) {
        if (requirement == Requirement.NONE) {
            return List.of();
        }
        var open = Values.filter(claimDoubts(), it -> !accepted.contains(it.kind()));
        var findings =
                Values.concat(failures, Values.concat(Values.map(open, Doubt::text), objections));
        if (!findings.isEmpty()) {
            return findings;
        }
        var applicable = Values.filter(claims, it -> !it.status.equals(ClaimStatus.NOT_APPLICABLE));
        boolean needsProof = requirement.needsProof();
        if (applicable.stream()
                .noneMatch(it -> mustBeProved(it) || (!needsProof && it.kind.isLiveness()))) {
            return List.of("The model has no %sclaims.".formatted(needsProof ? "safety " : ""));
        }
        var reasons = new ArrayList<String>();
        for (var claim : applicable) {
            var verdict = claim.status.verdict();
            if (verdict == ClaimVerdict.VACUOUS) {
                reasons.add(claim.name + " is vacuous. " + claim.status.explanation());
            } else if (needsProof && mustBeProved(claim)) {
                if (!verdict.isProved()) {
                    reasons.add(claim.name + " is not proved.");
                } else if (verdict != ClaimVerdict.PROVED && requirement == Requirement.PROVED) {
                    reasons.add(
                            claim.name
                                    + " rests on contracts that are only tested. To accept them,"
                                    + " use --require proved-assuming-contracts.");
                } else if (claim.serverGap().isPresent()) {
                    reasons.add(
                            claim.name
                                    + " is not proved for the servers: "
                                    + claim.serverGap().get()
                                    + ".");
                }
            } else if (needsProof ? verdict.isFailure() : !verdict.isSuccess()) {
                reasons.add(claim.name + ": " + claim.status.explanation());
            }
        }
        return reasons;
    }
}
