package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.protocols.Values.append;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;

/// The state machine of [RslSpec]: what a request does to it, and which replies it allows.
public final class RslMachine {
    private RslMachine() {}

    /// A request that the machine has taken.
    ///
    /// @param answer the application's answer, or empty if the request was ignored
    /// @param app the application's state afterwards
    public record Step(Request request, Optional<String> answer, Application.State app) {
        public boolean isFor(HostId client, long seqno) {
            return request.client().equals(client) && request.seqno() == seqno;
        }

        public boolean executes(HostId client, long seqno) {
            return isFor(client, seqno) && answer.isPresent();
        }
    }

    /// The machine and its history.
    ///
    /// @param sessions a replica's state, which here only decides whether a request is ignored
    @Opaque
    public record State(Application.State app, Application.State sessions, List<Step> steps) {
        public State executeBatch(RequestBatch batch) {
            var machine = this;
            for (var request : batch.requests()) {
                machine = machine.take(request);
            }
            return machine;
        }

        public State take(Request request) {
            var handled = app.handle(request.request());
            var step =
                    isIgnored(sessions, request.client(), request.seqno())
                            ? new Step(request, Optional.empty(), app)
                            : new Step(request, Optional.of(handled.reply()), handled.state());
            return new State(step.app(), sessions.answer(request).state(), append(steps, step));
        }

        /// Returns true if a client may get this reply. It is the answer to the request, or an
        /// error that only a client with an evictable session can get.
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
                                    || it.request().client().equals(client)
                                            && it.request().seqno() >= FIRST_EVICTABLE
                                            && isExpiryError(seqno, reply));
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
        return new State(
                application.initialize(), application.initialize(rememberedClients), List.of());
    }

    /// Returns true for a duplicate, and for a request whose session may have been evicted.
    @Opaque
    public static boolean isIgnored(Application.State state, HostId client, long seqno) {
        return state.newestReply(client).filter(it -> seqno <= it.seqno()).isPresent()
                || state instanceof Application.Once once
                        && once.app() instanceof Application.Sessions it
                        && it.rejection(client, seqno).isPresent();
    }

    /// Returns true for the reply that makes a client throw `SessionExpiredException`.
    @Opaque
    public static boolean isExpiryError(long seqno, String text) {
        return text.startsWith("!expired " + seqno + " ");
    }
}
