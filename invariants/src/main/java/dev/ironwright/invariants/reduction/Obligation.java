package dev.ironwright.invariants.reduction;

import dev.ironwright.invariants.reduction.IoEvent.Parcel;
import dev.ironwright.invariants.reduction.IoEvent.Received;
import dev.ironwright.invariants.reduction.IoEvent.Sent;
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
public final class Obligation {

    private final EventLog log;
    private final Set<String> hosts;
    private final Map<String, Integer> lastEventOfHost = new HashMap<>();
    private final Set<Parcel> sentPackets;

    private Obligation(EventLog log) {
        this.log = log;
        hosts = log.events().stream().map(IoEvent::host).collect(Collectors.toSet());
        sentPackets = new HashSet<>(log.initially());
    }

    /// Returns the first violation of the obligation in a log, if any.
    public static Optional<ReductionViolation> breach(EventLog log) {
        return new Obligation(log).firstViolation();
    }

    private Optional<ReductionViolation> firstViolation() {
        for (int index = 0; index < log.events().size(); index++) {
            var violation = checkEvent(index);
            if (violation.isPresent()) {
                return violation;
            }
            var event = log.events().get(index);
            lastEventOfHost.put(event.host(), index);
            if (event instanceof Sent(var _, var _, var packet)) {
                sentPackets.add(packet);
            }
        }
        return Optional.empty();
    }

    private Optional<ReductionViolation> checkEvent(int index) {
        var event = log.events().get(index);
        return checkOwnership(event, index)
                .or(() -> checkSentBeforeReceived(event, index))
                .or(() ->
                        Optional.ofNullable(lastEventOfHost.get(event.host()))
                                .flatMap(previousIndex -> checkOrder(previousIndex, index)));
    }

    private static Optional<ReductionViolation> checkOwnership(IoEvent event, int index) {
        boolean isOwnPacket =
                switch (event) {
                    case Received(var host, var _, var packet) -> packet.destination().equals(host);
                    case Sent(var host, var _, var packet) -> packet.source().equals(host);
                    case IoEvent.FoundNothing _, IoEvent.ReadClock _ -> true;
                };
        return isOwnPacket
                ? Optional.empty()
                : Optional.of(new ReductionViolation(Rule.OWN_PACKETS, event, index, event, index));
    }

    /// Returns a violation if the event receives a packet that has not been sent yet. If the
    /// packet is sent later in the log, the violation also names that send.
    private Optional<ReductionViolation> checkSentBeforeReceived(IoEvent event, int index) {
        if (!(event instanceof Received(var _, var _, var packet))
                || sentPackets.contains(packet)
                || !hosts.contains(packet.source())) {
            return Optional.empty();
        }
        int laterSendIndex = index;
        for (int i = log.events().size() - 1; i > index; i--) {
            if (log.events().get(i) instanceof Sent it && it.packet().equals(packet)) {
                laterSendIndex = i;
            }
        }
        return Optional.of(
                new ReductionViolation(
                        Rule.SENT_BEFORE_RECEIVED,
                        event,
                        index,
                        log.events().get(laterSendIndex),
                        laterSendIndex));
    }

    private Optional<ReductionViolation> checkOrder(int previousIndex, int index) {
        var previousEvent = log.events().get(previousIndex);
        var event = log.events().get(index);
        if (previousEvent.step() > event.step()) {
            return violation(Rule.ONE_STEP_AFTER_THE_OTHER, previousIndex, index);
        }
        boolean inOrder =
                !previousEvent.isOfSameStep(event)
                        || previousEvent.movesRight()
                        || event.movesLeft();
        return inOrder
                ? Optional.empty()
                : violation(Rule.RECEIVES_THEN_CLOCK_THEN_SENDS, previousIndex, index);
    }

    private Optional<ReductionViolation> violation(Rule rule, int previousIndex, int index) {
        List<IoEvent> events = log.events();
        return Optional.of(
                new ReductionViolation(
                        rule, events.get(previousIndex), previousIndex, events.get(index), index));
    }
}
