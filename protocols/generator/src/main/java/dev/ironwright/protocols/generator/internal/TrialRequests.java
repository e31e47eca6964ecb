package dev.ironwright.protocols.generator.internal;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.generator.parts.ClientMessages;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.runtime.simulation.TrialRun;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Selects the requests of a trial from those that the model's clients sent during a search.
public final class TrialRequests {

    private static final int MAX_REQUESTS = 8;

    private TrialRequests() {}

    /// Returns one request text for each request number, in order, because a model's client may
    /// send some requests only after others. It prefers new types, and then new texts.
    ///
    /// The texts of a `Conversation` cannot be derived from its messages, so it gets requests only
    /// if it implements the key-value interface.
    public static List<String> of(Instance instance, Iterable<Cell> cells) {
        var service = instance.model().type().getAnnotation(KeyValueService.class);
        return instance.setup()
                .clients()
                .map(clients -> select(clients, cells))
                .orElse(
                        service != null && service.when().isEmpty()
                                ? TrialRun.KEY_VALUE_REQUESTS
                                : List.of());
    }

    /// Returns the names of the request types that occur in none of the steps.
    public static List<String> unsentTypes(Instance instance, Iterable<Cell> cells) {
        var unsent = new LinkedHashSet<Class<?>>();
        instance.setup()
                .clients()
                .ifPresent(it -> unsent.addAll(new ClientMessages(it).requests()));
        for (var steps = cells.iterator(); !unsent.isEmpty() && steps.hasNext(); ) {
            messagesOf(steps.next()).map(Message::getClass).forEach(unsent::remove);
        }
        return unsent.stream().map(Class::getSimpleName).toList();
    }

    private static List<String> select(Clients clients, Iterable<Cell> cells) {
        var messages = new HashSet<Message>();
        for (var cell : cells) {
            messagesOf(cell).filter(clients.request()::isInstance).forEach(messages::add);
        }
        var messagesByNumber = new TreeMap<Long, List<Message>>();
        for (var message : messages) {
            messagesByNumber
                    .computeIfAbsent(numberOf(message), _ -> new ArrayList<>())
                    .add(message);
        }
        var declaration = new ClientMessages(clients);
        Function<Message, String> textOf = it -> declaration.requestText((Record) it);
        var types = new HashSet<Class<?>>();
        var texts = new ArrayList<String>();
        for (var candidates : messagesByNumber.values().stream().limit(MAX_REQUESTS).toList()) {
            var preference =
                    Comparator.<Message, Boolean>comparing(it -> types.contains(it.getClass()))
                            .thenComparing(it -> texts.contains(textOf.apply(it)))
                            .thenComparing(textOf);
            var request = candidates.stream().min(preference).orElseThrow();
            types.add(request.getClass());
            texts.add(textOf.apply(request));
        }
        return List.copyOf(texts);
    }

    /// Includes the received message, because a client may send a request when it starts.
    private static Stream<Message> messagesOf(Cell cell) {
        var received =
                cell.read().orElse(null) instanceof Packet<?> packet
                        ? Stream.<Message>of(packet.message())
                        : Stream.<Message>empty();
        var sends =
                switch (cell.outcome()) {
                    case Outcome.Move<?> move -> move.sent().stream();
                    case Outcome.OneOf<?> choice ->
                            choice.moves().stream().flatMap(move -> move.sent().stream());
                    default -> Stream.<Outcome.Send>empty();
                };
        return Stream.concat(received, sends.map(Outcome.Send::message));
    }

    private static long numberOf(Message request) {
        return Records.components(request.getClass()).stream()
                .map(component -> Records.get(component, request))
                .filter(value -> value instanceof Integer || value instanceof Long)
                .mapToLong(value -> ((Number) value).longValue())
                .findFirst()
                .orElse(0);
    }
}
