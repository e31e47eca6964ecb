package dev.ironwright.workbench.claims;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;

import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The searches, proofs and violations of a model's claims, across its versions. Each result
/// counts only while its inputs are unchanged.
final class ClaimResults {

    private static final ClaimStatus OUTDATED =
            new ClaimStatus(
                    ClaimVerdict.NOT_CHECKED,
                    "",
                    "The source or the settings have changed. Check the claim again.");

    private final Map<String, Result> searches = new HashMap<>();
    private final Map<String, Result> proofs = new HashMap<>();
    private final Map<String, Failures> failuresByVersion = new HashMap<>();
    private final Map<String, ClaimStatus> lastStatuses = new HashMap<>();

    /// The complete proofs of the loaded model, which refer to its classes and are not stored.
    private Map<String, ClaimEvidence.Proof> loadedProofs = Map.of();

    /// The claims whose latest proof reused the solver's answers in an earlier one.
    private final Set<String> provedWithReuse = new HashSet<>();

    private List<RepeatableProof> repeatableProofs = List.of();
    private String searchedVersion = "";

    record Result(ClaimStatus status, ResultInputs inputs) {}

    /// The part of a [ClaimEvidence] that counts against a version, with any settings.
    record Failures(
            Map<String, ClaimStatus> violations,
            Optional<String> modelError,
            Set<String> falseInSamples) {

        static final Failures NONE = new Failures(Map.of(), Optional.empty(), Set.of());
    }

    /// The stored form of the results.
    record Snapshot(
            Map<String, Result> searches,
            Map<String, Result> proofs,
            Map<String, Failures> failuresByVersion,
            Map<String, ClaimStatus> lastStatuses,
            List<RepeatableProof> repeatableProofs) {}

    void addSearch(String claimName, ClaimStatus status, ResultInputs inputs) {
        searches.put(claimName, new Result(status, inputs));
        if (status.verdict() != ClaimVerdict.NOT_CHECKED) {
            lastStatuses.put(claimName, status);
        }
    }

    /// Records the claims that an attempt proved.
    void addProofs(ProofTask task, ProofTask.Output output) {
        var attempt = output.addEvidence().apply(ClaimEvidence.NONE);
        repeatableProofs =
                Values.append(
                        restrict(repeatableProofs, it -> !attempt.proofs().containsKey(it)),
                        RepeatableProof.of(task, output));
        for (var name : attempt.proofs().keySet()) {
            var status = attempt.statusOf(name, ClaimStatus.UNCHECKED);
            proofs.put(name, new Result(status, task.inputs()));
            lastStatuses.put(name, status);
            if (output.reusesAnswers()) {
                provedWithReuse.add(name);
            } else {
                provedWithReuse.remove(name);
            }
        }
    }

    /// Turns the proofs that reused answers into [#restoredProofs], which keep their statuses.
    void unloadProofsWithReuse() {
        loadedProofs =
                Map.copyOf(Maps.filterKeys(loadedProofs, it -> !provedWithReuse.contains(it)));
        provedWithReuse.clear();
    }

    /// Returns the current proofs that [#evidenceFor] lacks, after a restart or an undone edit.
    List<RepeatableProof> restoredProofs(ResultInputs inputs) {
        return restrict(
                repeatableProofs,
                it -> !loadedProofs.containsKey(it) && currentIn(proofs, it, inputs).isPresent());
    }

    private static List<RepeatableProof> restrict(
            List<RepeatableProof> all, Predicate<String> condition) {
        return all.stream().flatMap(it -> it.restrictedTo(condition).stream()).toList();
    }

    /// @param isLoaded whether the evidence comes from the version that is loaded now
    void addEvidence(String version, boolean isLoaded, UnaryOperator<ClaimEvidence> update) {
        var evidence = update.apply(evidenceOf(version, loadedProofs));
        failuresByVersion.put(
                version,
                new Failures(
                        evidence.violations(), evidence.modelError(), evidence.falseInSamples()));
        if (isLoaded) {
            loadedProofs = evidence.proofs();
        }
    }

    /// Keeps the failures of the Search page's version, because they qualify its verdict.
    void setSearchedVersion(String version) {
        searchedVersion = version;
    }

    /// Forgets the evidence that no result needs once this version is loaded.
    void startVersion(String version) {
        loadedProofs = Map.of();
        failuresByVersion
                .keySet()
                .removeIf(other ->
                        !other.equals(version)
                                && !other.equals(searchedVersion)
                                && Stream.concat(
                                                searches.values().stream(),
                                                proofs.values().stream())
                                        .noneMatch(it -> it.inputs.version().equals(other)));
    }

    /// Returns the evidence that is not outdated.
    ClaimEvidence evidenceFor(ResultInputs inputs) {
        return evidenceOf(
                inputs.version(),
                Map.copyOf(
                        Maps.filterKeys(
                                loadedProofs, it -> currentIn(proofs, it, inputs).isPresent())));
    }

    private ClaimEvidence evidenceOf(String version, Map<String, ClaimEvidence.Proof> usedProofs) {
        var failures = failuresByVersion.getOrDefault(version, Failures.NONE);
        return new ClaimEvidence(
                failures.violations, usedProofs, failures.modelError, failures.falseInSamples);
    }

    boolean isSearchCurrent(String claimName, ResultInputs inputs) {
        return currentIn(searches, claimName, inputs).isPresent();
    }

    /// Returns the claim's current status, and records it for the time when it is outdated.
    ClaimStatus updateStatus(String claimName, ResultInputs inputs) {
        var searched = currentIn(searches, claimName, inputs).orElse(ClaimStatus.UNCHECKED);
        var status = evidenceFor(inputs).statusOf(claimName, searched);
        boolean outranksProof =
                status.verdict().isFailure() || status.verdict() == ClaimVerdict.VACUOUS;
        if (!outranksProof && !loadedProofs.containsKey(claimName)) {
            status = currentIn(proofs, claimName, inputs).orElse(status);
        }
        if (status.verdict() != ClaimVerdict.NOT_CHECKED) {
            lastStatuses.put(claimName, status);
        }
        return status.equals(ClaimStatus.UNCHECKED) && lastStatuses.containsKey(claimName)
                ? OUTDATED
                : status;
    }

    /// Returns the claim's last status, if it has no current one.
    Optional<ClaimStatus> outdatedStatus(String claimName, ClaimStatus current) {
        return Optional.ofNullable(lastStatuses.get(claimName))
                .filter(_ -> current.equals(OUTDATED));
    }

    private static Optional<ClaimStatus> currentIn(
            Map<String, Result> results, String claimName, ResultInputs inputs) {
        return Optional.ofNullable(results.get(claimName))
                .filter(it -> it.inputs.areUnchangedIn(inputs))
                .map(Result::status);
    }

    Snapshot snapshot() {
        return new Snapshot(
                Map.copyOf(searches),
                Map.copyOf(proofs),
                Map.copyOf(failuresByVersion),
                Map.copyOf(lastStatuses),
                repeatableProofs);
    }

    /// Adds stored results. Those of this session take precedence, but hide no failure.
    void restore(Snapshot snapshot) {
        repeatableProofs =
                Values.concat(
                        restrict(snapshot.repeatableProofs, it -> !proofs.containsKey(it)),
                        repeatableProofs);
        snapshot.searches.forEach(searches::putIfAbsent);
        snapshot.proofs.forEach(proofs::putIfAbsent);
        snapshot.lastStatuses.forEach(lastStatuses::putIfAbsent);
        snapshot.failuresByVersion.forEach((version, stored) ->
                addEvidence(
                        version,
                        false,
                        known ->
                                new ClaimEvidence(
                                                stored.violations,
                                                Map.of(),
                                                known.modelError().or(stored::modelError),
                                                Set.copyOf(
                                                        Sets.union(
                                                                stored.falseInSamples,
                                                                known.falseInSamples())))
                                        .withViolationsOf(known)));
    }
}
