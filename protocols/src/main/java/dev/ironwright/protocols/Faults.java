package dev.ironwright.protocols;

import com.google.common.collect.Sets;

import dev.ironwright.protocols.internal.RepeatedSettings;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An immutable fault model: the maximum number of faults of each kind in one execution. A
/// budget of 0 disables that kind.
///
/// ```java
/// Setup faulty = setup.faults(
///         new Faults().crashes(Voter.class, 1, Voter::afterCrash).drops(2));
/// ```
///
/// @param drops the number of packets that an otherwise reliable network may lose
/// @param duplicates the number of packets that a non-duplicating network may duplicate
/// @param partitions the number of network partitions
/// @param kinds the allowed kinds of partition
/// @param resets the number of connection resets, in addition to those that crashes cause
public record Faults(
        List<Crashes<?>> crashes,
        int drops,
        int duplicates,
        int partitions,
        Optional<Clocks> clocks,
        Set<Partition> kinds,
        int resets)
        implements Assumption {

    /// The kinds of network partition.
    public enum Partition {
        /// Two groups receive nothing from each other.
        COMPLETE,

        /// Two groups cannot communicate directly, but some hosts can reach both.
        PARTIAL,

        /// One group receives nothing from the others, which still receive from it.
        ONE_WAY
    }

    /// The crash budget of a role, and the state that survives a crash.
    ///
    /// @param survives maps a host state to the state after a crash, with volatile fields reset
    /// @param choices all possible states after a crash, if there are several; `survives` then
    ///   returns the first
    public record Crashes<H>(
            Class<H> state,
            int most,
            UnaryOperator<H> survives,
            Optional<Function<H, List<H>>> choices) {

        /// Crashes with a single outcome.
        public Crashes(Class<H> stateClass, int maxCrashes, UnaryOperator<H> stateAfterCrash) {
            this(stateClass, maxCrashes, stateAfterCrash, Optional.empty());
        }

        /// Returns the distinct states in which a crash can leave a host.
        public List<H> outcomes(H stateBeforeCrash) {
            var statesAfterCrash =
                    choices.isPresent()
                            ? choices.get().apply(stateBeforeCrash).stream()
                            : Stream.of(survives.apply(stateBeforeCrash));
            return statesAfterCrash
                    .map(it ->
                            Objects.requireNonNull(
                                    it, "the state after a crash is null; return a host state"))
                    .distinct()
                    .toList();
        }
    }

    /// The limits of the per-host clocks.
    ///
    /// @param last the maximum tick
    /// @param skew the maximum difference between two clocks
    public record Clocks(int last, int skew) {}

    public Faults {
        crashes = List.copyOf(crashes);
        kinds = Sets.immutableEnumSet(kinds);
        crashes.forEach(faultLimit -> requireNonNegative("crashes", faultLimit.most));
        requireNonNegative("drops", drops);
        requireNonNegative("duplicates", duplicates);
        requireNonNegative("partitions", partitions);
        requireNonNegative("resets", resets);
        clocks.ifPresent(faultLimit -> requireNonNegative("last", faultLimit.last));
        clocks.ifPresent(faultLimit -> requireNonNegative("skew", faultLimit.skew));
    }

    /// Creates a fault model without resets, whose partitions are all complete.
    public Faults(
            List<Crashes<?>> crashes,
            int drops,
            int duplicates,
            int partitions,
            Optional<Clocks> clocks) {
        this(crashes, drops, duplicates, partitions, clocks, Set.of(Partition.COMPLETE), 0);
    }

    private static void requireNonNegative(String settingName, int value) {
        if (value < 0) {
            throw new IllegalArgumentException(
                    "the fault setting %s is %s; use 0 or more".formatted(settingName, value));
        }
    }

    /// Creates a fault model without faults.
    public Faults() {
        this(List.of(), 0, 0, 0, Optional.empty());
    }

    /// Allows `maxCrashes` crashes in total among the hosts of a role. A crash applies
    /// `stateAfterCrash` to the host's state. Until it restarts, the host takes no steps and its
    /// packets stay in flight. On [Network#CONNECTIONS], a crash resets the host's connections.
    public <H> Faults crashes(
            Class<H> stateClass, int maxCrashes, UnaryOperator<H> stateAfterCrash) {
        return withCrashes(new Crashes<>(stateClass, maxCrashes, stateAfterCrash));
    }

    /// Like [#crashes(Class, int, UnaryOperator)], but a crash leaves any one of several states,
    /// for example with or without a write that was not yet synced. The list must not be empty.
    public <H> Faults crashesOneOf(
            Class<H> stateClass, int maxCrashes, Function<H, List<H>> statesAfterCrash) {
        return withCrashes(
                new Crashes<>(
                        stateClass,
                        maxCrashes,
                        it -> statesAfterCrash.apply(it).getFirst(),
                        Optional.of(statesAfterCrash)));
    }

    private Faults withCrashes(Crashes<?> newCrashes) {
        var allCrashes = new ArrayList<>(crashes);
        allCrashes.add(newCrashes);
        return new Faults(allCrashes, drops, duplicates, partitions, clocks, kinds, resets);
    }

    /// Allows `maxDrops` lost packets. Has no effect on lossy or duplicating networks.
    public Faults drops(int maxDrops) {
        RepeatedSettings.reportIfReplaced(maxDrops < drops, "drops");
        return new Faults(crashes, maxDrops, duplicates, partitions, clocks, kinds, resets);
    }

    /// Allows `maxDuplicates` duplicated packets. Has no effect on the duplicating network.
    public Faults duplicates(int maxDuplicates) {
        RepeatedSettings.reportIfReplaced(maxDuplicates < duplicates, "duplicates");
        return new Faults(crashes, drops, maxDuplicates, partitions, clocks, kinds, resets);
    }

    /// Allows `maxResets` resets, each of the connection between any two hosts. Requires
    /// [Network#CONNECTIONS].
    public Faults resets(int maxResets) {
        RepeatedSettings.reportIfReplaced(maxResets < resets, "resets");
        return new Faults(crashes, drops, duplicates, partitions, clocks, kinds, maxResets);
    }

    /// Allows `maxPartitions` partitions into any two groups. Until a partition heals, packets
    /// between the groups are delayed. A non-duplicating network other than
    /// [Network#CONNECTIONS] may also lose them.
    public Faults partitions(int maxPartitions) {
        return partitions(maxPartitions, Partition.COMPLETE);
    }

    /// Allows `maxPartitions` partitions of the given kinds. A second call with other kinds adds
    /// them, and all kinds share the larger budget.
    public Faults partitions(int maxPartitions, Partition firstKind, Partition... moreKinds) {
        return partitions(maxPartitions, EnumSet.of(firstKind, moreKinds));
    }

    private Faults partitions(int maxPartitions, Set<Partition> newKinds) {
        requireNonNegative("partitions", maxPartitions);
        if (partitions == 0 || newKinds.containsAll(kinds)) {
            RepeatedSettings.reportIfReplaced(maxPartitions < partitions, "partitions");
            return new Faults(crashes, drops, duplicates, maxPartitions, clocks, newKinds, resets);
        }
        int partitionBudget = Math.max(maxPartitions, partitions);
        var allKinds = maxPartitions == 0 ? kinds : Sets.union(kinds, newKinds);
        RepeatedSettings.reportIfRepeated(
                true,
                "partitions",
                "is combined with the first: %s share a budget of %s. List all kinds in one call"
                        .formatted(allKinds, partitionBudget));
        return new Faults(crashes, drops, duplicates, partitionBudget, clocks, allKinds, resets);
    }

    /// Returns the faults of `laterFaults`, and those of this for which `laterFaults` has no
    /// budget.
    Faults mergeWith(Faults laterFaults) {
        var allCrashes = new ArrayList<Crashes<?>>(laterFaults.crashes);
        for (var earlierCrashes : crashes) {
            if (earlierCrashes.most > 0 && !laterFaults.crashes.contains(earlierCrashes)) {
                boolean isReplaced =
                        laterFaults.crashes.stream()
                                .anyMatch(it -> it.state == earlierCrashes.state && it.most > 0);
                RepeatedSettings.reportIfReplaced(isReplaced, "crashes");
                if (!isReplaced) {
                    allCrashes.removeIf(it -> it.state == earlierCrashes.state && it.most == 0);
                    allCrashes.add(earlierCrashes);
                }
            }
        }
        var combinedFaults =
                new Faults(
                        allCrashes,
                        drops,
                        duplicates,
                        partitions,
                        laterFaults.clocks,
                        kinds,
                        resets);
        combinedFaults =
                laterFaults.drops > 0 ? combinedFaults.drops(laterFaults.drops) : combinedFaults;
        combinedFaults =
                laterFaults.duplicates > 0
                        ? combinedFaults.duplicates(laterFaults.duplicates)
                        : combinedFaults;
        combinedFaults =
                laterFaults.resets > 0 ? combinedFaults.resets(laterFaults.resets) : combinedFaults;
        if (laterFaults.partitions > 0 || partitions == 0) {
            combinedFaults = combinedFaults.partitions(laterFaults.partitions, laterFaults.kinds);
        }
        RepeatedSettings.reportIfRepeated(
                happen() && !combinedFaults.equals(laterFaults),
                "faults",
                "is combined with the first. Declare all faults in one call, or call"
                        + " .withoutFaults() first to replace them");
        return laterFaults.clocks.isEmpty() && clocks.isPresent()
                ? combinedFaults.withClocks(clocks.get())
                : combinedFaults;
    }

    Faults withClocks(Clocks newClocks) {
        RepeatedSettings.reportIfReplaced(
                clocks.isPresent() && !clocks.get().equals(newClocks), "clocks");
        return new Faults(
                crashes, drops, duplicates, partitions, Optional.of(newClocks), kinds, resets);
    }

    /// Returns true if any fault or clock tick can occur.
    public boolean happen() {
        return crashes.stream().anyMatch(faultLimit -> faultLimit.most > 0)
                || drops + duplicates + partitions + resets > 0
                || clocks.isPresent();
    }
}
