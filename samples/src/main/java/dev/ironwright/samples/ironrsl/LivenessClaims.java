package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;

import java.util.List;

/// IronFleet's liveness theorem: every request eventually receives a reply.
interface LivenessClaims {

    /// A client that sends a request eventually receives a reply.
    @When("checksLiveness")
    record EveryRequestIsAnswered(At<Client> client) implements LeadsTo {
        @Override
        public boolean from() {
            return client.state().seqno() > 0;
        }

        @Override
        public boolean to() {
            return client.state().answered().contains(client.state().seqno());
        }
    }

    /// A step-by-step liveness argument for a crashed first leader: the other replicas suspect
    /// it and change views, and the new leader decides, executes and replies to the request.
    @When("checksLeaderFailover")
    record AnsweredByTheNextLeader(
            At<Client> client, Hosts<Replica> replicas, Packets<RslMessage> sent, Bounds bounds)
            implements Chain {
        @Override
        public List<Link> links() {
            var leader = replicas.all().get(1);
            return new ViewChange(client, leader, replicas.all().get(2), sent).links();
        }

        @Override
        public boolean reached() {
            return client.state().answered().contains(1L);
        }
    }
}
