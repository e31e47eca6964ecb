package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.history.History;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;
import dev.ironwright.samples.raftservice.RaftMessage.Request;

/// Ghost state that records the client history for linearizability checking.
public record Observer(History history) implements Ghost<Observer> {

    @Override
    public boolean sees(HostStep step) {
        return step.action() instanceof Requests.Ask || step.action() instanceof Requests.HearReply;
    }

    @Override
    public Observer after(HostStep step) {
        int client = step.host().index();
        if (step.action() instanceof Requests.Ask) {
            var request = (Request) step.sent().getFirst().message();
            return new Observer(history.invoked(client, Command.of(request.command())));
        }
        var reply = (Reply) step.received().orElseThrow().message();
        var clientHistory = history.clients().get(client);
        if (clientHistory.pending().isEmpty() || reply.number() != clientHistory.done().size() + 1)
            return this;
        var call = (Command) clientHistory.pending().get().call();
        return new Observer(history.returned(client, call.changesMembers() ? "" : reply.result()));
    }
}
