package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A step as written in a scenario file: a pattern that must match exactly one enabled
/// transition.
public sealed interface StepPattern {

    /// A scenario step that runs an action: `acceptor0: GivePromise <- proposer0
    /// Prepare[ballot=1]`.
    ///
    /// @param host the acting host; empty (written `shared`) for an action without a host
    /// @param parameters the action parameters to match
    /// @param received the packet that the host receives
    /// @param effects selects one outcome of a nondeterministic action
    record Act(
            Optional<String> host,
            String action,
            List<ValuePattern.Field> parameters,
            Optional<PacketPattern> received,
            List<Effect> effects)
            implements StepPattern {

        /// The host name that is written for an action without a host.
        public static final String SHARED = "shared";

        public Act {
            parameters = List.copyOf(parameters);
            effects = List.copyOf(effects);
        }

        @Override
        public String toString() {
            var arguments =
                    parameters.isEmpty()
                            ? ""
                            : parameters.stream()
                                    .map(ValuePattern.Field::toString)
                                    .collect(joining(", ", "(", ")"));
            return host.orElse(SHARED)
                    + ": "
                    + action
                    + arguments
                    + received.map(pattern -> " <- " + pattern).orElse("")
                    + StepPattern.text(effects);
        }
    }

    /// A scenario step that drops a packet: `lose: proposer0 -> acceptor0 Prepare[ballot=1]`.
    ///
    /// @param place the packet's zero-based position in its channel
    record Lose(PacketPattern packet, Optional<Integer> place) implements StepPattern {

        @Override
        public String toString() {
            return "lose: " + packet + place.map(at -> " at " + at).orElse("");
        }
    }

    /// A scenario step that duplicates a packet: `double: proposer0 -> acceptor0
    /// Prepare[ballot=1]`.
    ///
    /// @param place the packet's zero-based position in its channel
    record Doubled(PacketPattern packet, Optional<Integer> place) implements StepPattern {

        @Override
        public String toString() {
            return "double: " + packet + place.map(at -> " at " + at).orElse("");
        }
    }

    /// A scenario step for a crash, restart, clock tick, partition or heal, such as `crash:
    /// host1`.
    ///
    /// @param kind one of [#KINDS]
    /// @param about a host, or both sides of a partition: `host0 host1 | host2`
    /// @param effects selects one of several outcomes of a crash
    record Happens(String kind, String about, List<Effect> effects) implements StepPattern {

        public Happens {
            effects = List.copyOf(effects);
        }

        public Happens(String kind, String about) {
            this(kind, about, List.of());
        }

        /// The keywords that begin such lines.
        public static final List<String> KINDS =
                List.of("crash", "restart", "tick", "partition", "heal");

        /// Returns the pattern for an environment step, or empty if it drops or duplicates a
        /// packet.
        static Optional<Happens> of(Step.Environmental step) {
            return switch (step) {
                case Step.Crash(var host) -> Optional.of(new Happens("crash", host.toString()));
                case Step.Restart(var host) -> Optional.of(new Happens("restart", host.toString()));
                case Step.Tick(var host) -> Optional.of(new Happens("tick", host.toString()));
                case Step.Partition(var groups) ->
                        Optional.of(new Happens("partition", describePartition(groups)));
                case Step.Heal() -> Optional.of(new Happens("heal", ""));
                case Step.Drop _, Step.Duplicate _ -> Optional.empty();
            };
        }

        private static String describePartition(Set<Set<HostId>> groups) {
            return groups.stream()
                    .map(group -> group.stream().map(HostId::toString).collect(joining(" ")))
                    .collect(joining(" | "));
        }

        @Override
        public String toString() {
            return about.isEmpty() ? kind + ":" : kind + ": " + about + StepPattern.text(effects);
        }
    }

    /// A postcondition, written after `=>`, that selects one outcome of a nondeterministic
    /// step.
    sealed interface Effect {

        /// Requires a condition to hold after the step.
        record Then(Condition condition) implements Effect {

            @Override
            public String toString() {
                return condition.toString();
            }
        }

        /// Requires the step to send a matching packet: `sends client0 Reply[seq=1]`.
        record Sends(Optional<String> to, Optional<ValuePattern> message) implements Effect {

            @Override
            public String toString() {
                return Stream.of(to, message.map(ValuePattern::toString))
                        .flatMap(Optional::stream)
                        .collect(joining(" ", "sends ", ""));
            }
        }

        /// Requires the step to send an exact number of packets: `sends 2 in all` or `sends
        /// nothing`.
        record SendsInAll(int packets) implements Effect {

            @Override
            public String toString() {
                return packets == 0 ? "sends nothing" : "sends " + packets + " in all";
            }
        }
    }

    private static String text(List<Effect> effects) {
        return effects.isEmpty()
                ? ""
                : effects.stream().map(Effect::toString).collect(joining(" and ", " => ", ""));
    }
}
