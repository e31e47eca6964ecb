package dev.ironwright.operations.generate;

import com.google.common.base.Splitter;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The differences between a model's environment and that of its servers, each with the
/// [features][ModelFeatures] that it accounts for. [ClaimComparison] evaluates them in this order.
///
/// A feature that is missing here makes every result that uses it uncovered.
enum ServerDifference {
    UNKNOWN_FEATURE(""),

    /// A server tries actions in source order and by timers, and undoes a step that throws, so it
    /// omits executions. Nothing enforces an eventual assumption or a time bound.
    SCHEDULING(
            """
            Fault Triggered Reachable LeadsTo Eventually AlwaysEventually EventuallyAlways Chain
            Fairness.Weak Fairness.Strong Fairness.OneOf Fairness.Delivery Fairness.Clocks
            Fairness.Restart Fairness.Healing Fairness.RoundRobin Assumed
            """),

    /// Servers have their own parameter values.
    PARAMETERS("Default Running Range When"),

    /// `cluster.conf` lists the servers.
    HOSTS("Setup.roles Setup.Role.state Setup.Role.hosts"),

    /// Servers implement the default network of the model, including its order of delivery.
    NETWORK("Setup.network"),

    /// Servers ignore the limits of a search, even the assumed ones. So does a safety proof.
    SEARCH_LIMITS("Constraint StepConstraint Capacity AssumedBound"),

    /// Servers take the domains of action parameters from the parameters record or their types.
    DOMAINS("In"),

    /// Real clocks have unlimited values. Their skew is a condition at best; see [SkewCoverage].
    CLOCKS("Now ClockEpoch Faults.clocks Theorem"),

    /// Servers accept any number of clients, and cannot list them.
    CLIENT_COUNT("Clients"),

    /// Clients repeat requests without limit, unless the runtime filters the repetitions.
    DUPLICATION("Network.UNORDERED_DUPLICATING Faults.duplicates Deployment.HandlesRetries"),

    /// Servers drop packets without limit, unless the protocol needs a reliable network.
    LOSS(
            """
            Network.UNORDERED Network.UNORDERED_LOSSY Network.ORDERED Network.ORDERED_LOSSY
            Faults.drops
            """),
    /// Connections are reset without limit, and each end notices that at its own time.
    RESETS("Network.CONNECTIONS Faults.resets"),

    /// A server's inbox lacks the packets that have not arrived.
    INBOXES("ReadInbox"),

    /// Crashes and partitions are unlimited, but only delay steps, because state is durable.
    OUTAGES("Faults.crashes Faults.partitions Faults.kinds Component.TheEnvironment"),

    /// Some models have no servers. This is the last gap, because `--require` accepts it.
    NO_SERVERS("Setup.shared PairAction SharedAction HostSharedAction ReadHosts"),

    /// Real clients do not run the actions of the model's clients, and an application chooses the
    /// arguments of the actions that it triggers.
    CLIENT_BEHAVIOUR(Effect.CONDITION, "Programs KeyValueService Deployment.BoundsSessions"),

    /// An edited file may behave differently in states that were not compared.
    EDITED_CODE(Effect.CONDITION, ""),

    /// Operators may change parameters.
    RECONFIGURATION(Effect.TRUSTED, "Tuning"),

    /// Operators may discard data, restore a backup, or upgrade the code.
    STORED_DATA(Effect.TRUSTED, "Added CompatibleCode RemovedComponents"),

    /// Operators may rebuild a server.
    REPLACEMENT(Effect.TRUSTED, "Replicated"),

    /// These features mean the same in servers, only observe them, or only remove executions.
    NONE(
            """
            HostAction Receive Invariant Witnessed StepInvariant Refinement Final
            Setup.assumptions Setup.ghost Setup.MayStop Faults Deployment.RequestLimit
            Setup.Role.start Setup.agreements Setup.PairAgreement
            Setup.Symmetry.OfHosts Setup.Symmetry.OfValues
            AtMost Exploring Opaque Proof Proof.Container ProofOnly Rank Helpful
            Component.Hosts Component.AllHosts Component.Changes Component.Abstraction
            Component.Packets Component.AllPackets Component.AllCopies Component.Inboxes
            Component.SharedVariables Component.GhostVariables Component.TheBounds
            Component.Values Component.QueuedPackets
            """);

    /// The consequence of a difference that applies.
    enum Effect {
        /// The result does not cover the servers.
        GAP,
        /// The result covers the servers under a condition, which is stated wherever it is.
        CONDITION,
        /// The difference arises only if an operator changes the exported deployment.
        TRUSTED
    }

    final Effect effect;
    private final String featureNames;

    ServerDifference(String featureNames) {
        this(Effect.GAP, featureNames);
    }

    ServerDifference(Effect effect, String featureNames) {
        this.effect = effect;
        this.featureNames = featureNames;
    }

    static List<String> classifiedFeatures() {
        var words = Splitter.onPattern("\\s").omitEmptyStrings();
        return Stream.of(values()).flatMap(it -> words.splitToStream(it.featureNames)).toList();
    }

    /// Returns the gap that the first unclassified feature causes.
    static Optional<String> unknownFeatureGap(Set<String> features) {
        var classified = classifiedFeatures();
        return features.stream()
                .filter(it -> !classified.contains(it))
                .findFirst()
                .map("the effect of %s on servers is unknown"::formatted);
    }
}
