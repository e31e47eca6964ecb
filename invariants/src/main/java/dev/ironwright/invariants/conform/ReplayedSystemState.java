package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.RecentSteps.ReplayedStep;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The mutable global state that is reconstructed from the hosts' step logs.
final class ReplayedSystemState {

    private final Instance modelInstance;
    private final UndoLog undoLog;
    private final List<Object> hostStates;
    private final ReplayedNetwork network;
    private final Optional<Environment> environment;
    private Optional<Ghost<?>> ghostState;

    /// @param hostStates the states of all hosts, in the order of the setup
    ReplayedSystemState(
            Instance modelInstance, int maxPackets, List<Object> hostStates, UndoLog undoLog) {
        this.modelInstance = modelInstance;
        this.undoLog = undoLog;
        this.hostStates = new ArrayList<>(hostStates);
        var setup = modelInstance.setup();
        network = new ReplayedNetwork(modelInstance, maxPackets, undoLog);
        environment =
                setup.faults().happen()
                        ? Optional.of(Environment.initial(setup.faults(), modelInstance.hosts()))
                        : Optional.empty();
        ghostState = setup.ghost();
    }

    private ReplayedSystemState(ReplayedSystemState original) {
        modelInstance = original.modelInstance;
        undoLog = new UndoLog();
        hostStates = new ArrayList<>(original.hostStates);
        network = original.network.copy(undoLog);
        environment = original.environment;
        ghostState = original.ghostState;
    }

    /// Returns a copy that backtracking does not affect.
    ReplayedSystemState copy() {
        return new ReplayedSystemState(this);
    }

    ReplayedNetwork network() {
        return network;
    }

    Optional<Ghost<?>> ghostState() {
        return ghostState;
    }

    Object hostState(int hostIndex) {
        return hostStates.get(hostIndex);
    }

    void initialize(int hostIndex, Outcome.Move<?> start) {
        undoLog.set(hostStates, hostIndex, start.next());
        var host = modelInstance.hosts().get(hostIndex);
        network.sendInitial(
                start.sent().stream()
                        .<Packet<?>>map(send -> new Packet<>(host, send.to(), send.message()))
                        .toList());
    }

    void restart(Candidate.Restart restart) {
        undoLog.set(hostStates, restart.hostIndex(), restart.state());
        // A reset is never in flight here, because it can be received at any time.
        restart.unreceived().stream()
                .filter(it -> !(it.message() instanceof ConnectionReset))
                .forEach(network::restore);
        network.forgetPlacesOfResets(modelInstance.hosts().get(restart.hostIndex()));
    }

    /// Applies a step whose delivery has been prepared.
    void applyStep(int hostIndex, Step.Taken step, Object nextState) {
        var host = new Change<>(step.host(), hostStates.get(hostIndex), nextState);
        undoLog.set(hostStates, hostIndex, nextState);
        step.received().ifPresent(network::consume);
        network.sendInOneStep(step.sent());
        var oldGhostState = ghostState;
        undoLog.add(() -> ghostState = oldGhostState);
        ghostState = ghostState.map(it -> updateGhost(it, step, host));
    }

    /// Applies a retained step, and the faults before it.
    void applyStep(ReplayedStep replayedStep) {
        replayedStep.earlierRestarts().forEach(this::restart);
        replayedStep.delivery().ifPresent(network::prepare);
        applyStep(replayedStep.hostIndex(), replayedStep.step(), replayedStep.nextHostState());
    }

    private Ghost<?> updateGhost(Ghost<?> currentGhost, Step.Taken step, Change<?> host) {
        var hostStep = new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
        return Ghosts.updated(
                modelInstance.setup().ghost().orElseThrow(), currentGhost, hostStep, host);
    }

    /// Returns the states of the model's own hosts, in the model's order.
    List<Object> hostStates() {
        return List.copyOf(hostStates);
    }

    GlobalState toGlobalState(KnownHosts knownHosts) {
        return toGlobalState(knownHosts, true);
    }

    GlobalState toGlobalState(KnownHosts knownHosts, boolean withPackets) {
        return new GlobalState(
                knownHosts.allHostStates(hostStates),
                withPackets ? network.packets() : List.of(),
                modelInstance.setup().shared().stream().findFirst(),
                ghostState.map(Object.class::cast),
                environment);
    }
}
