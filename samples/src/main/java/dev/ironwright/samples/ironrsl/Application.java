package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.KeyValueTable;
import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.SessionTable;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The state machines that can be replicated.
public enum Application {
    /// Counts the requests that it executes.
    COUNTER,
    /// A key-value store: `key=value` writes and returns the old value, and `key` reads.
    KEY_VALUE,
    /// A user-supplied [StateMachine].
    CUSTOM;

    /// The immutable state of a replicated application.
    @Opaque
    public sealed interface State {

        /// Executes one request.
        Handled handle(String request);

        /// Executes the request of a client.
        default Answered answer(Request request) {
            var handled = handle(request.request());
            var reply = new Reply(request.client(), request.seqno(), handled.reply());
            return new Answered(handled.state(), reply);
        }

        /// Returns true if the request is known to leave every state unchanged.
        default boolean isRead(String request) {
            return false;
        }

        /// Returns the reply to a retry, given the stored reply to the client's newest request.
        ///
        /// A read whose reply was discarded runs again. That is linearizable even on a lagging
        /// replica, because this state includes the read's slot.
        default Reply replyToRetry(Request retry, Reply stored) {
            if (!stored.isDiscarded()) return stored;
            // The retry of an older request must not fail the newest one.
            var text =
                    retry.seqno() == stored.seqno() && isRead(retry.request())
                            ? handle(retry.request()).reply()
                            : SessionTable.discardedReply(retry.seqno());
            return new Reply(retry.client(), retry.seqno(), text);
        }

        /// The reply to the newest request of a client, if the state remembers it.
        default Optional<Reply> newestReply(HostId client) {
            return Optional.empty();
        }
    }

    /// The next application state and the response text after executing a request.
    public record Handled(State state, String reply) {}

    /// The next application state and the reply addressed to the requesting client.
    public record Answered(State state, Reply reply) {}

    /// The state of [#COUNTER].
    public record Counter(long value) implements State {
        @Override
        public Handled handle(String request) {
            return new Handled(new Counter(value + 1), "" + (value + 1));
        }
    }

    /// The state of [#KEY_VALUE].
    public record KeyValue(Map<String, String> values) implements State {

        public KeyValue {
            values = KeyValueTable.copyOf(values);
        }

        @Override
        public Handled handle(String logged) {
            var quota = KeyValueQuota.attachedTo(logged);
            var handled = execute(KeyValueQuota.detachFrom(logged));
            return quota.allows(values, ((KeyValue) handled.state()).values())
                    ? handled
                    : new Handled(this, quota.rejection());
        }

        private Handled execute(String request) {
            var binary = KeyValueTransaction.parse(request);
            if (binary.isPresent()) return execute(binary.get());
            int equals = request.indexOf('=');
            var key = equals < 0 ? request : request.substring(0, equals);
            var reply = Optional.ofNullable(values.get(key)).orElse("nothing");
            if (equals < 0) return new Handled(this, reply);
            var next = KeyValueTable.with(values, key, Optional.of(request.substring(equals + 1)));
            return new Handled(new KeyValue(next), reply);
        }

        private Handled execute(KeyValueTransaction transaction) {
            var result = transaction.execute(values);
            var next = KeyValueTable.with(values, result.updates());
            return new Handled(new KeyValue(next), result.reply());
        }

        @Override
        public boolean isRead(String logged) {
            var request = KeyValueQuota.detachFrom(logged);
            var binary = KeyValueTransaction.parse(request);
            return binary.isPresent() ? !binary.get().writes() : request.indexOf('=') < 0;
        }
    }

    /// The state of [#CUSTOM].
    public record Custom(StateMachine machine) implements State {

        /// A request that fails changes nothing, and fails at every replica.
        @Override
        public Handled handle(String request) {
            try {
                var applied = machine.apply(request);
                if (applied == null || applied.next() == null || applied.answer() == null) {
                    return new Handled(this, "failed: the state machine returned null");
                }
                return new Handled(new Custom(applied.next()), applied.answer());
            } catch (OutOfMemoryError e) {
                // A replica with more free memory may succeed, so continuing could diverge.
                if (("" + e.getMessage()).matches("(Java heap|GC overhead|Metaspace).*")) throw e;
                return new Handled(this, "failed: " + e.getClass().getName());
            } catch (NullPointerException
                    | ClassCastException
                    | ArithmeticException
                    | ArrayIndexOutOfBoundsException
                    | ArrayStoreException
                    | VirtualMachineError e) {
                // The JIT compiler may drop these messages, but replicas must reply alike.
                return new Handled(this, "failed: " + e.getClass().getName());
            } catch (Throwable e) {
                return new Handled(this, "failed: " + e);
            }
        }
    }

    /// Wraps an application so that a request decided in several slots executes only once.
    /// Eviction of clients is deterministic, so replicas agree on it.
    ///
    /// @param clients the capacity of each of the two generations of replies
    /// @param latest the last replies to the most recent clients
    /// @param earlier the previous generation of `latest`
    public record Once(
            State app, int clients, Map<HostId, Reply> latest, Map<HostId, Reply> earlier)
            implements State {

        public Once {
            latest = Persistent.copyOf(latest);
            earlier = Persistent.copyOf(earlier);
        }

        @Override
        public Handled handle(String request) {
            var handled = app.handle(request);
            return new Handled(
                    new Once(handled.state(), clients, latest, earlier), handled.reply());
        }

        @Override
        public Answered answer(Request request) {
            if (request.seqno() >= SessionTable.FIRST_EVICTABLE) {
                var sessions = app instanceof Sessions ? app : new Sessions(app, clients, Map.of());
                var result = sessions.answer(request);
                return new Answered(
                        new Once(result.state(), clients, latest, earlier), result.reply());
            }
            var newest = newestReply(request.client());
            if (newest.isPresent() && request.seqno() <= newest.get().seqno()) {
                return new Answered(this, newest.get());
            }
            var answered = app.answer(request);
            return new Answered(cacheReply(answered.state(), answered.reply()), answered.reply());
        }

        @Override
        public boolean isRead(String request) {
            return app.isRead(request);
        }

        private Once cacheReply(State next, Reply reply) {
            boolean full = latest.size() == clients && !latest.containsKey(reply.client());
            return full
                    ? new Once(next, clients, Map.of(reply.client(), reply), latest)
                    : new Once(
                            next,
                            clients,
                            Persistent.copyOf(latest).plus(reply.client(), reply),
                            earlier);
        }

        @Override
        public Optional<Reply> newestReply(HostId client) {
            return app.newestReply(client)
                    .or(() -> Optional.ofNullable(latest.get(client)))
                    .or(() -> Optional.ofNullable(earlier.get(client)));
        }
    }

    /// The deduplication table for clients that support session expiry. Used by [Once].
    ///
    /// @param capacity the number of sessions that remain after an eviction
    public record Sessions(State app, int capacity, Map<HostId, Reply> replies) implements State {

        public Sessions {
            replies = Persistent.copyOf(replies);
        }

        @Override
        public Handled handle(String request) {
            var inner = app.handle(request);
            return new Handled(new Sessions(inner.state(), capacity, replies), inner.reply());
        }

        @Override
        public Answered answer(Request request) {
            if (request.seqno() < SessionTable.FIRST_EVICTABLE) return State.super.answer(request);
            var client = request.client();
            var known = replies.get(client);
            if (known == null) {
                var rejection = table(replies).rejection(client, request.seqno());
                if (rejection.isPresent()) {
                    return new Answered(this, new Reply(client, request.seqno(), rejection.get()));
                }
            } else if (request.seqno() <= known.seqno()) {
                return new Answered(this, replyToRetry(request, known));
            }
            var result = app.answer(request);
            var reply = result.reply();
            boolean isLong = SessionTable.isDiscardable(reply.seqno(), reply.reply());
            boolean isLongRead = isLong && isRead(request.request());
            var next =
                    Persistent.copyOf(replies).plus(client, isLongRead ? reply.discarded() : reply);
            if (isLong) {
                for (var other : table(next).repliesToDiscard(client, Reply::reply)) {
                    next = next.plus(other, Objects.requireNonNull(next.get(other)).discarded());
                }
            }
            if (known == null) next = next.minusAll(table(next).evictions());
            return new Answered(new Sessions(result.state(), capacity, next), reply);
        }

        @Override
        public boolean isRead(String request) {
            return app.isRead(request);
        }

        private SessionTable<Reply> table(Map<HostId, Reply> sessions) {
            return new SessionTable<>(sessions, Reply::seqno, capacity);
        }

        @Override
        public Optional<Reply> newestReply(HostId client) {
            return Optional.ofNullable(replies.get(client));
        }
    }

    /// The state that every replica starts with.
    State initialize() {
        return switch (this) {
            case COUNTER -> new Counter(0);
            case KEY_VALUE -> new KeyValue(Map.of());
            case CUSTOM -> new Custom(StateMachine.first());
        };
    }

    /// Returns the initial state, with deduplication for this many clients.
    State initialize(int clients) {
        return clients == 0 ? initialize() : new Once(initialize(), clients, Map.of(), Map.of());
    }

    /// Returns the request that a model client sends under a sequence number.
    @Opaque
    String request(int client, long seqno) {
        return switch (this) {
            case COUNTER -> "increment";
            case KEY_VALUE -> "k=" + client + "." + seqno;
            case CUSTOM -> "a 1";
        };
    }
}
