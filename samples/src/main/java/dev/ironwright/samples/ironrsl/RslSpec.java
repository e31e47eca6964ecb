package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.RslMachine.State;

import java.util.Set;

/// The specification of IronRSL: a single [RslMachine] that takes batches of requests. It executes
/// each request, unless `rememberedClients` is positive and its rule for sessions lets it ignore one.
public final class RslSpec implements Specification<RslSpec.Bounds> {

    /// The machine's settings, and the batches that a search tries.
    ///
    /// @param batches the candidates for [ExecuteBatch], which rejects those that are not allowed
    public record Bounds(Parameters parameters, Set<RequestBatch> batches) {}

    @Override
    public Setup setup(Bounds bounds) {
        var parameters = bounds.parameters();
        return new Setup()
                .shared(
                        RslMachine.initial(
                                parameters.application(), parameters.rememberedClients()));
    }

    /// The machine takes a batch atomically.
    public record ExecuteBatch(RequestBatch batch, Parameters parameters)
            implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            if (!isAllowed()) return skip("the batch is not allowed");
            return oneOf(Values.map(state.afterBatch(batch), it -> to(it)));
        }

        /// A batch has a limited size. A request has the command that its client issues under that
        /// number, which counts from 1 or from `FIRST_DISCARDABLE + 1`.
        public boolean isAllowed() {
            return batch.requests().size() <= parameters.maxBatchSize()
                    && batch.requests().stream()
                            .allMatch(it ->
                                    hasCommand(it, it.seqno())
                                            || hasCommand(it, it.seqno() - FIRST_DISCARDABLE));
        }

        private boolean hasCommand(Request request, long number) {
            var command = parameters.application().request(request.client().index(), number);
            return request.request().equals(parameters.toLoggedRequest(command));
        }
    }
}
