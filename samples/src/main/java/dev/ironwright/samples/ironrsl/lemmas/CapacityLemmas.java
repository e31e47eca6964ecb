package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RequestFates.isIgnored;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.capacityOf;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.firstClients;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasFewClients;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasOnlyFirst;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isAmongFirst;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.table;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application.Once;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.AppAnswers;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.InnerRemembers;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.DiscardKeepsRequest;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.DiscardKeepsSessions;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.EvictionLeavesEnough;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.EvictionOnlyRemoves;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.RejectionIsAnError;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableExecutes;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TableIgnores;
import dev.ironwright.samples.ironrsl.lemmas.SessionLemmas.TablePassesOn;

import java.util.List;

/// The counting argument: tables with room for all clients forget no request.
@ProofOnly
interface CapacityLemmas {

    /// The set of the first `count` clients has exactly `count` elements.
    @Proof(byInduction = true)
    record FirstClientsAreCounted(int count) implements Contract {
        @Override
        public boolean requires() {
            return count >= 0;
        }

        @Override
        public boolean holds() {
            var clients = firstClients(count);
            return clients.size() == count
                    && clients.stream().allMatch(it -> isAmongFirst(it, count))
                    && clients.containsAll(HostId.all(Client.class, count));
        }

        @Override
        public List<?> trigger() {
            return List.of(firstClients(count));
        }
    }

    /// A table with room for all clients evicts none.
    @Proof(
            contracts = {FirstClientsAreCounted.class, EvictionLeavesEnough.class},
            hides = {"firstClients", "withoutOldSessions"})
    record FewAreNotEvicted(State state) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state) && hasOnlyFirst(table(state).replies(), table(state).capacity());
        }

        @Override
        public boolean holds() {
            var old = table(state).replies().keySet();
            return firstClients(table(state).capacity()).containsAll(old)
                    && table(state).withoutOldSessions().replies().keySet().containsAll(old);
        }

        @Override
        public List<?> trigger() {
            return List.of(table(state).withoutOldSessions());
        }
    }

    /// A table with room for all clients keeps their sessions.
    @Proof(
            contracts = {
                AppAnswers.class,
                DiscardKeepsRequest.class,
                DiscardKeepsSessions.class,
                EvictionOnlyRemoves.class,
                FewAreNotEvicted.class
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
    record TableKeepsFew(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return isTable(state)
                    && request.seqno() >= FIRST_EVICTABLE
                    && hasOnlyFirst(table(state).replies(), table(state).capacity())
                    && isAmongFirst(request.client(), table(state).capacity());
        }

        @Override
        public boolean holds() {
            return table(state.answer(request).state())
                    .replies()
                    .keySet()
                    .containsAll(table(state).replies().keySet());
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// A generation with room for all clients is full only if it has them all.
    @Proof(contracts = FirstClientsAreCounted.class, hides = "firstClients")
    record FullHasAll(State state, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return state instanceof Once once
                    && hasOnlyFirst(once.latest(), once.clients())
                    && isAmongFirst(client, once.clients())
                    && once.latest().size() == once.clients();
        }

        @Override
        public boolean holds() {
            return firstClients(((Once) state).clients()).contains(client)
                    && ((Once) state).latest().containsKey(client);
        }

        @Override
        public List<?> trigger() {
            return List.of(state.newestReply(client), ((Once) state).latest().keySet());
        }
    }

    /// Tables with room for all clients still have room after a request.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class,
                FullHasAll.class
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
    record AnswerKeepsFew(State state, Request request) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state)
                    && hasFewClients(state)
                    && isAmongFirst(request.client(), capacityOf(state));
        }

        @Override
        public boolean holds() {
            return hasFewClients(state.answer(request).state());
        }

        @Override
        public List<?> trigger() {
            return List.of(state.answer(request));
        }
    }

    /// Tables with room for all clients also remember requests that are not evictable.
    @Proof(
            contracts = {
                AppAnswers.class,
                InnerRemembers.class,
                RejectionIsAnError.class,
                TablePassesOn.class,
                TableIgnores.class,
                TableExecutes.class,
                FullHasAll.class,
                TableKeepsFew.class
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
    record FewAreRemembered(State state, Request request, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state)
                    && hasFewClients(state)
                    && isAmongFirst(request.client(), capacityOf(state))
                    && seqno < FIRST_EVICTABLE;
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
