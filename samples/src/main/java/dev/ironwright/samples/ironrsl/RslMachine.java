package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.protocols.Values.append;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The state machine of [RslSpec]: what a request may do to it, and which replies it allows. The
/// rules for sessions refer only to its history, and not to the tables of a replica.
public final class RslMachine {
    /// A session never discards an answer of up to this length.
    private static final int SHORT_ANSWER_LENGTH = 64;

    private RslMachine() {}

    /// What becomes of a request.
    public enum Fate {
        /// The application executes it.
        EXECUTED,
        /// It is ignored as a duplicate, or as older than an executed request of its client.
        REPEATED,
        /// It is ignored because its client's session may have been evicted.
        REJECTED
    }

    /// A request that the machine has taken.
    ///
    /// @param answer the application's answer, or empty if the request was ignored
    /// @param app the application's state afterwards
    public record Step(Request request, Fate fate, Optional<String> answer, Application.State app) {
        public boolean isFor(HostId client, long seqno) {
            return request.client().equals(client) && request.seqno() == seqno;
        }

        public boolean executes(HostId client, long seqno) {
            return isFor(client, seqno) && answer.isPresent();
        }

        /// Returns true if this step lets a request expire: it rejects the request, gives it a long
        /// answer that the session may discard, or executes a later request of the same client.
        public boolean letsExpire(HostId client, long seqno) {
            if (answer.isEmpty()) return fate == Fate.REJECTED && isFor(client, seqno);
            return request.client().equals(client)
                    && request.seqno() >= FIRST_DISCARDABLE
                    && (request.seqno() > seqno
                            || request.seqno() == seqno && isLong(answer.get()));
        }
    }

    /// The machine and its history.
    ///
    /// @param capacity the number of sessions that it must keep, or 0 if it has none
    @Opaque
    public record State(Application.State app, int capacity, List<Step> steps) {

        /// Returns all states that a batch may lead to.
        public List<State> afterBatch(RequestBatch batch) {
            var machines = List.of(this);
            for (var request : batch.requests()) {
                machines = afterRequest(machines, request);
            }
            return machines;
        }

        /// The rule for sessions. A request with an evictable number is executed only when it is
        /// first taken, and is rejected only if other clients fill the table with numbers that are
        /// not lower. The duplicate of another request may be executed again.
        public boolean allows(Request request, Fate fate) {
            var client = request.client();
            long seqno = request.seqno();
            boolean hasSession = capacity > 0 && seqno >= FIRST_EVICTABLE;
            return switch (fate) {
                case EXECUTED -> !hasSession || !hasTaken(client, seqno);
                case REPEATED -> capacity > 0 && clientsFrom(seqno).contains(client);
                case REJECTED -> hasSession && countRivals(client, seqno) >= capacity;
            };
        }

        public boolean hasTaken(HostId client, long seqno) {
            return steps.stream().anyMatch(it -> it.isFor(client, seqno));
        }

        /// Returns the clients for which a request with at least this number was executed.
        public Set<HostId> clientsFrom(long seqno) {
            return steps.stream()
                    .filter(it -> it.answer().isPresent() && it.request().seqno() >= seqno)
                    .map(it -> it.request().client())
                    .collect(toUnmodifiableSet());
        }

        /// Counts the other clients whose sessions may displace one with this number.
        public long countRivals(HostId client, long seqno) {
            return clientsFrom(seqno).stream().filter(it -> !it.equals(client)).count();
        }

        public State take(Request request, Fate fate) {
            var handled = app.handle(request.request());
            var step =
                    fate == Fate.EXECUTED
                            ? new Step(request, fate, Optional.of(handled.reply()), handled.state())
                            : new Step(request, fate, Optional.empty(), app);
            return new State(step.app(), capacity, append(steps, step));
        }

        /// Returns true if a client may get this reply. It is the answer to the request, or an
        /// error that some step [allows][Step#letsExpire].
        public boolean allowsReply(HostId client, long seqno, String reply) {
            return steps.stream()
                    .anyMatch(it ->
                            it.isFor(client, seqno)
                                            && (it.answer().equals(Optional.of(reply))
                                                    || allowsRead(
                                                            client,
                                                            seqno,
                                                            it.request().request(),
                                                            reply))
                                    || it.letsExpire(client, seqno) && isExpiryError(seqno, reply));
        }

        /// Returns true if the retry of a read may get this reply. A session may discard a long
        /// answer, and the read then runs again in any state since its execution.
        public boolean allowsRead(HostId client, long seqno, String read, String reply) {
            return seqno >= FIRST_DISCARDABLE
                    && steps.stream()
                            .dropWhile(it -> !it.executes(client, seqno))
                            .map(Step::app)
                            .anyMatch(it ->
                                    it.isRead(read)
                                            && it.handle(read).state().equals(it)
                                            && it.handle(read).reply().equals(reply));
        }
    }

    @Opaque
    public static State initial(Application application, int rememberedClients) {
        return new State(application.initialize(), rememberedClients, List.of());
    }

    /// Returns all states that a request may lead to from any of these.
    private static List<State> afterRequest(List<State> machines, Request request) {
        return machines.stream()
                .flatMap(machine ->
                        Stream.of(Fate.EXECUTED, Fate.REPEATED, Fate.REJECTED)
                                .filter(it -> machine.allows(request, it))
                                .map(it -> machine.take(request, it)))
                .toList();
    }

    /// Returns true for an answer that a session may discard.
    public static boolean isLong(String answer) {
        return answer.length() > SHORT_ANSWER_LENGTH;
    }

    /// Returns true for the reply that makes a client throw `SessionExpiredException`.
    @Opaque
    public static boolean isExpiryError(long seqno, String text) {
        return text.startsWith("!expired " + seqno + " ");
    }
}
