package dev.ironwright.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// How an attempt to prove a model's claims ended.
public sealed interface ProofOutcome {

    /// Every requested claim holds in all reachable states, for all values of the bounds.
    ///
    /// @param testedContracts the contracts that some claims assume, because they are only tested
    record Proved(List<String> testedContracts) implements ProofOutcome {
        public static final String CONDITIONAL_LABEL = "proved-assuming-contracts";

        public Proved() {
            this(List.of());
        }
    }

    /// A contract is false, or cannot be tested or assumed.
    ///
    /// @param problem continues a sentence that starts with the contract's name
    record BrokenContract(Class<?> contract, String problem, String remedy)
            implements ProofOutcome {}

    /// A contract that has a `@Proof` annotation passed its tests, but was not proved.
    ///
    /// @param reason a clause that can follow "because"
    record UnprovedContract(Class<?> contract, String reason) implements ProofOutcome {}

    /// The requested claims hold if the other invariants do, which were assumed. This is no proof.
    ///
    /// @param contractNames the contracts that were assumed without tests
    /// @param livenessClaims those of the claims that concern liveness
    record Conditional(
            List<String> claimNames,
            List<String> assumedNames,
            List<String> contractNames,
            List<ClaimType> livenessClaims)
            implements ProofOutcome {
        public Conditional(List<String> claimNames, List<String> assumedNames) {
            this(claimNames, assumedNames, List.of(), List.of());
        }

        /// Returns the eventual assumptions of the liveness claims and of their lemmas.
        public List<ClaimType> livenessAssumptions() {
            return livenessClaims.stream()
                    .flatMap(it -> it.assumptions().stream())
                    .distinct()
                    .toList();
        }
    }

    /// The explorer reached a violation or a modelling error, so no proof exists.
    ///
    /// @param search the search, with its bounds; its verdict is a violation or `Failed`
    record Violated(OpenObligation obligation, Report search) implements ProofOutcome {
        /// Returns the violated claim, unless the search ended with an error.
        public Optional<String> claimName() {
            return switch (search.verdict()) {
                case Verdict.Violated it -> Optional.of(it.property());
                case Verdict.NotLive it -> Optional.of(it.property());
                case Verdict.BrokenLink it -> Optional.of(it.property());
                default -> Optional.empty();
            };
        }
    }

    /// The invariants are not inductive at some bounds. They may hold, but need more lemmas.
    ///
    /// @param instance the bounds of the counterexample to the obligation
    /// @param brokenClaimNames the claims that have a counterexample to induction
    /// @param induction the refuted induction check at those bounds; empty if only the solver found a
    ///     counterexample
    record NotInductive(
            OpenObligation obligation,
            Instance instance,
            Set<String> brokenClaimNames,
            Optional<InductionReport> induction)
            implements ProofOutcome {}

    /// Neither a proof nor a counterexample was found.
    ///
    /// @param obligation the first obligation that stayed open; empty if the run was stopped
    ///     before any failed
    /// @param searchedInstances the instances that were searched for a counterexample
    record Undecided(
            Cause cause, Optional<OpenObligation> obligation, List<Instance> searchedInstances)
            implements ProofOutcome {

        /// The reason why a proof is incomplete.
        public enum Cause {
            /// The solver did not discharge an obligation within its resource limits.
            SOLVER,
            TIME_LIMIT,
            CANCELLED
        }

        public Undecided {
            searchedInstances = List.copyOf(searchedInstances);
        }
    }

    /// The model uses Java or a modelling feature that the prover does not translate.
    ///
    /// @param construct a noun phrase, such as `a while loop`
    /// @param file the name of the source file
    /// @param line the line number, or 0 if the model has no sources
    /// @param remedy a sentence that gives a supported alternative, if there is one
    /// @param isModelError whether the model's code failed in a sample, although no search reproduces that
    record Unsupported(
            String construct, String file, int line, Optional<String> remedy, boolean isModelError)
            implements ProofOutcome {
        public Unsupported(String construct, String file, int line, Optional<String> remedy) {
            this(construct, file, line, remedy, false);
        }
    }

    /// The solver's native library cannot be loaded on this platform.
    record SolverUnavailable(String reason) implements ProofOutcome {
        public static final String REQUIREMENTS =
                "Z3 needs Linux with glibc 2.34 and the libstdc++ of GCC 12, macOS 13, or Windows"
                        + " on x86-64, and a temporary folder from which libraries can be loaded.";
    }

    /// Returns the outcome's name in reports and on the command line.
    default String label() {
        return switch (this) {
            case Proved(var tested) -> tested.isEmpty() ? "proved" : Proved.CONDITIONAL_LABEL;
            case BrokenContract _ -> "broken-contract";
            case Conditional _ -> "conditional";
            case Violated _ -> "violated";
            case NotInductive _ -> "not-inductive";
            case Undecided _, UnprovedContract _ -> "unknown";
            case Unsupported _ -> "unsupported";
            case SolverUnavailable _ -> "solver-unavailable";
        };
    }
}
