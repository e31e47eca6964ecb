package dev.ironwright.explorer;

import dev.ironwright.protocols.model.Instance;

import java.util.Optional;

/// A cache, reduction or search that must give the results of a plain search.
///
/// Each lists the [Feature]s with which it is tested, and a model with any other takes the plain
/// path. No switch has a default, so that a new feature cannot enter an older shortcut unnoticed.
public enum SearchShortcut {
    /// The caches of steps and claims. Without them, a search runs as [Optimizations#UNCACHED].
    CACHES {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, SHARED_VALUE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION -> true;
                case SHARED_RECEIVE, READ_HOSTS, DUPLICATING, UNORDERED, UNORDERED_LOSSY -> true;
                case ORDERED, ORDERED_LOSSY, CONNECTIONS, CRASHES, DROPS, DUPLICATES -> true;
                case PARTITIONS, CLOCKS, RESETS, CAPACITY, SHARED, GHOSTS -> true;
            };
        }
    },

    /// The evaluation of steps on values that are not interned.
    DIRECT_STEPS {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, SHARED_VALUE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION -> true;
                case SHARED_RECEIVE, READ_HOSTS, DUPLICATING, UNORDERED, UNORDERED_LOSSY -> true;
                case ORDERED, ORDERED_LOSSY, CONNECTIONS, CRASHES, DROPS, DUPLICATES -> true;
                case PARTITIONS, CLOCKS, RESETS, SHARED, GHOSTS -> true;
                // Only the tables apply the capacity.
                case CAPACITY -> false;
            };
        }
    },

    /// The omission of steps that commute with an earlier one.
    SLEEP_SETS {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, DUPLICATING, UNORDERED, UNORDERED_LOSSY, ORDERED -> true;
                case ORDERED_LOSSY, CONNECTIONS -> true;
                // Fault budgets and clocks make the steps of all hosts dependent.
                case CRASHES, DROPS, DUPLICATES, PARTITIONS, CLOCKS, RESETS -> false;
                // Hosts then interact by other means than packets.
                case PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION, SHARED_RECEIVE, READ_HOSTS ->
                        false;
                // These variables make the steps of different hosts dependent too.
                case SHARED, SHARED_VALUE, GHOSTS, GHOST_VALUE -> false;
                // A full channel blocks its sender.
                case CAPACITY -> false;
            };
        }
    },

    /// Partial-order reduction by stubborn sets.
    PARTIAL_ORDER {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, DUPLICATING, UNORDERED, UNORDERED_LOSSY, ORDERED -> true;
                case ORDERED_LOSSY, CONNECTIONS, GHOSTS -> true;
                // Fault budgets and clocks make the steps of all hosts dependent.
                case CRASHES, DROPS, DUPLICATES, PARTITIONS, CLOCKS, RESETS -> false;
                // Hosts then interact by other means than packets.
                case PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION, SHARED_RECEIVE, READ_HOSTS ->
                        false;
                case SHARED, SHARED_VALUE -> false;
                // Every packet for a host can change the result of such an action.
                case READ_INBOX -> false;
                // A full channel blocks its sender.
                case CAPACITY -> false;
            };
        }
    },

    /// The reduction by a declared symmetry.
    SYMMETRY {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, SHARED_VALUE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION -> true;
                case SHARED_RECEIVE, READ_HOSTS, DUPLICATING, UNORDERED, UNORDERED_LOSSY -> true;
                case ORDERED, ORDERED_LOSSY, CONNECTIONS, CRASHES, DROPS, DUPLICATES -> true;
                case PARTITIONS, CLOCKS, RESETS, CAPACITY, SHARED, GHOSTS -> true;
            };
        }
    },

    /// The search by host sets.
    HOST_SETS {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, SHARED_VALUE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION -> true;
                case SHARED_RECEIVE, READ_HOSTS, DUPLICATING, UNORDERED, UNORDERED_LOSSY -> true;
                case ORDERED, ORDERED_LOSSY, CONNECTIONS, CRASHES, DROPS, DUPLICATES -> true;
                case PARTITIONS, CLOCKS, RESETS, CAPACITY, SHARED, GHOSTS -> true;
            };
        }
    },

    /// Symbolic search.
    SYMBOLIC {
        @Override
        public boolean supports(Feature feature) {
            return switch (feature) {
                case HOST, HOSTS, PACKET, PACKETS, COPIES, QUEUED, INBOX, ABSTRACTION -> true;
                case CHANGE, SHARED_VALUE, GHOST_VALUE, ENVIRONMENT, CONSTANT, HOST_ACTION -> true;
                case RECEIVE, READ_INBOX, PAIR_ACTION, SHARED_ACTION, HOST_SHARED_ACTION -> true;
                case SHARED_RECEIVE, READ_HOSTS, DUPLICATING, UNORDERED, UNORDERED_LOSSY -> true;
                case ORDERED, ORDERED_LOSSY, CONNECTIONS, CRASHES, DROPS, DUPLICATES -> true;
                case PARTITIONS, CLOCKS, CAPACITY, SHARED, GHOSTS -> true;
                // An effect on the sender's level cannot depend on whether the receiver is down.
                case RESETS -> false;
            };
        }
    };

    public abstract boolean supports(Feature feature);

    public boolean supports(Instance instance) {
        return firstUnsupportedIn(instance).isEmpty();
    }

    public Optional<Feature> firstUnsupportedIn(Instance instance) {
        return Feature.in(instance).stream().filter(it -> !supports(it)).findFirst();
    }
}
