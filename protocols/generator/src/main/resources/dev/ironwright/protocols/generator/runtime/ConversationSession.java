import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;

import java.util.List;
import java.util.function.Function;

/// Adapts a protocol's [Conversation] to the runtime's byte-oriented [ClientSession].
public record ConversationSession<M extends Message>(
        Conversation<M> conversation, Function<M, byte[]> encoder, Decoder<M> decoder)
        implements ClientSession {

    /// Decodes a protocol message from bytes.
    @FunctionalInterface
    public interface Decoder<M> {
        M decode(byte[] message) throws MalformedMessageException;
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        return sent(conversation.ask(Parameters.text(request)));
    }

    @Override
    public List<Host.Sent> askAgain() {
        return sent(conversation.askAgain());
    }

    @Override
    public void suspect(HostName server) {
        conversation.suspect(new HostId(server.role(), server.index()));
    }

    @Override
    public Heard hear(HostName source, byte[] message) {
        try {
            var from = new HostId(source.role(), source.index());
            var heard = conversation.hear(from, decoder.decode(message));
            return new Heard(heard.answer().map(Parameters::utf8), sent(heard.packets()));
        } catch (MalformedMessageException _) {
            return new Heard(java.util.Optional.empty(), List.of());
        }
    }

    @Override
    public java.util.Optional<byte[]> farewell() {
        return conversation.farewell().map(encoder);
    }

    private List<Host.Sent> sent(List<Packet<M>> packets) {
        return packets.stream()
                .map(packet -> {
                    var to = packet.destination();
                    var name = new HostName(to.role(), to.index());
                    return new Host.Sent(name, encoder.apply(packet.message()));
                })
                .toList();
    }
}
