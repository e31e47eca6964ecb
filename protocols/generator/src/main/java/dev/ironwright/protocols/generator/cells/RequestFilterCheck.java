package dev.ironwright.protocols.generator.cells;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.Host;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// Tests that servers accept the packets that they received from the model's clients in a search.
/// For internal use; this type is not public API.
public final class RequestFilterCheck {

    private RequestFilterCheck() {}

    /// Returns a warning for each type of message that a server rejects.
    ///
    /// @param serversByRole a generated server of each role
    public static List<String> warnings(
            Target target,
            Map<String, Host> serversByRole,
            Instance instance,
            Iterable<Cell> cells) {
        var packets = new HashSet<Packet<?>>();
        for (var cell : cells) {
            switch (cell.read().orElse(null)) {
                case Packet<?> packet -> packets.add(packet);
                case Inbox<?> inbox -> packets.addAll(inbox.packets());
                case null, default -> {}
            }
        }
        var examplesByType = new TreeMap<String, String>();
        for (var packet : packets) {
            var server = serversByRole.get(packet.destination().role());
            var message = packet.message();
            if (server != null
                    && isClient(packet.source(), instance)
                    && !accepts(target, server, message)) {
                examplesByType.merge(
                        message.getClass().getName(),
                        message.toString(),
                        BinaryOperator.minBy(String::compareTo));
            }
        }
        var remedy =
                instance.setup().clients().isPresent()
                        ? "make it a case of the request type in .clients(…)"
                        : "let the Conversation create it";
        return examplesByType.values().stream()
                .map(example ->
                        ("the model's clients send %s, which servers reject. If real clients need"
                                        + " it, %s, and update any edited isRequest method.")
                                .formatted(example, remedy))
                .toList();
    }

    private static boolean isClient(HostId host, Instance instance) {
        int index = instance.hosts().indexOf(host);
        return index >= 0 && instance.setup().isOutside(instance.role(index).state());
    }

    private static boolean accepts(Target target, Host server, Message message) {
        var adapterClass = target.requireSupportClass("AbstractHost");
        try {
            var filter =
                    adapterClass.getDeclaredMethod(
                            "isRequest", target.requireSupportClass("Message"));
            filter.setAccessible(true);
            // An edited project may wrap or replace the generated adapter.
            return !adapterClass.isInstance(server)
                    || (boolean)
                            filter.invoke(
                                    server, new ValueTranslator(target).translateNonNull(message));
        } catch (NoSuchMethodException _) {
            return true; // An edited class of an earlier release has no filter.
        } catch (ReflectiveOperationException _) {
            return false; // An edited filter threw.
        }
    }
}
