package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RslMachine.isExpiryError;
import static dev.ironwright.samples.ironrsl.RslMachine.isLong;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.covers;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.keepsAll;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.succeeds;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.table;

import static java.util.Objects.requireNonNull;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application.Sessions;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Reply;

import java.util.List;
import java.util.Map;

/// Lemmas about how a session table rejects requests, discards replies and evicts sessions.
@ProofOnly
interface EvictionLemmas {

    /// A full table rejects an unknown client unless some number is lower.
    @Proof
    record RejectionIsExact(State state, HostId client, long seqno) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state);
        }

        @Override
        public boolean holds() {
            var replies = table(state).replies();
            var rejection = table(state).rejection(client, seqno);
            return rejection.stream().allMatch(it -> isExpiryError(seqno, it))
                    && rejection.isPresent()
                            == (seqno >= FIRST_EVICTABLE
                                    && !replies.containsKey(client)
                                    && replies.size() >= table(state).capacity()
                                    && replies.values().stream()
                                            .allMatch(it -> seqno <= it.seqno()));
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).rejection(client, seqno));
        }
    }

    /// A rejection is an expiry error, and only an unknown client gets one.
    @Proof(contracts = RejectionIsExact.class, hides = "rejection")
    record RejectionIsAnError(State state, HostId client, long seqno) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state) && table(state).rejection(client, seqno).isPresent();
        }

        @Override
        public boolean holds() {
            return isExpiryError(seqno, table(state).rejection(client, seqno).get())
                    && seqno >= FIRST_EVICTABLE
                    && !table(state).replies().containsKey(client)
                    && !table(state).replies().isEmpty();
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).rejection(client, seqno));
        }
    }

    /// Discarding a reply keeps its request.
    @Proof
    record DiscardKeepsRequest(Reply reply) implements Contract {
        @Override
        public boolean requires() {
            return reply.seqno() >= FIRST_DISCARDABLE;
        }

        @Override
        public boolean holds() {
            var placeholder = reply.discarded();
            return placeholder.client().equals(reply.client())
                    && placeholder.seqno() == reply.seqno()
                    && placeholder.isDiscarded();
        }

        @Override
        public List<?> trigger() {
            return List.of(reply.discarded());
        }
    }

    /// Discarding replies keeps all sessions.
    @Proof(
            contracts = DiscardKeepsRequest.class,
            hides = {"hash", "discarded", "isDiscarded"})
    record DiscardKeepsSessions(State state, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return state instanceof Sessions;
        }

        @Override
        public boolean holds() {
            var next = table(state).withoutOldReplies(client);
            return succeeds(next, state, table(state).app())
                    && keepsAll(table(state).replies(), next.replies());
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldReplies(client));
        }

        boolean invariant(List<HostId> clients) {
            var old = table(state).replies();
            return clients.stream()
                    .allMatch(it ->
                            old.containsKey(it)
                                    && old.get(it).seqno() >= FIRST_DISCARDABLE
                                    && isLong(old.get(it).reply()));
        }

        boolean invariant(Map<HostId, Reply> next) {
            return keepsAll(table(state).replies(), next);
        }
    }

    /// Discarding replies keeps the size.
    @Proof(contracts = DiscardKeepsSessions.class, hides = "withoutOldReplies")
    record DiscardKeepsSize(State state, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return state instanceof Sessions;
        }

        @Override
        public boolean holds() {
            return table(state).withoutOldReplies(client).replies().size()
                    == table(state).replies().size();
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldReplies(client));
        }
    }

    /// Discarding replies forgets no request.
    @Proof(
            contracts = {
                DiscardKeepsSessions.class,
                DiscardKeepsSize.class,
                RejectionIsExact.class
            },
            hides = {"withoutOldReplies", "rejection"})
    record DiscardCovers(State state, HostId other, HostId client, long seqno) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state) && covers(state, client, seqno);
        }

        @Override
        public boolean holds() {
            return covers(table(state).withoutOldReplies(other), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldReplies(other).rejection(client, seqno));
        }
    }

    /// Only a table of twice its capacity evicts, and it stays full.
    @Proof
    record EvictionLeavesEnough(State state) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state);
        }

        @Override
        public boolean holds() {
            var old = table(state).replies();
            var next = table(state).withoutOldSessions();
            var now = next.replies();
            return succeeds(next, state, table(state).app())
                    && now.keySet().stream()
                            .allMatch(it -> requireNonNull(now.get(it)).equals(old.get(it)))
                    && (now.size() >= old.size() && now.keySet().containsAll(old.keySet())
                            || now.size() >= next.capacity() && old.size() > next.capacity());
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldSessions());
        }
    }

    /// Eviction only removes sessions.
    @Proof(contracts = EvictionLeavesEnough.class, hides = "withoutOldSessions")
    record EvictionOnlyRemoves(State state) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state);
        }

        @Override
        public boolean holds() {
            var next = table(state).withoutOldSessions();
            return succeeds(next, state, table(state).app())
                    && table(state).replies().entrySet().containsAll(next.replies().entrySet());
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldSessions());
        }
    }

    /// No evicted session is newer than a remaining one.
    @Proof
    record EvictionTakesOldest(State state, HostId evicted) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && table(state).replies().size() > 0
                    && table(state).replies().containsKey(evicted);
        }

        @Override
        public boolean holds() {
            var now = table(state).withoutOldSessions().replies();
            long seqno = requireNonNull(table(state).replies().get(evicted)).seqno();
            return now.containsKey(evicted)
                    || now.values().stream().allMatch(it -> seqno <= it.seqno());
        }

        static List<?> examples() {
            return ExampleMachines.withEachTable(
                    (state, request) -> new EvictionTakesOldest(state, request.client()));
        }
    }

    /// Eviction forgets no request.
    @Proof(
            contracts = {
                EvictionLeavesEnough.class,
                EvictionTakesOldest.class,
                RejectionIsExact.class
            },
            hides = {"withoutOldSessions", "rejection"})
    record EvictionCovers(State state, HostId client, long seqno) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state) && seqno >= FIRST_EVICTABLE && covers(state, client, seqno);
        }

        @Override
        public boolean holds() {
            return covers(table(state).withoutOldSessions(), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldSessions().rejection(client, seqno));
        }
    }
}
