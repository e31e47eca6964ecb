package dev.ironwright.diagrams;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.picture.RoleChange;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.Inboxes;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.ManualExecution;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Builds a sequence diagram from a trace by matching each receive or loss with its send. Among
/// identical packets in flight, the oldest is matched.
public final class SequenceDiagramBuilder {

    private static final class SentPacket {
        private final Packet<?> packet;
        private final int sendRow;
        private boolean isRemoved;
        private boolean wasDelivered;

        /// The later steps that sent this packet to a duplicating network, until each is received.
        private final Deque<Integer> resendRows = new ArrayDeque<>(0);

        private SentPacket(Packet<?> packet, int sendRow) {
            this.packet = packet;
            this.sendRow = sendRow;
        }
    }

    private final Trace trace;
    private Map<Packet<?>, String> shortLabels = Map.of();
    private boolean findsQuorums;
    private final boolean omitsSteps;
    private final Optional<PacketStatusExplainer> statusExplainer;
    private final boolean deliveryRemovesPacket;
    private final boolean breaksConnections;
    private final CallFormatter callFormatter;
    private final Instance instance;
    private final List<HostId> hostIds;
    private final List<SentPacket> sentPackets = new ArrayList<>();
    private final ListMultimap<Packet<?>, SentPacket> sentCopiesByPacket =
            ArrayListMultimap.create();

    /// The roles of hosts outside the trace, such as external clients.
    private final Set<String> externalRoles = new LinkedHashSet<>();

    private final List<DiagramRow> rows = new ArrayList<>();
    private final List<Arrow> arrows = new ArrayList<>();

    /// Creates a builder for the sequence diagram of a trace.
    ///
    /// @param omitsSteps whether the trace contains only some of the steps of the execution
    private SequenceDiagramBuilder(
            Trace trace,
            Instance instance,
            boolean omitsSteps,
            Optional<PacketStatusExplainer> statusExplainer) {
        this.trace = trace;
        this.omitsSteps = omitsSteps;
        this.deliveryRemovesPacket = omitsSteps || instance.setup().network().consumes();
        this.breaksConnections = !omitsSteps && instance.setup().breaksConnections();
        this.callFormatter = CallFormatter.of(instance);
        this.instance = instance;
        this.statusExplainer = statusExplainer;
        this.hostIds = trace.initial().hosts().stream().map(host -> host.id()).toList();
    }

    /// Returns the diagram of a trace. Runs model code.
    public static SequenceDiagram of(Trace trace, Instance instance) {
        return new SequenceDiagramBuilder(trace, instance, false, Optional.empty())
                .withModelCode()
                .build(DiagramEventsBuilder.of(trace, RoleChange.findAll(instance, trace)));
    }

    /// Returns a diagram without short labels, quorums and roles. Runs no action or picture.
    public static SequenceDiagram draftOf(Trace trace, Instance instance) {
        return new SequenceDiagramBuilder(trace, instance, false, Optional.empty())
                .build(DiagramEventsBuilder.ofModelFaults(trace));
    }

    /// Returns the diagram of a manual execution, with its faults, refused packets and role
    /// changes. Runs model code.
    public static SequenceDiagram of(ManualExecution execution) {
        return new SequenceDiagramBuilder(
                        execution.trace(),
                        execution.instance(),
                        false,
                        Optional.of(new PacketStatusExplainer(execution)))
                .withModelCode()
                .build(
                        DiagramEventsBuilder.of(
                                execution,
                                RoleChange.findAll(execution.instance(), execution.trace())));
    }

    /// Returns the diagram of selected steps of a running system, in which each packet is
    /// received once. The packets of the first state have a known sender but no known sending
    /// step. Runs the model's pictures.
    public static SequenceDiagram ofPartialTrace(ManualExecution execution) {
        var trace = execution.trace();
        var instance = execution.instance();
        return new SequenceDiagramBuilder(trace, instance, true, Optional.empty())
                .withModelCode()
                .build(DiagramEventsBuilder.of(execution, RoleChange.findAll(instance, trace)));
    }

    private SequenceDiagramBuilder withModelCode() {
        shortLabels = StatePictures.labelPackets(instance, trace);
        findsQuorums = !omitsSteps;
        return this;
    }

    private SequenceDiagram build(DiagramEvents events) {
        rows.add(new DiagramRow(0, -1, "Initial state"));
        trace.initial().network().stream()
                .filter(this::isDrawn)
                .forEach(packet -> addSentPacket(packet, 0));
        for (int i = 0; i < trace.transitions().size(); i++) {
            addStep(i + 1, trace.transitions().get(i));
        }

        sentPackets.stream()
                // A running host logs no step for an ignored packet, so it would seem in
                // flight.
                .filter(sentPacket ->
                        !omitsSteps && !sentPacket.isRemoved && !sentPacket.wasDelivered)
                .forEach(sentPacket -> addUndeliveredArrow(sentPacket, rows.size() - 1));
        return new SequenceDiagram(buildLanes(), rows, arrows)
                .withEvents(
                        omitsSteps ? events : DiagramEventsBuilder.withRedeliveries(events, trace));
    }

    private void addStep(int rowIndex, Trace.Transition transition) {
        var stateBefore =
                rowIndex == 1 ? trace.initial() : trace.transitions().get(rowIndex - 2).after();
        switch (transition.step()) {
            case Step.Taken(var host, var action, var receivedPacket, var packetsSent) -> {
                boolean isGlobal =
                        omitsSteps
                                || action instanceof PairAction
                                || !stateBefore.shared().equals(transition.after().shared());
                var title = callFormatter.formatCall(action);
                rows.add(new DiagramRow(rowIndex, hostIds.indexOf(host), title, isGlobal));
                receivedPacket.ifPresent(packet -> recordReceive(rowIndex, packet));
                if (findsQuorums) {
                    addQuorumArrows(rowIndex, stateBefore, transition.step());
                } else {
                    addInboxReadArrows(rowIndex, host, action);
                }
                addSharedWriteArrow(
                        rowIndex, hostIds.indexOf(host), stateBefore, transition.after());
                packetsSent.forEach(packet -> recordSend(rowIndex, packet));
            }
            case Step.Shared(var action) ->
                    rows.add(
                            new DiagramRow(
                                    rowIndex,
                                    hostIds.size(),
                                    callFormatter.formatCall(action),
                                    true));
            case Step.Drop(var packet, var queuePosition) -> {
                rows.add(new DiagramRow(rowIndex, -1, "the network loses a packet"));
                inFlightCopy(packet, countCopiesBefore(packet, queuePosition, stateBefore))
                        .ifPresent(sentPacket -> {
                            sentPacket.isRemoved = true;
                            addArrow(sentPacket, rowIndex, PacketOutcome.DROPPED);
                        });
            }
            case Step.Duplicate(var packet, var _) -> {
                rows.add(new DiagramRow(rowIndex, -1, "the network duplicates a packet"));
                addSentPacket(packet, rowIndex);
            }
            case Step.Tick(var host) ->
                    rows.add(
                            new DiagramRow(
                                    rowIndex,
                                    hostIds.indexOf(host),
                                    HostStatus.clockText(host, transition.after()),
                                    true));
            case Step.Environmental environmentStep ->
                    rows.add(new DiagramRow(rowIndex, -1, environmentStep.words()));
        }
        if (breaksConnections) {
            applyResets(rowIndex, stateBefore, transition);
        }
    }

    /// Ends the packets to hosts that are down, and starts the notifications of a reset. Those
    /// that the receiver ignores are not drawn.
    private void applyResets(int rowIndex, GlobalState before, Trace.Transition transition) {
        var after = transition.after();
        var down = after.environment().map(Environment::down).orElse(Set.of());
        var survivors = new ArrayList<>(after.network());
        for (var sentPacket : sentPackets) {
            if (!sentPacket.isRemoved
                    && down.contains(sentPacket.packet.destination())
                    && !survivors.remove(sentPacket.packet)) {
                sentPacket.isRemoved = true;
                addArrow(sentPacket, rowIndex, PacketOutcome.DROPPED);
            }
        }
        if (transition.step() instanceof Step.Environmental) {
            var addedPackets = new ArrayList<>(after.network());
            before.network().forEach(addedPackets::remove);
            addedPackets.stream().filter(this::isDrawn).forEach(it -> addSentPacket(it, rowIndex));
        }
    }

    private boolean isDrawn(Packet<?> packet) {
        return !(packet.message() instanceof ConnectionReset)
                || instance.receivesResets(packet.destination());
    }

    private boolean isBlocked(Packet<?> packet, int rowIndex) {
        return statusExplainer
                .flatMap(it ->
                        it.execution().interventionsByState().get(rowIndex).blockReason(packet))
                .isPresent();
    }

    /// Ends the arrow of a packet that the user dropped before it was sent again in step
    /// `resendRow`. The resent packet then gets its own arrow.
    private void endDroppedCopy(Packet<?> packet, int resendRow) {
        inFlightCopy(packet, 0)
                .filter(it ->
                        statusExplainer
                                .filter(explainer ->
                                        explainer
                                                .findDropRow(packet, it.sendRow, resendRow - 1)
                                                .isPresent())
                                .isPresent())
                .ifPresent(droppedCopy -> {
                    droppedCopy.isRemoved = true;
                    if (!droppedCopy.wasDelivered) {
                        addUndeliveredArrow(droppedCopy, resendRow - 1);
                    }
                });
    }

    private void recordSend(int rowIndex, Packet<?> packet) {
        if (!deliveryRemovesPacket) {
            endDroppedCopy(packet, rowIndex);
        }
        if (!hostIds.contains(packet.destination())) {
            addArrow(new SentPacket(packet, rowIndex), rowIndex, PacketOutcome.RECEIVED);
        } else if (deliveryRemovesPacket || inFlightCopy(packet, 0).isEmpty()) {
            addSentPacket(packet, rowIndex);
        } else {
            inFlightCopy(packet, 0).orElseThrow().resendRows.add(rowIndex);
        }
    }

    private void addSentPacket(Packet<?> packet, int rowIndex) {
        var sentPacket = new SentPacket(packet, rowIndex);
        sentPackets.add(sentPacket);
        sentCopiesByPacket.put(packet, sentPacket);
    }

    private void recordReceive(int rowIndex, Packet<?> packet) {
        inFlightCopy(packet, 0)
                .ifPresent(sentPacket -> {
                    boolean isResent = sentPacket.wasDelivered && !sentPacket.resendRows.isEmpty();
                    var copy =
                            isResent
                                    ? new SentPacket(packet, sentPacket.resendRows.remove())
                                    : sentPacket;
                    sentPacket.isRemoved = deliveryRemovesPacket;
                    sentPacket.wasDelivered = true;
                    addArrow(copy, rowIndex, PacketOutcome.RECEIVED);
                });
    }

    private void addQuorumArrows(int rowIndex, GlobalState before, Step step) {
        for (var packet :
                Inboxes.packetsUsed(instance, before, step, it -> !isBlocked(it, rowIndex - 1))) {
            inFlightCopy(packet, 0)
                    .ifPresent(sentPacket -> {
                        sentPacket.wasDelivered = true;
                        addArrow(sentPacket, rowIndex, PacketOutcome.READ);
                    });
        }
    }

    /// Adds an arrow for each packet that the action reads from the host's inbox, unless an
    /// earlier step has already read that packet.
    private void addInboxReadArrows(int rowIndex, HostId host, Action<?> action) {
        if (!(action instanceof ReadInbox)) {
            return;
        }
        for (var sentPacket : sentPackets) {
            if (!sentPacket.wasDelivered
                    && !sentPacket.isRemoved
                    && sentPacket.packet.destination().equals(host)
                    && Inboxes.actionReadsMessage(instance, action, sentPacket.packet.message())) {
                sentPacket.wasDelivered = true;
                addArrow(sentPacket, rowIndex, PacketOutcome.READ);
            }
        }
    }

    private void addSharedWriteArrow(
            int rowIndex, int laneIndex, GlobalState stateBefore, GlobalState stateAfter) {
        if (stateAfter.shared().isPresent() && !stateAfter.shared().equals(stateBefore.shared())) {
            var changeTexts =
                    StateDifference.between(
                                    "",
                                    ValueTrees.of(stateBefore.shared().orElseThrow()),
                                    ValueTrees.of(stateAfter.shared().get()))
                            .stream()
                            .map(SequenceDiagramBuilder::describeChange)
                            .toList();
            arrows.add(
                    new Arrow(
                            String.join(", ", changeTexts),
                            laneIndex,
                            rowIndex,
                            hostIds.size(),
                            rowIndex,
                            PacketOutcome.WRITTEN));
        }
    }

    /// Formats a change of the shared variables, such as `turn = 1`.
    private static String describeChange(StateDifference change) {
        var fieldPath = change.valuePath().replaceFirst("^\\.", "");
        return switch (change) {
            case StateDifference.Replaced(var _, var _, var newValue) ->
                    fieldPath + " = " + ValueText.format(newValue);
            case StateDifference.Added(var _, var element) ->
                    fieldPath + " + " + ValueText.format(element);
            case StateDifference.Removed(var _, var element) ->
                    fieldPath + " − " + ValueText.format(element);
        };
    }

    /// Returns the oldest copy of a packet that is in flight, after skipping some.
    private Optional<SentPacket> inFlightCopy(Packet<?> packet, long olderCopies) {
        return sentCopiesByPacket.get(packet).stream()
                .filter(sentPacket -> !sentPacket.isRemoved)
                .skip(olderCopies)
                .findFirst();
    }

    /// Counts the copies of a packet among the first `queuePosition` packets in its channel.
    private static long countCopiesBefore(Packet<?> packet, int queuePosition, GlobalState state) {
        return state.network().stream()
                .filter(it -> it.source().equals(packet.source()))
                .filter(it -> it.destination().equals(packet.destination()))
                .limit(queuePosition)
                .filter(packet::equals)
                .count();
    }

    /// Adds the arrow of a packet. If its sending step is unknown, the arrow starts in the
    /// row where it ends.
    private void addArrow(
            SentPacket sentPacket, int endRow, PacketOutcome outcome, PacketStatus status) {
        var label = ValueText.formatAsCall(sentPacket.packet.message());
        var shortLabel = shortLabels.getOrDefault(sentPacket.packet, label);
        arrows.add(
                new Arrow(
                        label,
                        laneOf(sentPacket.packet.source()),
                        hasKnownSend(sentPacket) ? sentPacket.sendRow : endRow,
                        laneOf(sentPacket.packet.destination()),
                        endRow,
                        outcome,
                        status,
                        shortLabel.isEmpty() || shortLabel.length() > label.length()
                                ? label
                                : shortLabel));
    }

    private void addArrow(SentPacket sentPacket, int endRow, PacketOutcome outcome) {
        addArrow(
                sentPacket,
                endRow,
                outcome,
                statusExplainer
                        .filter(_ -> outcome != PacketOutcome.DROPPED)
                        .map(it -> it.explainDelay(sentPacket.packet, sentPacket.sendRow, endRow))
                        .orElse(PacketStatus.NONE));
    }

    /// Adds the arrow of a packet that no step up to `lastRow` has received.
    private void addUndeliveredArrow(SentPacket sentPacket, int lastRow) {
        var undelivered =
                statusExplainer
                        .map(it ->
                                it.explainUndelivered(
                                        sentPacket.packet, sentPacket.sendRow, lastRow))
                        .orElse(
                                new PacketStatusExplainer.UndeliveredStatus(
                                        PacketOutcome.PENDING, PacketStatus.NONE));
        addArrow(sentPacket, trace.length(), undelivered.outcome(), undelivered.status());
    }

    private boolean hasKnownSend(SentPacket sentPacket) {
        return hostIds.contains(sentPacket.packet.source())
                && !(omitsSteps && sentPacket.sendRow == 0);
    }

    /// Returns the index of a host's column in the sequence diagram. All hosts that are not
    /// part of the trace share one extra column at the end.
    private int laneOf(HostId host) {
        int laneIndex = hostIds.indexOf(host);
        if (laneIndex < 0) {
            externalRoles.add(host.role());
            return hostIds.size() + (trace.initial().shared().isPresent() ? 1 : 0);
        }
        return laneIndex;
    }

    private List<Lane> buildLanes() {
        var roleNames = hostIds.stream().map(HostId::role).distinct().toList();
        var lanes = new ArrayList<Lane>();
        hostIds.forEach(
                host -> lanes.add(new Lane(host.toString(), roleNames.indexOf(host.role()))));
        if (trace.initial().shared().isPresent()) {
            lanes.add(new Lane("shared", roleNames.size()));
        }
        if (!externalRoles.isEmpty()) {
            lanes.add(new Lane(String.join(", ", externalRoles), roleNames.size()));
        }
        return lanes;
    }
}
