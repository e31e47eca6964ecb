package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.When;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;

/// The linearizability guarantee that IronRSL gives its clients.
public interface ServiceClaims {

    /// The application's sequential specification, for linearizability checking.
    record OneMachine(Application application) implements Sequential<Application.State, String> {
        @Override
        public Application.State initial() {
            return application.initialize();
        }

        @Override
        public Answer<Application.State> execute(Application.State state, String request) {
            var stateAndResponse = state.handle(request);
            return new Answer<>(stateAndResponse.state(), stateAndResponse.reply());
        }
    }

    /// The client history is linearizable, except that a request may execute more than once
    /// unless deduplication is enabled.
    @When("recordsHistory")
    record RepliesAreOneMachines(Observer observer, Bounds bounds) implements Linearizable {
        @Override
        public History history() {
            return observer.history();
        }

        @Override
        public OneMachine specification() {
            return new OneMachine(bounds.parameters().application());
        }

        @Override
        public int executions() {
            return bounds.executions();
        }
    }
}
