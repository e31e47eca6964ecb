package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Conversation;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueRequest;
import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.Packet;
import dev.ironwright.samples.ironkv.KvMessage.BytesReply;
import dev.ironwright.samples.ironkv.KvMessage.BytesRequest;
import dev.ironwright.samples.ironkv.KvMessage.GetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Reply;
import dev.ironwright.samples.ironkv.KvMessage.SetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Shard;
import dev.ironwright.samples.ironkv.KvMessage.Transaction;
import dev.ironwright.samples.ironkv.KvMessage.TransactionReply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The client logic for a running IronKV cluster. It translates requests and replies, and
/// leaves their delivery to a [Router].
///
/// It accepts [KeyValueTransaction]s, and these text requests with numeric keys:
///
/// | request | effect | response |
/// |---|---|---|
/// | `5=7` | sets key 5 to 7; `5=` deletes it | `7`, or `nothing` |
/// | `5` | reads key 5 | the value, or `nothing` |
/// | `move 5 9 host1` | moves keys 5 to 8 to that host | their current owner |
public final class Visitor implements Conversation<Frame> {

    private final List<HostId> hosts;
    private Router router;

    /// The pending request, if it is a plain SET or DEL.
    private Optional<KeyValueRequest> pendingSetOrDelete = Optional.empty();

    /// The range move in progress.
    private Optional<Shard> shard = Optional.empty();

    /// The range's owner before the move.
    private Optional<HostId> previousOwner = Optional.empty();

    public Visitor(HostId self, List<HostId> hosts) {
        this.hosts = List.copyOf(hosts);
        this.router = Router.of(self, this.hosts);
    }

    @Override
    public List<Packet<Frame>> ask(String request) {
        shard = Optional.empty();
        previousOwner = Optional.empty();
        pendingSetOrDelete = KeyValueRequest.parse(request).filter(KeyValueRequest::writes);
        if (pendingSetOrDelete.isPresent()) {
            var it = pendingSetOrDelete.get();
            return startRequest(
                    Hashtable.slot(it.key()), true, new BytesRequest(it.key(), true, it.value()));
        }
        var transaction = KeyValueTransaction.parse(request);
        if (transaction.isPresent()) {
            var it = transaction.get();
            return startRequest(
                    Hashtable.slot(it.keys().getFirst()), it.writes(), new Transaction(request));
        }
        int equalsIndex = request.indexOf('=');
        if (equalsIndex >= 0) {
            int key = parseKey(request.substring(0, equalsIndex));
            return startRequest(key, true, writeRequest(key, request.substring(equalsIndex + 1)));
        }
        var words = request.strip().split(" +");
        if (words[0].equals("move")) shard = Optional.of(parseShard(words));
        int key = parseKey(shard.isPresent() ? words[1] : request);
        return startRequest(key, false, new GetRequest(key));
    }

    private List<Packet<Frame>> startRequest(int key, boolean writes, KvMessage request) {
        var packets = new ArrayList<Packet<Frame>>();
        router = router.start(key, writes, request, packets);
        return packets;
    }

    private Shard parseShard(String[] words) {
        if (words.length != 4) throw new IllegalArgumentException("wanted: move FROM TO HOST");
        var range =
                new KeyRange(
                        new KeyPlus.Key(parseKey(words[1])), new KeyPlus.Key(parseKey(words[2])));
        var recipient = hosts.stream().filter(host -> host.toString().equals(words[3])).findFirst();
        if (range.isEmpty() || recipient.isEmpty()) {
            throw new IllegalArgumentException(
                    "a range goes from a key to a higher one, and to one of %s".formatted(hosts));
        }
        return new Shard(range, recipient.get());
    }

    private static KvMessage writeRequest(int key, String value) {
        if (value.isBlank()) return new SetRequest(key, Optional.empty());
        try {
            return new SetRequest(key, Optional.of(Integer.parseInt(value.strip())));
        } catch (NumberFormatException _) {
            return new BytesRequest(Integer.toString(key), true, Optional.of(value));
        }
    }

    private static int parseKey(String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "the key '" + text + "' is not a number; write a request such as 5=7", e);
        }
    }

    @Override
    public List<Packet<Frame>> askAgain() {
        var packets = new ArrayList<Packet<Frame>>();
        router = router.retry(packets);
        return packets;
    }

    @Override
    public void suspect(HostId server) {
        router = router.suspect(server);
    }

    @Override
    public Optional<Frame> farewell() {
        return Optional.of(new Ack(Ack.END_OF_SESSION));
    }

    @Override
    public Heard<Frame> hear(HostId source, Frame frame) {
        var packets = new ArrayList<Packet<Frame>>();
        var request = router.pending();
        router = router.receive(source, frame, packets);
        if (request.isEmpty() || router.pending().isPresent()) {
            return new Heard<>(packets, Optional.empty());
        }
        var answer =
                shard.isPresent()
                        ? continueRangeMove(source, request.get().key(), packets)
                        : Optional.of(
                                formatReply(request.get().message(), ((SingleMessage) frame).m()));
        pendingSetOrDelete = Optional.empty();
        return new Heard<>(packets, answer);
    }

    /// Returns the final response, if there is one yet. Adds follow-up messages to `packets`.
    private Optional<String> continueRangeMove(
            HostId source, int key, List<Packet<Frame>> packets) {
        var recipient = shard.get().recipient();
        if (source.equals(recipient)) return Optional.of(recipient + " has " + shard.get().range());
        if (previousOwner.equals(Optional.of(source))) {
            return Optional.of(
                    source
                            + " keeps "
                            + shard.get().range()
                            + ": not all of it is there, or it is too large");
        }
        // Messages are processed in order, so the next reply shows whether the range has moved.
        previousOwner = Optional.of(source);
        router = router.sendThenRead(source, shard.get(), key, packets);
        return Optional.empty();
    }

    private String formatReply(KvMessage request, KvMessage message) {
        if (message instanceof TransactionReply reply) return reply.text();
        if (message instanceof Reply reply) {
            return reply.value().map(String::valueOf).orElse("nothing");
        }
        var before = ((BytesReply) message).before();
        if (pendingSetOrDelete.isPresent()) return pendingSetOrDelete.get().reply(before);
        return (request instanceof BytesRequest write ? write.value() : before).orElse("nothing");
    }
}
