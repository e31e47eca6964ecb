package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.List;

/// The symbolic counterpart of `Faults`. For safety, a budget is reduced to whether it is positive, so a proof
/// covers any number of faults of that kind.
///
/// @param allowsDrops the condition on the bounds under which packets may be dropped
/// @param allowsDuplicates the condition under which packets may be duplicated
/// @param allowsPartitions the condition under which the network may be partitioned
/// @param allowsResets the condition under which any connection may be reset
public record SymbolicFaults(
        List<RoleCrashes> crashes,
        Term allowsDrops,
        Term allowsDuplicates,
        Term allowsPartitions,
        Term allowsResets) {

    public static final SymbolicFaults NONE =
            new SymbolicFaults(List.of(), Terms.FALSE, Terms.FALSE, Terms.FALSE, Terms.FALSE);

    /// The crashes of the hosts in one role.
    ///
    /// @param isAllowed the condition on the bounds under which they may occur
    /// @param statesAfterCrash the lambda that returns the list of a crashed host's possible states
    public record RoleCrashes(
            Class<?> stateClass, Term isAllowed, Term budget, Value statesAfterCrash) {}

    public SymbolicFaults withCrashes(RoleCrashes newCrashes) {
        return new SymbolicFaults(
                Values.append(crashes, newCrashes),
                allowsDrops,
                allowsDuplicates,
                allowsPartitions,
                allowsResets);
    }

    public SymbolicFaults withDrops(Term isAllowed) {
        return new SymbolicFaults(
                crashes, isAllowed, allowsDuplicates, allowsPartitions, allowsResets);
    }

    public SymbolicFaults withDuplicates(Term isAllowed) {
        return new SymbolicFaults(crashes, allowsDrops, isAllowed, allowsPartitions, allowsResets);
    }

    public SymbolicFaults withPartitions(Term isAllowed) {
        return new SymbolicFaults(crashes, allowsDrops, allowsDuplicates, isAllowed, allowsResets);
    }

    public SymbolicFaults withResets(Term isAllowed) {
        return new SymbolicFaults(
                crashes, allowsDrops, allowsDuplicates, allowsPartitions, isAllowed);
    }

    /// Returns the later faults, and those of this for which they have no budget.
    public SymbolicFaults mergeWith(SymbolicFaults laterFaults) {
        var remainingCrashes =
                Values.map(
                        crashes,
                        earlierCrashes ->
                                new RoleCrashes(
                                        earlierCrashes.stateClass,
                                        Terms.and(
                                                earlierCrashes.isAllowed,
                                                Terms.not(
                                                        laterFaults.allowsCrashesOf(
                                                                earlierCrashes.stateClass))),
                                        earlierCrashes.budget,
                                        earlierCrashes.statesAfterCrash));
        return new SymbolicFaults(
                Values.concat(remainingCrashes, laterFaults.crashes),
                Terms.or(allowsDrops, laterFaults.allowsDrops),
                Terms.or(allowsDuplicates, laterFaults.allowsDuplicates),
                Terms.or(allowsPartitions, laterFaults.allowsPartitions),
                Terms.or(allowsResets, laterFaults.allowsResets));
    }

    /// Returns the declarations for one role. At most one of them applies for any bounds.
    public List<RoleCrashes> crashesOf(Class<?> stateClass) {
        return Values.filter(crashes, roleCrashes -> roleCrashes.stateClass == stateClass);
    }

    public Term allowsCrashesOf(Class<?> stateClass) {
        return Terms.or(Values.map(crashesOf(stateClass), RoleCrashes::isAllowed));
    }
}
