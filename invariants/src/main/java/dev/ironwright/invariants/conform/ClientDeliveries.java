package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Records;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Checks that client requests reach one server as the model's network permits.
///
/// Clients write no log, but they number their requests, so the server's log reveals both
/// duplication and reordering.
final class ClientDeliveries {

    private record Request(HostId client, long number) {}

    private final Setup setup;
    private final int capacity;

    /// For each request, the number of the server's steps that had sent packets before it.
    private final LinkedHashMap<Request, Long> sendCountAtDelivery = new LinkedHashMap<>();

    private final Map<HostId, Long> highestNumbers = new HashMap<>();
    private long sendCount;

    /// @param capacity the maximum number of requests to retain
    ClientDeliveries(Setup setup, int capacity) {
        this.setup = setup;
        this.capacity = capacity;
    }

    /// @param deliveryNumber the number that the client's runtime gave to the packet, or 0
    void receive(Packet<?> packet, long deliveryNumber) throws DifferenceException {
        boolean hasSequenceNumber =
                setup.clients().filter(it -> it.request().isInstance(packet.message())).isPresent();
        if (setup.toleratesDuplicates() || (!hasSequenceNumber && deliveryNumber == 0)) {
            return;
        }
        var request =
                new Request(
                        packet.source(),
                        hasSequenceNumber
                                ? sequenceNumber((Record) packet.message())
                                : deliveryNumber);
        if (sendCountAtDelivery.put(request, sendCount) != null) {
            throw deliveryMismatch(
                    request, "twice, but the model's network never duplicates packets");
        }
        long highestNumber = highestNumbers.merge(request.client, request.number, Math::max);
        if (setup.network().ordered() && highestNumber > request.number) {
            throw deliveryMismatch(
                    request,
                    "after request " + highestNumber + ", but the model's network is ordered");
        }
        if (sendCountAtDelivery.size() > capacity) {
            var oldest = sendCountAtDelivery.sequencedKeySet().removeFirst();
            highestNumbers.remove(oldest.client, oldest.number);
        }
    }

    /// Records that the server sent a packet, so all of its steps so far are durable.
    void sent() {
        sendCount++;
    }

    /// Discards the deliveries that a crash may have undone.
    void restart() {
        sendCountAtDelivery.values().removeIf(sendsBefore -> sendsBefore == sendCount);
        highestNumbers.clear();
        sendCountAtDelivery
                .keySet()
                .forEach(it -> highestNumbers.merge(it.client, it.number, Math::max));
    }

    private static long sequenceNumber(Record request) {
        for (var component : Records.components(request.getClass())) {
            if (Records.get(component, request) instanceof Number number) {
                return number.longValue();
            }
        }
        throw new IllegalArgumentException(
                "a client request has no numeric component to use as its sequence number");
    }

    private static DifferenceException deliveryMismatch(Request request, String problem) {
        return new DifferenceException(
                "request %d of %s was received %s"
                        .formatted(request.number, request.client, problem),
                Optional.empty());
    }
}
