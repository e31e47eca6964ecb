package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Conversation;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueRequest;
import dev.ironwright.protocols.Packet;
import dev.ironwright.samples.ironkv.KvMessage.BytesReply;
import dev.ironwright.samples.ironkv.KvMessage.BytesRequest;
import dev.ironwright.samples.ironkv.KvMessage.GetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Redirect;
import dev.ironwright.samples.ironkv.KvMessage.Reply;
import dev.ironwright.samples.ironkv.KvMessage.SetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Shard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The client logic for a running IronKV cluster. It uses the same reliable delivery as the
/// hosts.
///
/// It accepts [KeyValueRequest]s, and these text requests with numeric keys:
///
/// | request | effect | response |
/// |---|---|---|
/// | `5=7` | sets key 5 to 7; `5=` deletes it | `7`, or `nothing` |
/// | `5` | reads key 5 | the value, or `nothing` |
/// | `move 5 9 host1` | moves keys 5 to 8 to that host | their current owner |
public final class Visitor implements Conversation<Frame> {

    private final HostId self;
    private final List<HostId> hosts;

    /// The host that replied last, which receives the next request.
    private HostId nearest;

    private SingleDelivery sd = SingleDelivery.EMPTY;
    private KvMessage question = new GetRequest(0);
    private boolean waits;
    private Optional<KeyValueRequest> binary = Optional.empty();

    /// The range move in progress.
    private Optional<Shard> shard = Optional.empty();

    /// The range's owner before the move.
    private Optional<HostId> giver = Optional.empty();

    public Visitor(HostId self, List<HostId> hosts) {
        this.self = self;
        this.hosts = List.copyOf(hosts);
        this.nearest = hosts.getFirst();
    }

    @Override
    public List<Packet<Frame>> ask(String request) {
        binary = KeyValueRequest.parse(request);
        if (binary.isPresent()) {
            var it = binary.get();
            shard = Optional.empty();
            return begin(new BytesRequest(it.key(), it.writes(), it.value()));
        }
        var words = request.strip().split(" +");
        shard = words[0].equals("move") ? Optional.of(shard(words)) : Optional.empty();
        giver = Optional.empty();
        return begin(shard.isPresent() ? new GetRequest(number(words[1])) : question(request));
    }

    private List<Packet<Frame>> begin(KvMessage request) {
        question = request;
        waits = true;
        return List.of(send(nearest, question));
    }

    private Shard shard(String[] words) {
        if (words.length != 4) throw new IllegalArgumentException("wanted: move FROM TO HOST");
        var range =
                new KeyRange(new KeyPlus.Key(number(words[1])), new KeyPlus.Key(number(words[2])));
        var recipient = hosts.stream().filter(host -> host.toString().equals(words[3])).findFirst();
        if (range.isEmpty() || recipient.isEmpty()) {
            throw new IllegalArgumentException(
                    "a range goes from a key to a higher one, and to one of %s".formatted(hosts));
        }
        return new Shard(range, recipient.get());
    }

    private static KvMessage question(String request) {
        int equals = request.indexOf('=');
        if (equals < 0) return new GetRequest(number(request));
        int key = number(request.substring(0, equals));
        var value = request.substring(equals + 1);
        if (value.isBlank()) return new SetRequest(key, Optional.empty());
        try {
            return new SetRequest(key, Optional.of(Integer.parseInt(value.strip())));
        } catch (NumberFormatException _) {
            return new BytesRequest(Integer.toString(key), true, Optional.of(value));
        }
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "the key '" + text + "' is not a number; write a request such as 5=7", e);
        }
    }

    private Packet<Frame> send(HostId host, KvMessage message) {
        var sending = sd.send(host, message, Integer.MAX_VALUE).orElseThrow();
        sd = sending.sender();
        return new Packet<>(self, host, sending.message());
    }

    @Override
    public List<Packet<Frame>> askAgain() {
        return sd.unAcked().stream()
                .map(message -> new Packet<Frame>(self, message.dst(), message))
                .toList();
    }

    @Override
    public Optional<Frame> farewell() {
        return Optional.of(new Ack(Ack.END_OF_SESSION));
    }

    @Override
    public Heard<Frame> hear(HostId source, Frame frame) {
        return switch (frame) {
            case Ack ack -> {
                sd = sd.acknowledged(source, ack);
                yield new Heard<>(List.of(), Optional.empty());
            }
            case SingleMessage message -> hear(source, message);
        };
    }

    private Heard<Frame> hear(HostId source, SingleMessage message) {
        var packets = new ArrayList<Packet<Frame>>();
        var answer = Optional.<String>empty();
        boolean isNext = sd.isNext(source, message);
        if (isNext || sd.isDuplicate(source, message)) {
            packets.add(new Packet<>(self, source, new Ack(message.seqno())));
        }
        if (isNext) {
            sd = sd.receiving(source);
            if (waits) {
                answer = answer(source, message.m(), packets);
                waits = answer.isEmpty();
            }
        }
        return new Heard<>(packets, answer);
    }

    /// Returns the final response, if there is one yet. Adds follow-up messages to `packets`.
    private Optional<String> answer(HostId source, KvMessage message, List<Packet<Frame>> packets) {
        if (message instanceof Redirect redirect) {
            packets.add(send(redirect.host(), question));
            return Optional.empty();
        }
        if (!(message instanceof Reply || message instanceof BytesReply)) return Optional.empty();
        nearest = source;
        if (shard.isEmpty()) return Optional.of(text(message));
        var recipient = shard.get().recipient();
        if (source.equals(recipient)) return Optional.of(recipient + " has " + shard.get().range());
        if (giver.equals(Optional.of(source))) {
            return Optional.of(
                    source
                            + " keeps "
                            + shard.get().range()
                            + ": not all of it is there, or it is too large");
        }
        // Messages are processed in order, so the next reply shows whether the range has moved.
        giver = Optional.of(source);
        packets.add(send(source, shard.get()));
        packets.add(send(source, question));
        return Optional.empty();
    }

    private String text(KvMessage message) {
        if (message instanceof Reply reply) {
            return reply.value().map(String::valueOf).orElse("nothing");
        }
        var before = ((BytesReply) message).before();
        if (binary.isPresent()) return binary.get().reply(before);
        return (question instanceof BytesRequest write ? write.value() : before).orElse("nothing");
    }
}
