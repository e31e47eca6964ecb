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
    /// @param hostName the acting host; empty (written `shared`) for an action without a host
    /// @param parameters the action parameters to match
    /// @param receivedPacket the packet that the host receives
    /// @param postconditions selects one outcome of a nondeterministic action
    record ActionStep(
            Optional<String> hostName,
            String actionName,
            List<ValuePattern.FieldPattern> parameters,
            Optional<PacketPattern> receivedPacket,
            List<Postcondition> postconditions)
            implements StepPattern {

        /// The host name that is written for an action without a host.
        public static final String SHARED_HOST_NAME = "shared";

        public ActionStep {
            parameters = List.copyOf(parameters);
            postconditions = List.copyOf(postconditions);
        }

        @Override
        public String toString() {
            var argumentsText =
                    parameters.isEmpty()
                            ? ""
                            : parameters.stream()
                                    .map(ValuePattern.FieldPattern::toString)
                                    .collect(joining(", ", "(", ")"));
            return hostName.orElse(SHARED_HOST_NAME)
                    + ": "
                    + actionName
                    + argumentsText
                    + receivedPacket.map(pattern -> " <- " + pattern).orElse("")
                    + StepPattern.formatPostconditions(postconditions);
        }
    }

    /// A scenario step that drops a packet: `lose: proposer0 -> acceptor0 Prepare[ballot=1]`.
    ///
    /// @param queuePosition the packet's zero-based position in its channel
    record PacketLoss(PacketPattern packetPattern, Optional<Integer> queuePosition)
            implements StepPattern {

        @Override
        public String toString() {
            return "lose: "
                    + packetPattern
                    + queuePosition.map(position -> " at " + position).orElse("");
        }
    }

    /// A scenario step that duplicates a packet: `double: proposer0 -> acceptor0
    /// Prepare[ballot=1]`.
    ///
    /// @param queuePosition the packet's zero-based position in its channel
    record PacketDuplication(PacketPattern packetPattern, Optional<Integer> queuePosition)
            implements StepPattern {

        @Override
        public String toString() {
            return "double: "
                    + packetPattern
                    + queuePosition.map(position -> " at " + position).orElse("");
        }
    }

    /// A scenario step for a crash, restart, clock tick, partition, heal, reset or close, such as `crash:
    /// host1`.
    ///
    /// @param keyword one of [#EVENT_KEYWORDS]
    /// @param affectedHosts a host, the two hosts of a reset or a close, or both sides of a partition: `host0 host1 | host2`
    /// @param postconditions selects one of several outcomes of a crash
    record EnvironmentEvent(
            String keyword, String affectedHosts, List<Postcondition> postconditions)
            implements StepPattern {

        public EnvironmentEvent {
            postconditions = List.copyOf(postconditions);
        }

        public EnvironmentEvent(String keyword, String affectedHosts) {
            this(keyword, affectedHosts, List.of());
        }

        /// The keywords that begin such lines.
        public static final List<String> EVENT_KEYWORDS =
                List.of("crash", "restart", "tick", "partition", "heal", "reset", "close");

        /// Returns the pattern for an environment step, or empty if it drops or duplicates a
        /// packet.
        static Optional<EnvironmentEvent> of(Step.Environmental step) {
            return switch (step) {
                case Step.Crash(var host) ->
                        Optional.of(new EnvironmentEvent("crash", host.toString()));
                case Step.Restart(var host) ->
                        Optional.of(new EnvironmentEvent("restart", host.toString()));
                case Step.Tick(var host) ->
                        Optional.of(new EnvironmentEvent("tick", host.toString()));
                case Step.Partition(var hostGroups) ->
                        Optional.of(
                                new EnvironmentEvent("partition", describePartition(hostGroups)));
                case Step.Reset(var one, var other) ->
                        Optional.of(new EnvironmentEvent("reset", one + " " + other));
                case Step.Close(var host, var peer, var _) ->
                        Optional.of(new EnvironmentEvent("close", host + " -> " + peer));
                case Step.Heal() -> Optional.of(new EnvironmentEvent("heal", ""));
                case Step.Drop _, Step.Duplicate _ -> Optional.empty();
            };
        }

        /// Returns true if the step is this event. The hosts of a reset may be in either order.
        boolean names(Step.Environmental step) {
            if (step instanceof Step.Reset(var one, var other)
                    && keyword.equals("reset")
                    && affectedHosts.equals(other + " " + one)) {
                return true;
            }
            return of(step).equals(Optional.of(new EnvironmentEvent(keyword, affectedHosts)));
        }

        private static String describePartition(Set<Set<HostId>> hostGroups) {
            return hostGroups.stream()
                    .map(group -> group.stream().map(HostId::toString).collect(joining(" ")))
                    .collect(joining(" | "));
        }

        @Override
        public String toString() {
            return affectedHosts.isEmpty()
                    ? keyword + ":"
                    : keyword
                            + ": "
                            + affectedHosts
                            + StepPattern.formatPostconditions(postconditions);
        }
    }

    /// A postcondition, written after `=>`, that selects one outcome of a nondeterministic
    /// step.
    sealed interface Postcondition {

        /// Requires a condition to hold after the step.
        record StateCondition(FieldCondition condition) implements Postcondition {

            @Override
            public String toString() {
                return condition.toString();
            }
        }

        /// Requires the step to send a matching packet: `sends client0 Reply[seq=1]`.
        record SendsPacket(Optional<String> destination, Optional<ValuePattern> message)
                implements Postcondition {

            @Override
            public String toString() {
                return Stream.of(destination, message.map(ValuePattern::toString))
                        .flatMap(Optional::stream)
                        .collect(joining(" ", "sends ", ""));
            }
        }

        /// Requires the step to send an exact number of packets: `sends 2 in all` or `sends
        /// nothing`.
        record SendsPacketCount(int packetCount) implements Postcondition {

            @Override
            public String toString() {
                return packetCount == 0 ? "sends nothing" : "sends " + packetCount + " in all";
            }
        }
    }

    private static String formatPostconditions(List<Postcondition> postconditions) {
        return postconditions.isEmpty()
                ? ""
                : postconditions.stream()
                        .map(Postcondition::toString)
                        .collect(joining(" and ", " => ", ""));
    }
}
