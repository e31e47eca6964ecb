package dev.ironwright.invariants.conform;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.ReplayedNetwork.Delivery;
import dev.ironwright.invariants.conform.ReplayedNetwork.Origin;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the events of the model that fit a host's pending log line in the current state, and
/// explains why the others do not.
final class LoggedStepMatcher {

    private static final int MAX_REASONS = 20;

    final HostLog log;

    private final Instance instance;
    private final Map<HostId, HostLog> logs;
    private final ReplayedNetwork network;
    private final LogEntry line;
    private final Object hostState;
    private final Set<Candidate> candidates = new LinkedHashSet<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private boolean lacksPacket;
    private boolean lacksCrashBudget;
    private Optional<Candidate.Take> rejectedStep = Optional.empty();
    private int rejectionCount;
    private boolean dependsOnOtherHosts;
    private boolean needsUnloggedPacket;

    private record Rejection(Supplier<String> candidate, String reason) {}

    /// @param assumesSend whether a packet that is not in flight counts as evicted
    LoggedStepMatcher(
            Instance instance,
            Map<HostId, HostLog> logs,
            ReplayedSystemState state,
            HostLog log,
            boolean assumesSend) {
        this.instance = instance;
        this.logs = logs;
        this.log = log;
        network = state.network();
        line = log.pendingLine();
        hostState = state.hostState(log.hostIndex);
        try {
            switch (line.kind()) {
                case START -> matchRestart();
                case KEPT ->
                        deliveries(assumesSend)
                                .forEach(it -> candidates.add(new Candidate.Keep(it)));
                case STEP -> matchStep(assumesSend);
            }
        } catch (IllegalArgumentException e) {
            throw new UnreadableLogException(line.location(), e);
        }
    }

    /// Returns the fitting events that the search has not excluded.
    List<Candidate> candidates() {
        return log.excluded.isEmpty()
                ? List.copyOf(candidates)
                : List.copyOf(Sets.difference(candidates, log.excluded));
    }

    boolean fits() {
        return !candidates.isEmpty();
    }

    /// Returns whether steps of other hosts could add candidates.
    boolean dependsOnOtherHosts() {
        return dependsOnOtherHosts;
    }

    /// Returns whether an unknown packet from a host without a log might fit too.
    boolean needsUnloggedPacket() {
        return needsUnloggedPacket;
    }

    int evaluationCount() {
        return candidates.size() + rejectionCount;
    }

    /// Returns whether the network has no packet that this line could have received.
    boolean lacksPacket() {
        return lacksPacket;
    }

    /// Returns the step as the host logged it, if the line identifies one.
    Optional<Candidate.Take> rejectedStep() {
        return rejectedStep.map(it ->
                new Candidate.Take(
                        it.step(), it.delivery(), line.fields().appliedTo(hostState), it.tick()));
    }

    String problem() {
        if (line.kind() == LogEntry.Kind.START) {
            return "the host restarted in a different state: "
                    + rejections.getFirst().reason
                    + (lacksCrashBudget
                            ? ". If it crashed, raise the model's limit on crashes"
                            : "");
        }
        return (rejectionCount == 1
                        ? rejections.getFirst().reason
                        : "no step of the model fits this line")
                + (line.omitsParameters()
                        ? ". Omitted parameters range only over the bounds; if the host used other"
                                + " values, log \"parameters\" or widen the bounds with --set"
                        : "")
                + (line.hasAction(Receive.class)
                                && (lacksPacket || !line.hasExactPacket())
                                && network.hasExhaustedBudget()
                        ? ". Earlier lines used up the model's duplicates or drops; if the run had"
                                + " more, raise that budget"
                        : "");
    }

    /// Returns each rejected candidate with its reason.
    List<String> reasons() {
        var reasons = new ArrayList<String>();
        rejections.forEach(it -> reasons.add(it.candidate.get() + ": " + it.reason));
        if (rejectionCount > rejections.size()) {
            reasons.add("and " + (rejectionCount - rejections.size()) + " more");
        }
        return reasons.stream().distinct().toList();
    }

    private void reject(String reason) {
        reject(() -> line.actionType().map(ActionType::name).orElse("kept"), reason);
    }

    private void reject(Supplier<String> candidate, String reason) {
        if (rejectionCount++ < MAX_REASONS) {
            rejections.add(new Rejection(candidate, reason));
        }
    }

    private void matchRestart() {
        tryRestart("a restart without loss", hostState, false, List.of());
        var unreceived = new ArrayList<Packet<?>>();
        for (var step = log.lastVolatileStep; step != null; step = step.previous) {
            step.received
                    .filter(it ->
                            instance.setup().network().consumes() && logs.containsKey(it.source()))
                    .ifPresent(unreceived::add);
            tryRestart("a restart without the last steps", step.stateBefore, false, unreceived);
        }
        instance.setup().faults().crashes().stream()
                .filter(it -> it.state().isInstance(hostState))
                .forEach(this::matchCrash);
    }

    private <H> void matchCrash(Faults.Crashes<H> crashes) {
        int crashCount =
                logs.values().stream()
                        .filter(it -> it.hostId.role().equals(log.hostId.role()))
                        .mapToInt(it -> it.crashCount)
                        .sum();
        if (crashCount >= crashes.most()) {
            lacksCrashBudget = true;
            reject(
                    () -> "a crash",
                    (crashes.most() == 0
                                    ? "the model allows no crashes with these bounds"
                                    : "the logs need more crashes than the "
                                            + crashes.most()
                                            + " that the model allows")
                            + "; raise its limit on crashes");
            return;
        }
        for (var survivor : crashes.outcomes(crashes.state().cast(hostState))) {
            if (!survivor.equals(hostState)) {
                tryRestart("a crash", survivor, true, List.of());
            }
        }
    }

    private void tryRestart(
            String name, Object state, boolean isCrash, List<Packet<?>> unreceived) {
        line.fields()
                .difference(state, state)
                .ifPresentOrElse(
                        difference -> reject(() -> name, difference),
                        () ->
                                candidates.add(
                                        new Candidate.Restart(
                                                log.hostIndex,
                                                state,
                                                isCrash,
                                                List.copyOf(unreceived))));
    }

    private void matchStep(boolean assumesSend) {
        var type = line.actionType().orElseThrow();
        if (!type.state().isInstance(hostState)) {
            reject("%s is not an action of %s".formatted(type.name(), log.hostId));
        } else if (line.hasAction(Receive.class)) {
            for (var delivery : deliveries(assumesSend)) {
                line.actions().forEach(action -> tryAction(action, Optional.of(delivery)));
            }
        } else if (line.received().isPresent()) {
            reject(type.name() + " receives no packet in the model");
        } else {
            dependsOnOtherHosts = line.hasAction(ReadInbox.class) && !log.logsInbox;
            needsUnloggedPacket = dependsOnOtherHosts && logs.size() < instance.hosts().size();
            line.actions().forEach(action -> tryAction(action, Optional.empty()));
        }
    }

    private boolean hasExpectedType(Packet<?> packet) {
        return line.actionType()
                .flatMap(ActionType::message)
                .map(it -> it.isInstance(packet.message()))
                .orElse(true);
    }

    private boolean maySendLater(HostId sender) {
        var senderLog = logs.get(sender);
        return senderLog != null
                && !sender.equals(log.hostId)
                && senderLog.hasPendingLine()
                && network.mayDeliverLaterSend(sender, log.hostId);
    }

    private List<Delivery> deliveries(boolean assumesSend) {
        var exact = line.received().flatMap(LoggedPacket::exact);
        if (exact.isPresent()) {
            return deliveriesOf(exact.get(), assumesSend);
        }
        var senders =
                line.received().flatMap(LoggedPacket::peer).map(List::of).orElse(instance.hosts());
        dependsOnOtherHosts = senders.stream().anyMatch(this::maySendLater);
        needsUnloggedPacket = !logs.keySet().containsAll(senders);
        var deliveries =
                network.candidatesFor(log.hostId).stream()
                        .filter(this::hasExpectedType)
                        .filter(packet ->
                                line.received()
                                        .map(it -> it.matches(packet.source(), packet.message()))
                                        .orElse(true))
                        .flatMap(packet -> network.deliveriesOf(packet).stream())
                        .toList();
        if (deliveries.isEmpty()) {
            lacksPacket = true;
            reject("the model's network can deliver no matching packet to " + log.hostId);
        }
        return deliveries;
    }

    private List<Delivery> deliveriesOf(Packet<?> packet, boolean assumesSend) {
        var sender = packet.source();
        if (line.deliveryProblem().isPresent() || !hasExpectedType(packet)) {
            reject(line.deliveryProblem().orElse("the logged action cannot receive " + packet));
            return List.of();
        }
        if (instance.indexOf(sender) < 0
                && logs.keySet().stream().anyMatch(it -> it.role().equals(sender.role()))) {
            reject(
                    "the sender %s is not among the model's hosts %s"
                            .formatted(sender, instance.hosts()));
            return List.of();
        }
        if (!logs.containsKey(sender) || (assumesSend && !network.contains(packet))) {
            return List.of(new Delivery(packet, Origin.ASSUMED, 0));
        }
        var deliveries = network.deliveriesOf(packet);
        dependsOnOtherHosts =
                (deliveries.isEmpty() || !network.contains(packet)) && maySendLater(sender);
        if (deliveries.isEmpty()) {
            lacksPacket = true;
            var caveat = dependsOnOtherHosts ? " (the sender's later lines were not reached)" : "";
            reject(network.whyUndeliverable(packet) + caveat);
        }
        return deliveries;
    }

    private void tryAction(Action<?> action, Optional<Delivery> delivery) {
        var received = delivery.<Packet<?>>map(Delivery::packet);
        Supplier<String> name =
                () -> describe(action) + received.map(it -> " receiving " + it).orElse("");
        int tick = log.tick;
        for (var component : Records.components(action.getClass())) {
            if (component.getType() == Clock.class) {
                tick = ((Clock) Records.get(component, action)).tick();
            }
        }
        if (tick < log.tick) {
            reject(name, "the host's clock goes back from %s to %s".formatted(log.tick, tick));
            return;
        }
        Outcome<?> outcome;
        try {
            outcome = run(action, received);
        } catch (RuntimeException | AssertionError e) {
            reject(name, "the logged action fails in the model: " + e);
            return;
        }
        var moves = StepRunner.movesOf(outcome, hostState);
        if (moves.isEmpty()) {
            rejectStep(
                    new Candidate.Take(
                            new Step.Taken(log.hostId, action, received, List.of()),
                            delivery,
                            hostState,
                            tick),
                    name,
                    outcome instanceof Outcome.Skip<?>(var reason)
                            ? "the logged action is disabled in the model: " + reason
                            : "the logged action has no possible outcome in the model");
        }
        for (var move : moves) {
            var sent =
                    move.sent().stream()
                            .<Packet<?>>map(it -> new Packet<>(log.hostId, it.to(), it.message()))
                            .toList();
            var take =
                    new Candidate.Take(
                            new Step.Taken(log.hostId, action, received, sent),
                            delivery,
                            move.next(),
                            tick);
            line.fields()
                    .difference(hostState, move.next())
                    .or(() -> sendDifference(sent))
                    .ifPresentOrElse(
                            reason -> rejectStep(take, name, reason), () -> candidates.add(take));
        }
    }

    private void rejectStep(Candidate.Take take, Supplier<String> name, String reason) {
        reject(name, reason);
        if (!line.omitsParameters()
                && take.step().received().equals(line.received().flatMap(LoggedPacket::exact))) {
            rejectedStep = Optional.of(take);
        }
    }

    private String describe(Action<?> action) {
        return Records.components(action.getClass()).stream()
                .filter(it ->
                        !it.getType().isInstance(instance.bounds())
                                && !it.getType()
                                        .isInstance(BoundsType.configured(instance.bounds())))
                .map(it -> it.getName() + "=" + Records.get(it, action))
                .collect(Collectors.joining(", ", action.getClass().getSimpleName() + "(", ")"));
    }

    private Optional<String> sendDifference(List<Packet<?>> sent) {
        return line.sent()
                .filter(logged ->
                        !LoggedPacket.matchAll(logged, sent, instance.setup().network().ordered()))
                .map(logged -> "the model sends %s, but the host sent %s".formatted(sent, logged));
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Outcome<?> run(Action<?> action, Optional<Packet<?>> received) {
        var local = instance.local(log.hostIndex);
        if (action instanceof Receive receive) {
            return receive.step(hostState, (Packet) received.orElseThrow(), local);
        }
        if (action instanceof ReadInbox read) {
            var packets =
                    log.logsInbox
                            ? log.inbox.stream()
                            : network.packets().stream()
                                    .filter(it -> it.destination().equals(log.hostId))
                                    .sorted(Comparator.comparing(Packet::source));
            List readable =
                    packets.filter(this::hasExpectedType)
                            .filter(it -> read.reads(it.message()))
                            .toList();
            return read.step(hostState, new Inbox(log.hostId, readable), local);
        }
        return ((HostAction) action).step(hostState, local);
    }
}
