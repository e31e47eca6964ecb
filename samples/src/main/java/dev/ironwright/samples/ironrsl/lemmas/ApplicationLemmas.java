package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.Application.onlyReads;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.appOf;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.storedIn;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isFor;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.isPlain;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.table;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application.Once;
import dev.ironwright.samples.ironrsl.Application.Sessions;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;

import java.util.List;
import java.util.Optional;

/// Lemmas about an application, and about the calls that its tables forward to it.
@ProofOnly
interface ApplicationLemmas {

    /// An application does not turn into a table.
    @Proof
    record AppStaysPlain(State app, String text) implements Contract {
        @Override
        public boolean requires() {
            return isPlain(app);
        }

        @Override
        public boolean holds() {
            return isPlain(app.handle(text).state());
        }

        @Override
        public List<?> trigger() {
            return List.of(app.handle(text));
        }
    }

    /// An application confirms that a read does not change it.
    @Proof(hides = {"handle", "isRead"})
    record ReadChangesNothing(State app, String text) implements Contract {
        @Override
        public boolean requires() {
            return isPlain(app) && onlyReads(app, text);
        }

        @Override
        public boolean holds() {
            return app.isRead(text) && app.handle(text).state().equals(app);
        }

        @Override
        public List<?> trigger() {
            return List.of(onlyReads(app, text));
        }
    }

    /// An application executes every request.
    @Proof(
            contracts = AppStaysPlain.class,
            hides = {"handle", "rejection", "withoutOldReplies", "withoutOldSessions"})
    record AppAnswers(State app, Request request) implements Contract {
        @Override
        public boolean requires() {
            return isPlain(app);
        }

        @Override
        public boolean holds() {
            var result = app.answer(request);
            var handled = app.handle(request.request());
            return result.state().equals(handled.state())
                    && isPlain(handled.state())
                    && isFor(result.reply(), request)
                    && result.reply().reply().equals(handled.reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(app.answer(request));
        }
    }

    /// Only a table remembers a reply.
    @Proof
    record InnerRemembers(State state, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return !(state instanceof Once);
        }

        @Override
        public boolean holds() {
            return state instanceof Sessions it
                    ? state.newestReply(client)
                            .equals(Optional.ofNullable(it.replies().get(client)))
                    : state.newestReply(client).isEmpty();
        }

        @Override
        public List<?> trigger() {
            return List.of(state.newestReply(client));
        }
    }

    /// A table passes a text to its application.
    @Proof
    record TableForwards(State state, String text) implements Contract {
        @Override
        public boolean requires() {
            return state instanceof Sessions;
        }

        @Override
        public boolean holds() {
            var app = table(state).app();
            return onlyReads(state, text) == onlyReads(app, text)
                    && state.handle(text).reply().equals(app.handle(text).reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(onlyReads(state, text), table(state).capacity());
        }
    }

    /// A state passes a text to its application.
    @Proof(contracts = TableForwards.class)
    record StateForwards(State state, String text) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state);
        }

        @Override
        public boolean holds() {
            var app = appOf(state);
            return isPlain(app)
                    && onlyReads(state, text) == onlyReads(app, text)
                    && state.handle(text).reply().equals(app.handle(text).reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(onlyReads(state, text), appOf(state));
        }
    }

    /// The outer table answers a retry as the inner one does.
    @Proof
    record RetryIsForwarded(State state, Request retry, Reply stored) implements Contract {
        @Override
        public boolean requires() {
            return state instanceof Once;
        }

        @Override
        public boolean holds() {
            return state.replyToRetry(retry, stored)
                    .equals(((Once) state).app().replyToRetry(retry, stored));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.replyToRetry(retry, stored), ((Once) state).clients());
        }
    }

    /// A look-up finds a stored reply to the same client.
    @Proof(contracts = InnerRemembers.class)
    record LookUpIsStored(State state, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state);
        }

        @Override
        public boolean holds() {
            return state.newestReply(client).stream()
                    .allMatch(it -> it.client().equals(client) && storedIn(state).contains(it));
        }

        @Override
        public List<?> trigger() {
            return List.of(state.newestReply(client));
        }
    }
}
