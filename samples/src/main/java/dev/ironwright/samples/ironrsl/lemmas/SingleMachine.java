package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.RequestFates.isIgnored;
import static dev.ironwright.samples.ironrsl.RequestFates.isRepeated;
import static dev.ironwright.samples.ironrsl.RslMachine.isExpiryError;
import static dev.ironwright.samples.ironrsl.RslMachine.isLong;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Application.Once;
import dev.ironwright.samples.ironrsl.Application.Sessions;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.ChosenLog;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.RslMachine.Fate;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The single machine that clients cannot tell from the replicas.
///
/// It takes the requests of a log one at a time, and executes or ignores each. The lemmas hold for
/// every log that has the chosen batches, so they need not follow the chosen log as it grows.
@ProofOnly
public interface SingleMachine {

    /// A machine and its log. A position counts the requests of all batches from 0.
    @Opaque
    record Machine(Application application, int rememberedClients, List<RequestBatch> log) {

        public Machine {
            rememberedClients = Math.max(0, rememberedClients);
        }

        long slots() {
            return log.size();
        }

        RequestBatch batchAt(long slot) {
            return 0 <= slot && slot < log.size()
                    ? log.get((int) slot)
                    : new RequestBatch(List.of());
        }

        /// Returns the position of a slot's first request.
        long startOf(long slot) {
            if (slot <= 0) return 0;
            if (slot > log.size()) return startOf(log.size());
            return startOf(slot - 1) + batchAt(slot - 1).requests().size();
        }

        long length() {
            return startOf(log.size());
        }

        Request requestAt(long position) {
            return requestIn(log.size(), Math.max(0, position));
        }

        /// Returns the request at a position of the first slots.
        Request requestIn(long slots, long position) {
            if (slots <= 0 || position >= startOf(slots)) {
                return new Request(HostId.of(Client.class, 0), 0, "");
            }
            long start = startOf(slots - 1);
            return position < start
                    ? requestIn(slots - 1, position)
                    : batchAt(slots - 1).requests().get((int) (position - start));
        }

        /// Returns the state before a position, with the table that deduplicates requests.
        State stateAt(long position) {
            if (position <= 0) return application.initialize(Math.max(0, rememberedClients));
            if (position > length()) return stateAt(length());
            return stateAt(position - 1).answer(requestAt(position - 1)).state();
        }

        /// Returns the application's own state before a position.
        State appAt(long position) {
            return appOf(stateAt(position));
        }

        Reply replyAt(long position) {
            return stateAt(position).answer(requestAt(position)).reply();
        }

        /// Returns the replies in the table before a position.
        List<Reply> storedAt(long position) {
            return storedIn(stateAt(position));
        }

        /// Returns true if a request with this number would not reach the application.
        boolean ignores(long position, HostId client, long seqno) {
            return isIgnored(stateAt(position), client, seqno);
        }

        /// Returns true if a table has the reply to a request with at least this number.
        boolean repeats(long position, HostId client, long seqno) {
            return isRepeated(stateAt(position), client, seqno);
        }

        Fate fateAt(long position) {
            return new Step(this, position).fate();
        }
    }

    /// Returns the application's own state, without the tables around it.
    @Opaque
    static State appOf(State state) {
        if (!(state instanceof Once once)) return state;
        return once.app() instanceof Sessions sessions ? sessions.app() : once.app();
    }

    /// Returns the replies in all tables of a state.
    @Opaque
    static List<Reply> storedIn(State state) {
        var stored = new ArrayList<Reply>();
        if (state instanceof Once once) {
            stored.addAll(once.latest().values());
            stored.addAll(once.earlier().values());
            if (once.app() instanceof Sessions it) stored.addAll(it.replies().values());
        }
        return List.copyOf(stored);
    }

    /// The step in which a machine takes the request at a position.
    record Step(Machine machine, long position) {

        boolean isInLog() {
            return 0 <= position && position < machine.length();
        }

        Request request() {
            return machine.requestAt(position);
        }

        boolean isFor(HostId client, long seqno) {
            return request().client().equals(client) && request().seqno() == seqno;
        }

        boolean executes() {
            return !machine.ignores(position, request().client(), request().seqno());
        }

        Fate fate() {
            if (executes()) return Fate.EXECUTED;
            return machine.repeats(position, request().client(), request().seqno())
                    ? Fate.REPEATED
                    : Fate.REJECTED;
        }

        /// Returns the application's answer to a text, in its state before this step.
        String answerTo(String text) {
            return machine.appAt(position).handle(text).reply();
        }

        String answer() {
            return answerTo(request().request());
        }

        /// Returns true if an earlier step has executed a request with this number.
        boolean followsExecutionOf(HostId client, long seqno) {
            return stepsBefore(position, machine)
                    .anyMatch(it -> it.isFor(client, seqno) && it.executes());
        }

        boolean onlyReads(String text) {
            var app = machine.appAt(position);
            return app.isRead(text) && app.handle(text).state().equals(app);
        }

        /// Returns true if an executed request may run again here, because it only reads.
        boolean mayRepeat(HostId client, long seqno, String text) {
            return seqno >= SessionTable.FIRST_DISCARDABLE
                    && onlyReads(text)
                    && followsExecutionOf(client, seqno);
        }

        /// Returns true if this step accounts for a reply: as its answer, or as an expiry error.
        boolean explains(HostId client, long seqno, String text) {
            boolean isAnswer =
                    isFor(client, seqno)
                            && text.equals(answer())
                            && (executes() || mayRepeat(client, seqno, request().request()));
            return isAnswer || isExpiryError(seqno, text) && letsExpire(client, seqno);
        }

        private boolean letsExpire(HostId client, long seqno) {
            if (!executes()) return fate() == Fate.REJECTED && isFor(client, seqno);
            long own = request().seqno();
            return request().client().equals(client)
                    && own >= SessionTable.FIRST_DISCARDABLE
                    && (own > seqno || own == seqno && isLong(answer()));
        }

        /// Returns true if this step executes a request, and a table may keep this reply for it.
        boolean computes(Reply stored) {
            return isFor(stored.client(), stored.seqno())
                    && executes()
                    && (stored.reply().equals(answer())
                            || stored.isDiscarded() && isLong(answer()));
        }
    }

    static Stream<Step> stepsBefore(long end, Machine machine) {
        return LongStream.range(0, end).mapToObj(position -> new Step(machine, position));
    }

    /// Returns true if the table cannot forget a request with this number before a position. Clients of
    /// servers use evictable numbers. Lower ones are safe only while the table has room for everybody.
    static boolean deduplicates(long seqno, long end, Machine machine) {
        int capacity = machine.rememberedClients();
        return capacity > 0
                && (seqno >= SessionTable.FIRST_EVICTABLE
                        || stepsBefore(end, machine)
                                .map(it -> it.request().client())
                                .allMatch(it ->
                                        it.equals(HostId.of(Client.class, it.index()))
                                                && 0 <= it.index()
                                                && it.index() < capacity));
    }

    /// Returns some machine. The proof knows nothing about it, and so covers all.
    @Opaque(arbitrary = true)
    static Machine anyMachine() {
        var request = new Request(HostId.of(Client.class, 0), 1, Application.COUNTER.request(0, 1));
        var batch = new RequestBatch(List.of(request));
        return new Machine(Application.COUNTER, 0, List.of(batch, batch));
    }

    /// Returns the machine that executes a log.
    @Opaque
    static Machine machineOf(ChosenLog log) {
        var batches = LongStream.range(0, log.length()).mapToObj(log::batchAt).toList();
        return new Machine(log.application(), log.rememberedClients(), batches);
    }

    /// Returns true if a machine starts like the replicas, agrees with the chosen batches, and ends
    /// at a slot that is not chosen.
    static boolean hasChosenBatches(Machine machine, Packets<Message2b> votes, Bounds bounds) {
        return machine.stateAt(0).equals(bounds.parameters().initialState())
                && machine.rememberedClients() == bounds.parameters().rememberedClients()
                && machine.slots() >= 0
                && votes.messages()
                        .filter(vote -> IronRslLemmas.isChosen(vote, votes, bounds))
                        .filter(vote -> 0 <= vote.opn() && vote.opn() <= machine.slots())
                        .allMatch(vote -> hasBatch(machine, vote.opn(), vote.val()));
    }

    static boolean hasBatch(Machine machine, long slot, RequestBatch batch) {
        return slot < machine.slots() && batch.equals(machine.batchAt(slot));
    }
}
