package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.SessionExpiredException;
import dev.ironwright.runtime.internal.session.RequestFailure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A simulated client that sends requests sequentially and records their history.
final class SimulatedClient implements SimulatedNetwork.Node {

    private static final long RETRY_MILLIS = 200;
    private static final long THINK_TIME_MILLIS = 10;

    /// The chance per thousand requests that a new session reuses this client's name.
    private static final int NAME_REUSE_PER_THOUSAND = 50;

    private final HostName name;
    private final Supplier<ClientSession> sessionFactory;
    private final EventScheduler scheduler;
    private final SimulatedNetwork network;
    private final Simulation.Clients workload;
    private final List<Operation> history = new ArrayList<>();

    /// The messages of the current request's latest attempt.
    private final List<Host.Sent> attempt = new ArrayList<>();

    private ClientSession session;
    private byte[] currentRequest = {};
    private long invokedAtEvent;
    private boolean awaitingResponse;
    private boolean sessionExpired;
    private final boolean mayReuseName;

    SimulatedClient(
            HostName name,
            Supplier<ClientSession> sessionFactory,
            EventScheduler scheduler,
            SimulatedNetwork network,
            Simulation.Clients workload,
            boolean mayReuseName) {
        this.mayReuseName = mayReuseName;
        this.name = name;
        this.sessionFactory = sessionFactory;
        session = sessionFactory.get();
        this.scheduler = scheduler;
        this.network = network;
        this.workload = workload;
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
        return sessionExpired || history.size() == workload.requests();
    }

    boolean hasSessionExpired() {
        return sessionExpired;
    }

    void startRequest() {
        if (isDone()) {
            return;
        }
        if (scheduler.occursWithChance(NAME_REUSE_PER_THOUSAND) && mayReuseName) {
            session = sessionFactory.get();
            session.startAfter(scheduler.executedEventCount());
        }
        currentRequest = workload.request().of(name.index(), history.size());
        invokedAtEvent = scheduler.executedEventCount();
        awaitingResponse = true;
        attempt.clear();
        send(session.ask(currentRequest));
        scheduleRetry(history.size());
    }

    private void scheduleRetry(int requestIndex) {
        scheduler.scheduleAfterRandomDelay(
                RETRY_MILLIS,
                () -> {
                    if (awaitingResponse && history.size() == requestIndex) {
                        attempt.clear();
                        send(session.askAgain());
                        scheduleRetry(requestIndex);
                    }
                });
    }

    private void send(List<Host.Sent> messages) {
        attempt.addAll(messages);
        messages.forEach(message -> network.send(name, message.to(), message.message()));
    }

    @Override
    public void connected(HostName peer) {}

    @Override
    public void received(HostName source, byte[] message) {
        if (RequestFailure.isFailure(message)) {
            if (awaitingResponse) {
                RequestFailure.throwIfPending(source, message, attempt, false);
            }
            return;
        }
        try {
            if (!sessionExpired) {
                handleReaction(session.hear(source, message));
            }
        } catch (SessionExpiredException _) {
            sessionExpired = true;
            awaitingResponse = false;
        }
    }

    private void handleReaction(ClientSession.Heard reaction) {
        send(reaction.next());
        if (awaitingResponse && reaction.answer().isPresent()) {
            awaitingResponse = false;
            history.add(
                    new Operation(
                            name,
                            currentRequest,
                            reaction.answer().get(),
                            invokedAtEvent,
                            scheduler.executedEventCount()));
            scheduler.scheduleAfterRandomDelay(THINK_TIME_MILLIS, this::startRequest);
        }
    }
}
