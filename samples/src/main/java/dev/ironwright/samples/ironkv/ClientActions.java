package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.KvMessage.GetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Redirect;
import dev.ironwright.samples.ironkv.KvMessage.Reply;
import dev.ironwright.samples.ironkv.KvMessage.SetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Shard;

import java.util.Optional;

/// The actions of IronKV's clients and its administrator.
interface ClientActions {

    /// A client sends a read request to any host.
    record RequestGet(int key, HostId host, Bounds bounds) implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.waiting().isPresent()) return skip("is waiting for a reply");
            if (self.gets() == bounds.gets()) return skip("has reached its limit on gets");
            return self.with(Client::gets, self.gets() + 1).sendRequest(new GetRequest(key), host);
        }
    }

    /// A client sends a write request to any host.
    record RequestSet(
            int key, @In("writableValues") Optional<Integer> value, HostId host, Bounds bounds)
            implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.waiting().isPresent()) return skip("is waiting for a reply");
            if (self.sets() == bounds.sets()) return skip("has reached its limit on sets");
            return self.with(Client::sets, self.sets() + 1)
                    .sendRequest(new SetRequest(key, value), host);
        }
    }

    /// A client receives a reply or follows a redirect.
    record ReceiveAnswer(Bounds bounds) implements Receive<Client, Frame> {
        @Override
        public Outcome<Client> step(Client self, Packet<Frame> in, Local at) {
            if (!(in.message() instanceof SingleMessage message)) {
                return skip("clients ignore acks");
            }
            if (!self.sd().hasNextSeqno(in.source(), message)) {
                return skip("the message is out of sequence");
            }
            if (self.waiting().isEmpty()) return skip("is not waiting for a reply");
            var ack = new Ack(message.seqno());
            return switch (message.m()) {
                case Reply _ -> to(self.receiveReply(in.source())).send(in.source(), ack);
                case Redirect redirect when self.redirects() < bounds.redirects() ->
                        self.followRedirect(in, redirect).send(in.source(), ack);
                case Redirect _ -> skip("has reached its limit on redirects");
                case GetRequest _,
                        SetRequest _,
                        Shard _,
                        Delegate _,
                        KvMessage.BytesRequest _,
                        KvMessage.BytesReply _,
                        KvMessage.Transaction _,
                        KvMessage.TransactionReply _,
                        KvMessage.Busy _ ->
                        skip("the message is not a reply or a redirect");
            };
        }
    }

    /// The administrator requests that a host transfer a key range to another.
    record MoveRange(KeyRange range, @In("recipients") HostId recipient, HostId host, Bounds bounds)
            implements HostAction<Administrator> {
        @Override
        public Outcome<Administrator> step(Administrator self, Local at) {
            if (self.shards() == bounds.shards()) {
                return skip("has reached its limit on range moves");
            }
            return self.with(Administrator::shards, self.shards() + 1)
                    .sendReliably(new Shard(range, recipient), host);
        }
    }

    /// The administrator forges a `Delegate` message, which only hosts may send.
    @When("forgeries")
    record Forge(KeyRange range, HostId host, Bounds bounds) implements HostAction<Administrator> {
        @Override
        public Outcome<Administrator> step(Administrator self, Local at) {
            if (self.forgeries() == bounds.forgeries()) {
                return skip("has reached its limit on forged messages");
            }
            return self.with(Administrator::forgeries, self.forgeries() + 1)
                    .sendReliably(new Delegate(range, Hashtable.EMPTY), host);
        }
    }
}
