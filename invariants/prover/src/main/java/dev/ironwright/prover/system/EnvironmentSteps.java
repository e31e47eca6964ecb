package dev.ironwright.prover.system;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicFaults.RoleCrashes;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The steps of the environment: packet loss, packet duplication, crashes, [ConnectionSteps] and
/// clock ticks.
///
/// A crashed host restarts at once, and a partition is at most a reason to lose packets. Being
/// down or cut off merely disables steps, so ignoring it adds executions. Restarts and changes of
/// partitions are stuttering steps, because a translated claim reads only the clocks of the
/// `Environment`.
public final class EnvironmentSteps {
    public static final String TICK = "(clock tick)";
    public static final String PACKET_LOSS = "(packet loss)";
    public static final String PACKET_DUPLICATION = "(packet duplication)";

    /// The name of the step that changes nothing, which a claim about steps must allow.
    public static final String STUTTERING = "(stuttering)";

    private EnvironmentSteps() {}

    /// Returns the name of the step in which a host of the named role crashes.
    public static String crashStepName(String roleName) {
        return "(" + roleName + " crash)";
    }

    /// Returns the name that a proof has for a step of the explorer.
    public static String stepNameOf(Step step) {
        return switch (step) {
            case Step.Taken taken -> taken.action().getClass().getSimpleName();
            case Step.Shared shared -> shared.action().getClass().getSimpleName();
            case Step.Drop _ -> PACKET_LOSS;
            case Step.Duplicate _ -> PACKET_DUPLICATION;
            case Step.Crash(var host) -> crashStepName(host.role());
            case Step.Reset _, Step.Close _ -> ConnectionSteps.RESET;
            case Step.Tick _ -> TICK;
            case Step.Environmental _ -> STUTTERING;
        };
    }

    /// Returns a sentence for each kind of fault that the setup allows for some bounds.
    public static List<String> describeFaults(TransitionSystem system) {
        var faults = system.layout().faults();
        var conditionsByFault = new LinkedHashMap<String, Term>();
        for (var role : system.layout().roles()) {
            conditionsByFault.put(
                    "Each "
                            + Role.nameOf(role.stateClass())
                            + " may crash, and restart in a state that its crash function returns,",
                    faults.allowsCrashesOf(role.stateClass()));
        }
        conditionsByFault.put("Packets may be dropped", faults.allowsDrops());
        conditionsByFault.put("Packets may be duplicated", faults.allowsDuplicates());
        conditionsByFault.put("Connections may be reset", faults.allowsResets());
        conditionsByFault.put("The network may be partitioned", faults.allowsPartitions());
        return conditionsByFault.entrySet().stream()
                .filter(fault -> !fault.getValue().isFalse())
                .map(fault ->
                        fault.getKey()
                                + " any number of times"
                                + (fault.getValue().isTrue() ? "." : ", unless the budget is 0."))
                .toList();
    }

    /// Returns the successor function of each step that some bounds allow, by name.
    static Map<String, Function<SymbolicState, SymbolicCollection>> of(TransitionSystem system) {
        var network = system.layout().network();
        var faults = system.layout().faults();
        var stepsByName = new LinkedHashMap<String, Function<SymbolicState, SymbolicCollection>>();
        var connections = new ConnectionSteps(system);
        stepsByName.putAll(connections.steps());
        boolean hasPacketFaults = network.consumes() && network != Network.CONNECTIONS;
        var allowsLoss =
                Terms.or(
                        Terms.truth(network.loses()),
                        faults.allowsDrops(),
                        faults.allowsPartitions());
        if (hasPacketFaults && !allowsLoss.isFalse()) {
            stepsByName.put(
                    PACKET_LOSS,
                    state ->
                            packetsIf(allowsLoss, system, state)
                                    .map(packet -> without(state, packet)));
        }
        if (hasPacketFaults && !faults.allowsDuplicates().isFalse()) {
            stepsByName.put(PACKET_DUPLICATION, state -> duplications(system, state));
        }
        for (var role : system.layout().roles()) {
            if (!faults.allowsCrashesOf(role.stateClass()).isFalse()) {
                stepsByName.put(
                        crashStepName(Role.nameOf(role.stateClass())),
                        state ->
                                faults.crashesOf(role.stateClass()).stream()
                                        .map(crashes ->
                                                crashSuccessors(connections, state, role, crashes))
                                        .reduce(SymbolicCollection::concat)
                                        .orElseThrow());
            }
        }
        if (system.layout().clocks().isPresent()) {
            stepsByName.put(TICK, state -> tickSuccessors(system.layout(), state));
        }
        return stepsByName;
    }

    /// A copy directly follows its original. If a model has duplicates, its servers also accept the
    /// retries of external clients in any order. A proof must cover those servers, so a request may
    /// move to the end of its queue.
    private static SymbolicCollection duplications(TransitionSystem system, SymbolicState state) {
        var network = state.network();
        var packets = packetsIf(system.layout().faults().allowsDuplicates(), system, state);
        var successors = packets.map(it -> state.withNetwork(network.withCopyOf(it)).asValue());
        if (!network.isOrdered()) {
            return successors;
        }
        var settings = system.settings();
        var requests = packets.filter(it -> settings.anyMatch(call -> mayBeRequest(it, call)));
        if (!requests.isEmpty().isTrue()) {
            Translation.noteApproximation();
        }
        return successors.concat(
                requests.map(it -> {
                    var retry = SymbolicCollection.of(QueuedPacket.of(it).packet());
                    return state.withNetwork(network.after(it, retry)).asValue();
                }));
    }

    private static Term mayBeRequest(Value packet, Settings.Call call) {
        if (!call.name().equals("clients")) {
            return Terms.truth(call.name().equals("programs"));
        }
        var client = Role.hostId(call.arguments().getFirst().payloadAs(Class.class), Terms.ZERO);
        return Equality.of(QueuedPacket.of(packet).source().field(0), client.field(0));
    }

    private static SymbolicCollection tickSuccessors(Layout layout, SymbolicState state) {
        var clocks = state.clocks();
        var successors = SymbolicCollection.EMPTY;
        for (var role : layout.roles()) {
            var ticking = role.hosts().filter(host -> clocks.canTick(layout, role, host));
            successors =
                    successors.concat(
                            ticking.map(
                                    it -> state.withClocks(clocks.afterTick(role, it)).asValue()));
        }
        return successors;
    }

    private static SymbolicCollection packetsIf(
            Term condition, TransitionSystem system, SymbolicState state) {
        var packets =
                state.network().isOrdered()
                        ? system.queued(state, Message.class)
                        : system.packets(state, Message.class);
        return packets.filter(_ -> condition);
    }

    static Value without(SymbolicState state, Value packet) {
        var network = state.network();
        return state.withNetwork(network.after(packet, SymbolicCollection.EMPTY))
                .withLateCopies(
                        state.lateCopies().without(SymbolicNetwork.packetOf(packet), network))
                .asValue();
    }

    private static SymbolicCollection crashSuccessors(
            ConnectionSteps connections, SymbolicState state, Role role, RoleCrashes crashes) {
        return state.hostsOf(role)
                .filter(_ -> crashes.isAllowed())
                .flatMap(host -> {
                    var newStates = crashes.statesAfterCrash().call(host.field(1)).elements();
                    Failures.failIf(newStates.isEmpty());
                    return newStates.map(newState ->
                            connections
                                    .afterCrash(state, host.field(0))
                                    .withHostState(
                                            role,
                                            Role.indexOf(host.field(0)),
                                            host.field(1),
                                            newState)
                                    .asValue());
                });
    }
}
