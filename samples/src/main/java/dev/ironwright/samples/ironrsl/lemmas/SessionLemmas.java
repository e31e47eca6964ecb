package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RslMachine.isExpiryError;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.covers;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isFor;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isKept;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isPlain;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.succeeds;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.table;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.AppAnswers;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.AppStaysPlain;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.DiscardCovers;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.DiscardKeepsRequest;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.DiscardKeepsSessions;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.EvictionCovers;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.EvictionOnlyRemoves;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.RejectionIsAnError;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.RejectionIsExact;

import java.util.List;

/// Lemmas about one request to a session table.
@ProofOnly
interface SessionLemmas {

    /// A table passes on a request whose number is not evictable.
    @Proof(
            contracts = AppStaysPlain.class,
            hides = {
                "isRead",
                "replyToRetry",
                "newestReply",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record TablePassesOn(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state) && request.seqno() < FIRST_EVICTABLE;
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            var handled = table(state).app().handle(request.request());
            return succeeds(result.state(), state, handled.state())
                    && isPlain(handled.state())
                    && table(result.state()).replies().equals(table(state).replies())
                    && isFor(result.reply(), request)
                    && result.reply().reply().equals(handled.reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// A table does not execute a request that it covers.
    @Proof(
            contracts = RejectionIsAnError.class,
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "newestReply",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record TableIgnores(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && request.seqno() >= FIRST_EVICTABLE
                    && covers(state, request.client(), request.seqno());
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            var stored = table(state).replies().get(request.client());
            return result.state().equals(state)
                    && (stored == null
                            ? isFor(result.reply(), request)
                                    && isExpiryError(request.seqno(), result.reply().reply())
                            : result.reply().equals(state.replyToRetry(request, stored)));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }

        static List<?> examples() {
            return ExampleMachines.withEachTable(TableIgnores::new);
        }
    }

    /// A table executes a request that it does not cover, and stores no other new reply.
    @Proof(
            contracts = {
                AppAnswers.class,
                DiscardKeepsRequest.class,
                DiscardKeepsSessions.class,
                EvictionOnlyRemoves.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "newestReply",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record TableExecutes(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && request.seqno() >= FIRST_EVICTABLE
                    && !covers(state, request.client(), request.seqno());
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            var handled = table(state).app().handle(request.request());
            var old = table(state).replies();
            return succeeds(result.state(), state, handled.state())
                    && isPlain(handled.state())
                    && isFor(result.reply(), request)
                    && result.reply().reply().equals(handled.reply())
                    && table(result.state()).replies().entrySet().stream()
                            .allMatch(it ->
                                    it.getKey().equals(request.client())
                                            ? isKept(result.reply(), it.getValue())
                                            : old.containsKey(it.getKey())
                                                    && isKept(old.get(it.getKey()), it.getValue()));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }

        static List<?> examples() {
            return ExampleMachines.withEachTable(TableExecutes::new);
        }
    }

    /// Storing the reply to a new request forgets no other.
    @Proof(contracts = RejectionIsExact.class, hides = "rejection")
    record StoringCovers(
            State state, State app, HostId other, Reply reply, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && isPlain(app)
                    && reply.client().equals(other)
                    && reply.seqno() >= FIRST_EVICTABLE
                    && !covers(state, other, reply.seqno())
                    && covers(state, client, seqno);
        }

        @Override
        public boolean holds() {
            return covers(table(state).withReply(app, other, reply), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(
                    table(state).withReply(app, other, reply),
                    table(state).rejection(client, seqno));
        }
    }

    /// After a request, a table covers it and all that it covered before.
    @Proof(
            contracts = {
                AppAnswers.class,
                DiscardKeepsRequest.class,
                DiscardKeepsSessions.class,
                EvictionOnlyRemoves.class,
                StoringCovers.class,
                DiscardCovers.class,
                EvictionCovers.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "newestReply",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record TableCoversMore(State state, Request request, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && seqno >= FIRST_EVICTABLE
                    && request.seqno() >= FIRST_EVICTABLE
                    && (covers(state, client, seqno)
                            || request.client().equals(client) && request.seqno() == seqno);
        }

        @Override
        public boolean holds() {
            return covers(state.answer(request).state(), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state.answer(request).state()).rejection(client, seqno));
        }
    }

    /// A table forgets no request when it passes one on.
    @Proof(
            contracts = {TablePassesOn.class, RejectionIsExact.class},
            hides = {"answer", "rejection"})
    record TableStillCovers(State state, Request request, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && request.seqno() < FIRST_EVICTABLE
                    && covers(state, client, seqno);
        }

        @Override
        public boolean holds() {
            return covers(state.answer(request).state(), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state.answer(request).state()).rejection(client, seqno));
        }
    }
}
