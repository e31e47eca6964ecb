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

    private static final long PATIENCE = 200;
    private static final long PAUSE = 10;

    /// The chance per thousand requests that a new session reuses this client's name.
    private static final int ANOTHER = 50;

    private final HostName name;
    private final Supplier<ClientSession> sessions;
    private final Schedule schedule;
    private final SimulatedNetwork network;
    private final Simulation.Clients plan;
    private final List<Operation> history = new ArrayList<>();
    private ClientSession session;
    private byte[] request = {};
    private long asked;
    private boolean waits;
    private boolean expired;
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

    /// Everything that was answered, in that order.
    List<Operation> history() {
        return history;
    }

    boolean isDone() {
        return expired || history.size() == plan.requests();
    }

    boolean hasExpired() {
        return expired;
    }

    void ask() {
        if (isDone()) {
            return;
        }
        if (schedule.chance(ANOTHER) && reusesName) {
            session = sessions.get();
            session.startAfter(schedule.steps());
        }
        request = plan.request().of(name.index(), history.size());
        asked = schedule.steps();
        waits = true;
        send(session.ask(request));
        askAgain(history.size());
    }

    private void askAgain(int number) {
        schedule.around(
                PATIENCE,
                () -> {
                    if (waits && history.size() == number) {
                        send(session.askAgain());
                        askAgain(number);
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
            if (!expired) {
                handle(session.hear(source, message));
            }
        } catch (SessionExpiredException _) {
            expired = true;
            waits = false;
        }
    }

    private void handle(ClientSession.Heard heard) {
        send(heard.next());
        if (waits && heard.answer().isPresent()) {
            waits = false;
            history.add(
                    new Operation(name, request, heard.answer().get(), asked, schedule.steps()));
            schedule.around(PAUSE, this::ask);
        }
    }
}
