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
public record Faults(
        List<Crashes<?>> crashes,
        int drops,
        int duplicates,
        int partitions,
        Optional<Clocks> clocks,
        Set<Partition> kinds)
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
        public Crashes(Class<H> state, int most, UnaryOperator<H> survives) {
            this(state, most, survives, Optional.empty());
        }

        /// Returns the distinct states in which a crash can leave a host.
        public List<H> outcomes(H before) {
            var states =
                    choices.isPresent()
                            ? choices.get().apply(before).stream()
                            : Stream.of(survives.apply(before));
            return states.map(it ->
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
        crashes.forEach(each -> requireNonNegative("crashes", each.most));
        requireNonNegative("drops", drops);
        requireNonNegative("duplicates", duplicates);
        requireNonNegative("partitions", partitions);
        clocks.ifPresent(each -> requireNonNegative("last", each.last));
        clocks.ifPresent(each -> requireNonNegative("skew", each.skew));
    }

    /// Creates a fault model whose partitions are all complete.
    public Faults(
            List<Crashes<?>> crashes,
            int drops,
            int duplicates,
            int partitions,
            Optional<Clocks> clocks) {
        this(crashes, drops, duplicates, partitions, clocks, Set.of(Partition.COMPLETE));
    }

    private static void requireNonNegative(String name, int value) {
        if (value < 0) {
            throw new IllegalArgumentException(
                    "the fault setting %s is %d; use 0 or more".formatted(name, value));
        }
    }

    /// Creates a fault model without faults.
    public Faults() {
        this(List.of(), 0, 0, 0, Optional.empty());
    }

    /// Allows `most` crashes in total among the hosts of a role. A crash applies `survives` to
    /// the host's state. Until it restarts, the host takes no steps and its packets stay in
    /// flight.
    public <H> Faults crashes(Class<H> state, int most, UnaryOperator<H> survives) {
        return withCrashes(new Crashes<>(state, most, survives));
    }

    /// Like [#crashes(Class, int, UnaryOperator)], but a crash leaves any one of several states,
    /// for example with or without a write that was not yet synced. The list must not be empty.
    public <H> Faults crashesOneOf(Class<H> state, int most, Function<H, List<H>> outcomes) {
        return withCrashes(
                new Crashes<>(
                        state, most, it -> outcomes.apply(it).getFirst(), Optional.of(outcomes)));
    }

    private Faults withCrashes(Crashes<?> newCrashes) {
        var allCrashes = new ArrayList<>(crashes);
        allCrashes.add(newCrashes);
        return new Faults(allCrashes, drops, duplicates, partitions, clocks, kinds);
    }

    /// Allows `most` lost packets. Has no effect on lossy or duplicating networks.
    public Faults drops(int most) {
        RepeatedSettings.replaces(most < drops, "drops");
        return new Faults(crashes, most, duplicates, partitions, clocks, kinds);
    }

    /// Allows `most` duplicated packets. Has no effect on the duplicating network.
    public Faults duplicates(int most) {
        RepeatedSettings.replaces(most < duplicates, "duplicates");
        return new Faults(crashes, drops, most, partitions, clocks, kinds);
    }

    /// Allows `most` partitions into any two groups. Until a partition heals, packets between
    /// the groups are delayed or, on a non-duplicating network, may be lost.
    public Faults partitions(int most) {
        return partitions(most, Partition.COMPLETE);
    }

    /// Allows `most` partitions of the given kinds. A second call with other kinds adds them,
    /// and all kinds share the larger budget.
    public Faults partitions(int most, Partition first, Partition... more) {
        return partitions(most, EnumSet.of(first, more));
    }

    private Faults partitions(int most, Set<Partition> newKinds) {
        requireNonNegative("partitions", most);
        if (partitions == 0 || newKinds.containsAll(kinds)) {
            RepeatedSettings.replaces(most < partitions, "partitions");
            return new Faults(crashes, drops, duplicates, most, clocks, newKinds);
        }
        int budget = Math.max(most, partitions);
        var allKinds = most == 0 ? kinds : Sets.union(kinds, newKinds);
        RepeatedSettings.report(
                true,
                "partitions",
                "is combined with the first: %s share a budget of %s. List all kinds in one call"
                        .formatted(allKinds, budget));
        return new Faults(crashes, drops, duplicates, budget, clocks, allKinds);
    }

    /// Returns the faults of `later`, and those of this for which `later` has no budget.
    Faults and(Faults later) {
        var allCrashes = new ArrayList<Crashes<?>>(later.crashes);
        for (var earlier : crashes) {
            if (earlier.most > 0 && !later.crashes.contains(earlier)) {
                boolean isReplaced =
                        later.crashes.stream()
                                .anyMatch(it -> it.state == earlier.state && it.most > 0);
                RepeatedSettings.replaces(isReplaced, "crashes");
                if (!isReplaced) {
                    allCrashes.removeIf(it -> it.state == earlier.state && it.most == 0);
                    allCrashes.add(earlier);
                }
            }
        }
        var combinedFaults =
                new Faults(allCrashes, drops, duplicates, partitions, later.clocks, kinds);
        combinedFaults = later.drops > 0 ? combinedFaults.drops(later.drops) : combinedFaults;
        combinedFaults =
                later.duplicates > 0 ? combinedFaults.duplicates(later.duplicates) : combinedFaults;
        if (later.partitions > 0 || partitions == 0) {
            combinedFaults = combinedFaults.partitions(later.partitions, later.kinds);
        }
        RepeatedSettings.report(
                happen() && !combinedFaults.equals(later),
                "faults",
                "is combined with the first. Declare all faults in one call, or call"
                        + " .withoutFaults() first to replace them");
        return later.clocks.isEmpty() && clocks.isPresent()
                ? combinedFaults.clocks(clocks.get())
                : combinedFaults;
    }

    Faults clocks(Clocks newClocks) {
        RepeatedSettings.replaces(clocks.isPresent() && !clocks.get().equals(newClocks), "clocks");
        return new Faults(crashes, drops, duplicates, partitions, Optional.of(newClocks), kinds);
    }

    /// Returns true if any fault or clock tick can occur.
    public boolean happen() {
        return crashes.stream().anyMatch(each -> each.most > 0)
                || drops + duplicates + partitions > 0
                || clocks.isPresent();
    }
}
