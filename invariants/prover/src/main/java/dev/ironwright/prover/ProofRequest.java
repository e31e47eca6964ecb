package dev.ironwright.prover;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.Network;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The options of a proof. Derive a request from [#DEFAULT].
///
/// @param propertyNames the claims that must be proved, or empty for all safety claims; the
///     model's other invariants serve as lemmas as far as they can be proved
/// @param scope the configurations that the proof must cover
/// @param seed the solver's random seed
/// @param emitDirectory the directory that receives each solver query as an SMT-LIB file
/// @param timeLimit the time after which the proof is abandoned; it also scales a lemma search
/// @param includesLiveness whether all liveness claims must be proved too
public record ProofRequest(
        List<String> propertyNames,
        Scope scope,
        int seed,
        Optional<Path> emitDirectory,
        Duration timeLimit,
        Strategy strategy,
        boolean includesLiveness) {

    /// All safety claims, for all values of the bounds, in at most ten minutes. The system
    /// property `ironwright.proof.minutes` replaces that time limit.
    public static final ProofRequest DEFAULT =
            new ProofRequest(
                    List.of(),
                    Scope.ALL,
                    0,
                    Optional.empty(),
                    Duration.ofMinutes(Integer.getInteger("ironwright.proof.minutes", 10)),
                    new Strategy(Optional.empty(), false, Searches.ALL),
                    false);

    /// The means that a proof may use.
    ///
    /// @param lemmaNames the only invariants that may serve as lemmas; empty to allow all
    /// @param assumesLemmas whether the lemmas are assumed instead of proved, so that the outcome is
    ///     at best [ProofOutcome.Conditional]
    /// @param omitsConditionalClaims whether the theorem's `assumingContracts` are omitted
    public record Strategy(
            Optional<List<String>> lemmaNames,
            boolean assumesLemmas,
            Searches searches,
            boolean omitsConditionalClaims) {
        public Strategy(
                Optional<List<String>> lemmaNames, boolean assumesLemmas, Searches searches) {
            this(lemmaNames, assumesLemmas, searches, false);
        }
    }

    /// The searches for counterexamples that accompany a proof.
    public enum Searches {
        /// Only the solver decides, as tests of the solver require.
        NONE,

        /// A short check precedes the proof, and all open obligations are found and explained.
        ALL
    }

    /// Restrictions on the configurations that a proof covers.
    ///
    /// @param keptMaximums the bounds whose `@Range` maximum is assumed
    /// @param fixedBounds the bounds that have one value, in command-line syntax
    /// @param network the network that replaces the model's own
    public record Scope(
            List<String> keptMaximums, Map<String, String> fixedBounds, Optional<Network> network) {

        /// No restrictions.
        public static final Scope ALL = new Scope(List.of(), Map.of(), Optional.empty());

        public Scope {
            keptMaximums = List.copyOf(keptMaximums);
            fixedBounds = ImmutableMap.copyOf(fixedBounds);
        }
    }

    public ProofRequest {
        propertyNames = List.copyOf(propertyNames);
    }

    public ProofRequest withProperties(List<String> claimNames) {
        return new ProofRequest(
                claimNames, scope, seed, emitDirectory, timeLimit, strategy, includesLiveness);
    }

    public ProofRequest withLiveness(boolean isIncluded) {
        return new ProofRequest(
                propertyNames, scope, seed, emitDirectory, timeLimit, strategy, isIncluded);
    }

    /// Returns the request for the liveness claims that a successful proof has omitted, because they
    /// need other bounds than its safety claims.
    public Optional<ProofRequest> remainderAfter(ProofReport report) {
        var names =
                Maps.filterValues(report.omittedClaims(), ClaimSelection.OTHER_BOUNDS::equals)
                        .keySet();
        if (!report.isProved() || names.isEmpty()) {
            return Optional.empty();
        }
        var remainder = withLiveness(false).withProperties(List.copyOf(names));
        // In the same folder, its queries would replace those of the first proof.
        return Optional.of(
                emitDirectory
                        .map(it -> remainder.withEmitDirectory(it.resolve("liveness")))
                        .orElse(remainder));
    }

    public ProofRequest withKeptMaximums(List<String> boundNames) {
        return withScope(new Scope(boundNames, scope.fixedBounds, scope.network));
    }

    public ProofRequest withFixedBounds(Map<String, String> settings) {
        return withScope(new Scope(scope.keptMaximums, settings, scope.network));
    }

    public ProofRequest withNetwork(Network network) {
        return withScope(new Scope(scope.keptMaximums, scope.fixedBounds, Optional.of(network)));
    }

    private ProofRequest withScope(Scope newScope) {
        return new ProofRequest(
                propertyNames,
                newScope,
                seed,
                emitDirectory,
                timeLimit,
                strategy,
                includesLiveness);
    }

    public ProofRequest withSeed(int solverSeed) {
        return new ProofRequest(
                propertyNames,
                scope,
                solverSeed,
                emitDirectory,
                timeLimit,
                strategy,
                includesLiveness);
    }

    public ProofRequest withEmitDirectory(Path directory) {
        return new ProofRequest(
                propertyNames,
                scope,
                seed,
                Optional.of(directory),
                timeLimit,
                strategy,
                includesLiveness);
    }

    public ProofRequest withTimeLimit(Duration limit) {
        return new ProofRequest(
                propertyNames, scope, seed, emitDirectory, limit, strategy, includesLiveness);
    }

    public ProofRequest withCounterexampleSearch(boolean enabled) {
        var searches = enabled ? Searches.ALL : Searches.NONE;
        return withStrategy(
                new Strategy(
                        strategy.lemmaNames,
                        strategy.assumesLemmas,
                        searches,
                        strategy.omitsConditionalClaims));
    }

    public ProofRequest withAssumedLemmas(boolean assumesLemmas) {
        return withStrategy(
                new Strategy(
                        strategy.lemmaNames,
                        assumesLemmas,
                        strategy.searches,
                        strategy.omitsConditionalClaims));
    }

    /// Omits the claims that the model's theorem declares to rest on tested contracts.
    public ProofRequest withoutConditionalClaims() {
        return withStrategy(
                new Strategy(strategy.lemmaNames, strategy.assumesLemmas, strategy.searches, true));
    }

    public ProofRequest withStrategy(Strategy newStrategy) {
        return new ProofRequest(
                propertyNames,
                scope,
                seed,
                emitDirectory,
                timeLimit,
                newStrategy,
                includesLiveness);
    }
}
