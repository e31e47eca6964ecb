package dev.ironwright.invariants.report.diagram;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.Inboxes;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Lane;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Builds a sequence diagram from a trace by matching each receive or loss with its send. Among
/// identical packets in flight, the oldest is matched.
public final class Sequencer {

    /// Tests whether an action reads a given message from its inbox.
    @FunctionalInterface
    private interface Reads {
        boolean reads(Action<?> action, Message message);
    }

    private static final class SentPacket {
        private final Packet<?> packet;
        private final int sentAt;
        private boolean removed;
        private boolean delivered;

        private SentPacket(Packet<?> packet, int sentAt) {
            this.packet = packet;
            this.sentAt = sentAt;
        }
    }

    private final Trace trace;
    private final boolean omitsSteps;
    private final boolean deliveryRemovesPacket;
    private final Calls callFormatter;
    private final Reads reads;
    private final List<HostId> hosts;
    private final List<SentPacket> sentPackets = new ArrayList<>();
    private final ListMultimap<Packet<?>, SentPacket> sentCopiesByPacket =
            ArrayListMultimap.create();

    /// The roles of hosts outside the trace, such as external clients.
    private final Set<String> externalRoles = new LinkedHashSet<>();

    private final List<Row> rows = new ArrayList<>();
    private final List<Arrow> arrows = new ArrayList<>();

    /// Creates a builder. `omitsSteps` means that the trace omits some steps.
    private Sequencer(Trace trace, Instance instance, boolean omitsSteps, Reads reads) {
        this.trace = trace;
        this.omitsSteps = omitsSteps;
        this.deliveryRemovesPacket = omitsSteps || instance.setup().network().consumes();
        this.callFormatter = Calls.of(instance);
        this.reads = reads;
        this.hosts = trace.initial().hosts().stream().map(at -> at.id()).toList();
    }

    /// The diagram of a trace.
    public static Sequence of(Trace trace, Instance instance) {
        return new Sequencer(trace, instance, false, (a, m) -> Inboxes.reads(instance, a, m))
                .build();
    }

    /// Returns the diagram of selected steps of a running system, in which each packet is
    /// received once. The packets of the first state have a known sender but no known sending
    /// step.
    public static Sequence ofSome(Trace trace, Instance instance) {
        return new Sequencer(trace, instance, true, (a, m) -> Inboxes.reads(instance, a, m))
                .build();
    }

    private Sequence build() {
        rows.add(new Row(0, -1, "Initial state"));
        trace.initial().network().forEach(packet -> addSentPacket(packet, 0));
        for (int i = 0; i < trace.transitions().size(); i++) {
            addStep(i + 1, trace.transitions().get(i));
        }
        int end = rows.size();
        sentPackets.stream()
                // A running host logs no step for an ignored packet, so it would seem in
                // flight.
                .filter(sentPacket -> !omitsSteps && !sentPacket.removed && !sentPacket.delivered)
                .forEach(sentPacket -> addArrow(sentPacket, end, Fate.PENDING));
        return new Sequence(lanes(), rows, arrows);
    }

    private void addStep(int row, Trace.Transition transition) {
        var before = row == 1 ? trace.initial() : trace.transitions().get(row - 2).after();
        switch (transition.step()) {
            case Step.Taken(var host, var action, var received, var sent) -> {
                rows.add(new Row(row, hosts.indexOf(host), callFormatter.text(action)));
                received.ifPresent(packet -> receive(row, packet));
                readInbox(row, host, action);
                addSharedWriteArrow(row, hosts.indexOf(host), before, transition.after());
                sent.forEach(packet -> send(row, packet));
            }
            case Step.Shared(var action) ->
                    rows.add(new Row(row, hosts.size(), callFormatter.text(action)));
            case Step.Drop(var packet, var position) -> {
                rows.add(new Row(row, -1, "the network loses a packet"));
                oldestInFlight(packet, position)
                        .ifPresent(sentPacket -> {
                            sentPacket.removed = true;
                            addArrow(sentPacket, row, Fate.DROPPED);
                        });
            }
            case Step.Duplicate(var packet, var _) -> {
                rows.add(new Row(row, -1, "the network duplicates a packet"));
                addSentPacket(packet, row);
            }
            case Step.Environmental environmental ->
                    rows.add(new Row(row, -1, environmental.words()));
        }
    }

    private void send(int row, Packet<?> packet) {
        if (!hosts.contains(packet.destination())) {
            addArrow(new SentPacket(packet, row), row, Fate.RECEIVED);
        } else if (deliveryRemovesPacket || oldestInFlight(packet, 0).isEmpty()) {
            addSentPacket(packet, row);
        }
    }

    private void addSentPacket(Packet<?> packet, int row) {
        var sentPacket = new SentPacket(packet, row);
        sentPackets.add(sentPacket);
        sentCopiesByPacket.put(packet, sentPacket);
    }

    private void receive(int row, Packet<?> packet) {
        oldestInFlight(packet, 0)
                .ifPresent(sentPacket -> {
                    sentPacket.removed = deliveryRemovesPacket;
                    sentPacket.delivered = true;
                    addArrow(sentPacket, row, Fate.RECEIVED);
                });
    }

    /// Adds an arrow for each packet that the action reads from the host's inbox, unless an
    /// earlier step has already read that packet.
    private void readInbox(int row, HostId host, Action<?> action) {
        if (!(action instanceof ReadInbox)) {
            return;
        }
        for (var sentPacket : sentPackets) {
            if (!sentPacket.delivered
                    && sentPacket.packet.destination().equals(host)
                    && reads.reads(action, sentPacket.packet.message())) {
                sentPacket.delivered = true;
                addArrow(sentPacket, row, Fate.READ);
            }
        }
    }

    private void addSharedWriteArrow(int row, int lane, GlobalState before, GlobalState after) {
        if (after.shared().isPresent() && !after.shared().equals(before.shared())) {
            var changeTexts =
                    StateDifference.between(
                                    "",
                                    Trees.of(before.shared().orElseThrow()),
                                    Trees.of(after.shared().get()))
                            .stream()
                            .map(Sequencer::text)
                            .toList();
            arrows.add(
                    new Arrow(
                            String.join(", ", changeTexts),
                            lane,
                            row,
                            hosts.size(),
                            row,
                            Fate.WRITTEN));
        }
    }

    /// Formats a change of the shared variables, such as `turn = 1`.
    private static String text(StateDifference change) {
        var name = change.path().replaceFirst("^\\.", "");
        return switch (change) {
            case StateDifference.Replaced(var _, var _, var newValue) ->
                    name + " = " + ValueText.shown(newValue);
            case StateDifference.Added(var _, var element) ->
                    name + " + " + ValueText.shown(element);
            case StateDifference.Removed(var _, var element) ->
                    name + " − " + ValueText.shown(element);
        };
    }

    /// Returns the in-flight copy of a packet at index `channelIndex` in its channel. If
    /// `channelIndex` is 0, returns the oldest copy.
    private Optional<SentPacket> oldestInFlight(Packet<?> packet, int channelIndex) {
        return sentCopiesByPacket.get(packet).stream()
                .filter(sentPacket -> !sentPacket.removed)
                .skip(Math.min(channelIndex, countCopiesBefore(packet, channelIndex)))
                .findFirst();
    }

    /// Counts the copies of a packet among the first `position` packets in its channel.
    private long countCopiesBefore(Packet<?> packet, int position) {
        return position == 0
                ? 0
                : sentPackets.stream()
                        .filter(sentPacket -> !sentPacket.removed)
                        .filter(sentPacket -> sentPacket.packet.source().equals(packet.source()))
                        .filter(sentPacket ->
                                sentPacket.packet.destination().equals(packet.destination()))
                        .limit(position)
                        .filter(sentPacket -> sentPacket.packet.equals(packet))
                        .count();
    }

    /// Adds the arrow of a packet. If its sending step is unknown, the arrow starts in the
    /// row where it ends.
    private void addArrow(SentPacket sentPacket, int endsAt, Fate fate) {
        arrows.add(
                new Arrow(
                        ValueText.call(sentPacket.packet.message()),
                        lane(sentPacket.packet.source()),
                        hasKnownSend(sentPacket) ? sentPacket.sentAt : endsAt,
                        lane(sentPacket.packet.destination()),
                        endsAt,
                        fate));
    }

    private boolean hasKnownSend(SentPacket sentPacket) {
        return hosts.contains(sentPacket.packet.source())
                && !(omitsSteps && sentPacket.sentAt == 0);
    }

    /// Returns the lane of a host. Hosts outside the trace share the last lane.
    private int lane(HostId host) {
        int lane = hosts.indexOf(host);
        if (lane < 0) {
            externalRoles.add(host.role());
            return hosts.size() + (trace.initial().shared().isPresent() ? 1 : 0);
        }
        return lane;
    }

    private List<Lane> lanes() {
        var roles = hosts.stream().map(HostId::role).distinct().toList();
        var lanes = new ArrayList<Lane>();
        hosts.forEach(host -> lanes.add(new Lane(host.toString(), roles.indexOf(host.role()))));
        if (trace.initial().shared().isPresent()) {
            lanes.add(new Lane("shared", roles.size()));
        }
        if (!externalRoles.isEmpty()) {
            lanes.add(new Lane(String.join(", ", externalRoles), roles.size()));
        }
        return lanes;
    }
}
