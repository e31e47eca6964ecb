package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RequestFates.isIgnored;
import static dev.ironwright.samples.ironrsl.RequestFates.isRepeated;
import static dev.ironwright.samples.ironrsl.RslMachine.isExpiryError;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.appOf;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.storedIn;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.capacityOf;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isFor;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isKept;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.AppAnswers;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.InnerRemembers;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.RetryIsForwarded;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.RejectionIsAnError;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableCoversMore;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableExecutes;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableIgnores;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TablePassesOn;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableStillCovers;

import java.util.List;

/// Lemmas about one request to a whole state, with all its tables.
@ProofOnly
interface AnswerLemmas {

    /// A request keeps the representation invariant.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record AnswerKeepsTable(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state);
        }

        @Override
        public boolean holds() {
            var next = state.answer(request).state();
            return hasValidTable(next) && capacityOf(next) == capacityOf(state);
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// A request that is not ignored reaches the application.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record AnswerExecutes(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state) && !isIgnored(state, request.client(), request.seqno());
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            var handled = appOf(state).handle(request.request());
            return appOf(result.state()).equals(handled.state())
                    && isFor(result.reply(), request)
                    && result.reply().reply().equals(handled.reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// An ignored request is rejected, or is a retry.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class,
                RetryIsForwarded.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record AnswerIgnores(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state) && isIgnored(state, request.client(), request.seqno());
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            var reply = result.reply();
            return appOf(result.state()).equals(appOf(state))
                    && capacityOf(state) > 0
                    && (isFor(reply, request)
                                    && reply.seqno() >= FIRST_EVICTABLE
                                    && !isRepeated(state, request.client(), request.seqno())
                                    && isExpiryError(reply.seqno(), reply.reply())
                            || state.newestReply(request.client()).stream()
                                    .filter(it ->
                                            it.client().equals(request.client())
                                                    && it.seqno() >= request.seqno())
                                    .anyMatch(it ->
                                            reply.equals(it)
                                                    || reply.equals(
                                                            state.replyToRetry(request, it))));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// A request stores only its own answer.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record AnswerStores(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state);
        }

        @Override
        public boolean holds() {
            var result = state.answer(request);
            boolean executes = !isIgnored(state, request.client(), request.seqno());
            return storedIn(result.state()).stream()
                    .allMatch(it ->
                            executes && isKept(result.reply(), it)
                                    || storedIn(state).stream().anyMatch(old -> isKept(old, it)));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// No evictable request is forgotten.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class,
                TableCoversMore.class,
                TableStillCovers.class
            },
            hides = {
                "handle",
                "isRead",
                "replyToRetry",
                "rejection",
                "withoutOldReplies",
                "withoutOldSessions",
                "discarded",
                "isDiscarded",
                "isExpiryError"
            })
    record AnswerIgnoresMore(State state, Request request, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state) && capacityOf(state) > 0 && seqno >= FIRST_EVICTABLE;
        }

        @Override
        public boolean holds() {
            var next = state.answer(request).state();
            return isIgnored(next, client, seqno)
                    || !isIgnored(state, client, seqno)
                            && !(request.client().equals(client) && request.seqno() == seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(isIgnored(state.answer(request).state(), client, seqno));
        }
    }
}
