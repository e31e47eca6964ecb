package dev.ironwright.explorer;

import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// A kind of component, action, network or fault, which each [SearchShortcut] supports or does not.
///
/// The switches and the record pattern in this class stop compiling when the language gains a kind.
public enum Feature {
    // The components of claims.
    HOST,
    HOSTS,
    PACKET,
    PACKETS,
    COPIES,
    QUEUED,
    INBOX,
    ABSTRACTION,
    CHANGE,
    SHARED_VALUE,
    GHOST_VALUE,
    ENVIRONMENT,
    CONSTANT,

    // The actions.
    HOST_ACTION,
    RECEIVE,
    READ_INBOX,
    PAIR_ACTION,
    SHARED_ACTION,
    HOST_SHARED_ACTION,
    SHARED_RECEIVE,
    READ_HOSTS,

    // The networks.
    DUPLICATING,
    UNORDERED,
    UNORDERED_LOSSY,
    ORDERED,
    ORDERED_LOSSY,
    CONNECTIONS,

    // The faults.
    CRASHES,
    DROPS,
    DUPLICATES,
    PARTITIONS,
    CLOCKS,
    /// Connections that a reset or a crash can break.
    RESETS,

    // The other parts of a setup.
    CAPACITY,
    SHARED,
    GHOSTS;

    /// Returns a phrase for messages.
    public String description() {
        return this == RESETS
                ? "crashes and resets on connections"
                : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /// Returns the features that a model uses at its bounds.
    public static Set<Feature> in(Instance instance) {
        var features = EnumSet.of(of(instance.setup().network()));
        instance.model().claims().forEach(it -> addComponents(it, features));
        instance.actions().forEach(it -> addAction(it, features));
        addSetup(instance.setup(), features);
        return features;
    }

    private static void addComponents(ClaimType claim, Set<Feature> features) {
        for (var component : claim.components()) {
            features.add(of(component));
            if (component instanceof Component.Abstraction(var _, var refinement)) {
                addComponents(refinement, features);
            }
        }
        claim.witness().ifPresent(it -> features.add(of(it)));
        claim.assumptions().forEach(it -> addComponents(it, features));
    }

    private static Feature of(Component component) {
        return switch (component) {
            case Component.Hosts _ -> HOST;
            case Component.AllHosts _ -> HOSTS;
            case Component.Packets _ -> PACKET;
            case Component.AllPackets _ -> PACKETS;
            case Component.AllCopies _ -> COPIES;
            case Component.QueuedPackets _ -> QUEUED;
            case Component.Inboxes _ -> INBOX;
            case Component.Abstraction _ -> ABSTRACTION;
            case Component.Changes _ -> CHANGE;
            case Component.SharedVariables _ -> SHARED_VALUE;
            case Component.GhostVariables _ -> GHOST_VALUE;
            case Component.TheEnvironment _ -> ENVIRONMENT;
            case Component.TheBounds _, Component.Values _ -> CONSTANT;
        };
    }

    private static void addAction(Instance.BoundAction action, Set<Feature> features) {
        features.add(
                switch (action.action()) {
                    case HostAction<?> _ -> HOST_ACTION;
                    case Receive<?, ?> _ -> RECEIVE;
                    case ReadInbox<?, ?> _ -> READ_INBOX;
                    case PairAction<?, ?> _ -> PAIR_ACTION;
                    case SharedAction<?> _ -> SHARED_ACTION;
                    case HostSharedAction<?, ?> _ -> HOST_SHARED_ACTION;
                    case ReadHosts<?, ?> _ -> READ_HOSTS;
                });
        addIf(action.type().hasSharedComponent(), SHARED_RECEIVE, features);
    }

    private static Feature of(Network network) {
        return switch (network) {
            case UNORDERED_DUPLICATING -> DUPLICATING;
            case UNORDERED -> UNORDERED;
            case UNORDERED_LOSSY -> UNORDERED_LOSSY;
            case ORDERED -> ORDERED;
            case ORDERED_LOSSY -> ORDERED_LOSSY;
            case CONNECTIONS -> CONNECTIONS;
        };
    }

    private static void addSetup(Setup setup, Set<Feature> features) {
        if (setup.faults()
                instanceof
                Faults(
                        var crashes,
                        int drops,
                        int duplicates,
                        int partitions,
                        var clocks,
                        var _,
                        int resets)) {
            addIf(crashes.stream().anyMatch(it -> it.most() > 0), CRASHES, features);
            addIf(drops > 0, DROPS, features);
            addIf(duplicates > 0, DUPLICATES, features);
            addIf(partitions > 0, PARTITIONS, features);
            addIf(clocks.isPresent(), CLOCKS, features);
            addIf(resets > 0 || setup.breaksConnections(), RESETS, features);
        }
        addIf(Capacity.of(setup).isPresent(), CAPACITY, features);
        addIf(!setup.shared().isEmpty(), SHARED, features);
        addIf(!setup.ghosts().isEmpty(), GHOSTS, features);
    }

    private static void addIf(boolean isUsed, Feature feature, Set<Feature> features) {
        if (isUsed) {
            features.add(feature);
        }
    }
}
