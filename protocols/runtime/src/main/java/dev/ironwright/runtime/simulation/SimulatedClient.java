package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.SessionExpiredException;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A simulated client that sends requests sequentially and records their history.
final class SimulatedClient implements SimulatedNetwork.Port {

    private static final long RETRY_MILLIS = 200;
    private static final long THINK_MILLIS = 10;

    /// The chance per thousand requests that a new session reuses this client's name.
    private static final int NAME_REUSE_PER_THOUSAND = 50;

    private final HostName name;
    private final Supplier<ClientSession> sessions;
    private final Schedule schedule;
    private final SimulatedNetwork network;
    private final Simulation.Clients plan;
    private final List<Operation> history = new ArrayList<>();
    private ClientSession session;
    private byte[] request = {};
    private long invokedAt;
    private boolean awaitingResponse;
    private boolean sessionExpired;
    private final boolean reusesName;

    SimulatedClient(
            HostName name,
            Supplier<ClientSession> sessions,
            Schedule schedule,
            SimulatedNetwork network,
            Simulation.Clients plan,
            boolean reusesName) {
        this.reusesName = reusesName;
        this.name = name;
        this.sessions = sessions;
        session = sessions.get();
        this.schedule = schedule;
        this.network = network;
        this.plan = plan;
    }

    @Override
    public HostName name() {
        return name;
    }

    @Override
    public boolean isUp() {
        return true;
    }

    /// Returns the completed requests, in order of completion.
    List<Operation> history() {
        return history;
    }

    boolean isDone() {
        return sessionExpired || history.size() == plan.requests();
    }

    boolean hasExpired() {
        return sessionExpired;
    }

    void startRequest() {
        if (isDone()) {
            return;
        }
        if (schedule.chance(NAME_REUSE_PER_THOUSAND) && reusesName) {
            session = sessions.get();
            session.startAfter(schedule.steps());
        }
        request = plan.request().of(name.index(), history.size());
        invokedAt = schedule.steps();
        awaitingResponse = true;
        send(session.ask(request));
        scheduleRetry(history.size());
    }

    private void scheduleRetry(int number) {
        schedule.afterRandomDelay(
                RETRY_MILLIS,
                () -> {
                    if (awaitingResponse && history.size() == number) {
                        send(session.askAgain());
                        scheduleRetry(number);
                    }
                });
    }

    private void send(List<Host.Sent> messages) {
        messages.forEach(message -> network.send(name, message.to(), message.message()));
    }

    @Override
    public void connected(HostName peer) {}

    @Override
    public void received(HostName source, byte[] message) {
        try {
            if (!sessionExpired) {
                handle(session.hear(source, message));
            }
        } catch (SessionExpiredException _) {
            sessionExpired = true;
            awaitingResponse = false;
        }
    }

    private void handle(ClientSession.Heard reaction) {
        send(reaction.next());
        if (awaitingResponse && reaction.answer().isPresent()) {
            awaitingResponse = false;
            history.add(
                    new Operation(
                            name, request, reaction.answer().get(), invokedAt, schedule.steps()));
            schedule.afterRandomDelay(THINK_MILLIS, this::startRequest);
        }
    }
}
