package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.filter;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// The actions of IronRSL clients: sending requests and receiving replies.
public interface ClientActions {

    /// A client sends its next request to the replicas that it knows.
    record SendRequest(Bounds bounds) implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            long seqno = self.seqno() + 1;
            var request = bounds.parameters().application().request(at.index(), seqno);
            var contactReplicas =
                    filter(
                            at.hosts(Replica.class),
                            replica -> bounds.isRequestRecipient(replica.index(), seqno));
            return to(self.asking()).broadcast(contactReplicas, new MessageRequest(seqno, request));
        }
    }

    /// A client receives a reply.
    @When("clientsListen")
    record ReceiveReply() implements Receive<Client, MessageReply> {
        @Override
        public Outcome<Client> step(Client self, Packet<MessageReply> in, Local at) {
            long seqno = in.message().seqno();
            if (self.answered().contains(seqno)) return skip("already has this reply");
            return to(self.receiveReply(seqno));
        }
    }
}
