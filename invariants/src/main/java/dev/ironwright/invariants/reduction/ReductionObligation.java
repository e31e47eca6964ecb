package dev.ironwright.invariants.reduction;

import dev.ironwright.invariants.reduction.IoEvent.LoggedPacket;
import dev.ironwright.invariants.reduction.IoEvent.PacketReceived;
import dev.ironwright.invariants.reduction.IoEvent.PacketSent;
import dev.ironwright.invariants.reduction.ReductionViolation.Rule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks IronFleet's reduction-enabling obligation on an I/O log: each step receives, then
/// performs at most one time-dependent operation, then sends.
///
/// Equivalently, for consecutive events of a step, the first is a receive or the second is a
/// send. A packet from a host that is absent from the log needs no matching send.
///
/// See Hawblitzel et al., "IronFleet: Proving Practical Distributed Systems Correct", SOSP
/// 2015, section 3.6. The rule for consecutive events is that of the IronFleet framework.
public final class ReductionObligation {

    private final IoEventLog eventLog;
    private final Set<String> loggedHostNames;
    private final Map<String, Integer> lastEventIndexByHost = new HashMap<>();
    private final Set<LoggedPacket> sentPackets;

    private ReductionObligation(IoEventLog eventLog) {
        this.eventLog = eventLog;
        loggedHostNames = eventLog.events().stream().map(IoEvent::host).collect(Collectors.toSet());
        sentPackets = new HashSet<>(eventLog.initialPackets());
    }

    /// Returns the first violation of the obligation in a log, if any.
    public static Optional<ReductionViolation> findViolation(IoEventLog eventLog) {
        return new ReductionObligation(eventLog).firstViolation();
    }

    private Optional<ReductionViolation> firstViolation() {
        for (int eventIndex = 0; eventIndex < eventLog.events().size(); eventIndex++) {
            var violation = checkEvent(eventIndex);
            if (violation.isPresent()) {
                return violation;
            }
            var event = eventLog.events().get(eventIndex);
            lastEventIndexByHost.put(event.host(), eventIndex);
            if (event instanceof PacketSent(var _, var _, var packet)) {
                sentPackets.add(packet);
            }
        }
        return Optional.empty();
    }

    private Optional<ReductionViolation> checkEvent(int eventIndex) {
        var event = eventLog.events().get(eventIndex);
        return checkPacketEndpoint(event, eventIndex)
                .or(() -> checkSentBeforeReceived(event, eventIndex))
                .or(() ->
                        Optional.ofNullable(lastEventIndexByHost.get(event.host()))
                                .flatMap(previousIndex ->
                                        checkEventOrder(previousIndex, eventIndex)));
    }

    private static Optional<ReductionViolation> checkPacketEndpoint(IoEvent event, int eventIndex) {
        boolean isHostAnEndpoint =
                switch (event) {
                    case PacketReceived(var host, var _, var packet) ->
                            packet.destination().equals(host);
                    case PacketSent(var host, var _, var packet) -> packet.source().equals(host);
                    case IoEvent.EmptyReceive _, IoEvent.ClockRead _ -> true;
                };
        return isHostAnEndpoint
                ? Optional.empty()
                : Optional.of(
                        new ReductionViolation(
                                Rule.OWN_PACKETS, event, eventIndex, event, eventIndex));
    }

    /// Returns a violation if the event receives a packet that has not been sent yet. If the
    /// packet is sent later in the log, the violation also names that send.
    private Optional<ReductionViolation> checkSentBeforeReceived(IoEvent event, int eventIndex) {
        if (!(event instanceof PacketReceived(var _, var _, var packet))
                || sentPackets.contains(packet)
                || !loggedHostNames.contains(packet.source())) {
            return Optional.empty();
        }
        int laterSendIndex = eventIndex;
        for (int i = eventLog.events().size() - 1; i > eventIndex; i--) {
            if (eventLog.events().get(i) instanceof PacketSent sendEvent
                    && sendEvent.packet().equals(packet)) {
                laterSendIndex = i;
            }
        }
        return Optional.of(
                new ReductionViolation(
                        Rule.SENT_BEFORE_RECEIVED,
                        event,
                        eventIndex,
                        eventLog.events().get(laterSendIndex),
                        laterSendIndex));
    }

    private Optional<ReductionViolation> checkEventOrder(int previousIndex, int eventIndex) {
        var previousEvent = eventLog.events().get(previousIndex);
        var event = eventLog.events().get(eventIndex);
        if (previousEvent.stepNumber() > event.stepNumber()) {
            return violation(Rule.ONE_STEP_AFTER_THE_OTHER, previousIndex, eventIndex);
        }
        boolean isValidOrder =
                !previousEvent.isOfSameStep(event)
                        || previousEvent.isRightMover()
                        || event.isLeftMover();
        return isValidOrder
                ? Optional.empty()
                : violation(Rule.RECEIVES_THEN_CLOCK_THEN_SENDS, previousIndex, eventIndex);
    }

    private Optional<ReductionViolation> violation(Rule rule, int previousIndex, int eventIndex) {
        List<IoEvent> events = eventLog.events();
        return Optional.of(
                new ReductionViolation(
                        rule,
                        events.get(previousIndex),
                        previousIndex,
                        events.get(eventIndex),
                        eventIndex));
    }
}
