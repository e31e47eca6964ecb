package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.runtime.internal.session.RequestText;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/// The request and reply records that a model declares for its clients.
public record ClientMessages(Clients declaration) {

    /// Returns true if clients exchange text: each message is only a number and a `String`.
    public boolean isText() {
        return isText(declaration.request()) && isText(declaration.reply());
    }

    private static boolean isText(Class<?> type) {
        if (!type.isRecord()) {
            return false;
        }
        var components = Records.components(type);
        return components.size() == 2
                && components.stream().anyMatch(ClientMessages::isNumber)
                && components.stream().anyMatch(it -> it.getType() == String.class);
    }

    /// Returns the text with which a real client sends one of the model's requests.
    public String requestText(Record request) {
        if (!isText()) {
            return RequestText.of(request);
        }
        return (String) Records.get(ClientCodecText.contentComponent(request.getClass()), request);
    }

    static boolean isNumber(RecordComponent component) {
        return component.getType() == int.class || component.getType() == long.class;
    }

    /// Returns the records of the requests.
    public List<Class<?>> requests() {
        return recordsOf(declaration.request());
    }

    /// Returns the records of the replies.
    List<Class<?>> replies() {
        return recordsOf(declaration.reply());
    }

    /// Checks that every request and reply starts with the request's number. Its name must be the
    /// same everywhere, so that the client never overwrites another component with it.
    void checkNumbers() {
        var records = Stream.concat(requests().stream(), replies().stream());
        var first = requests().getFirst();
        records.forEach(type -> {
            var components = Records.components(type);
            if (components.isEmpty() || !isNumber(components.getFirst())) {
                throw new Ungeneratable(
                        ("the client's message %s has no request number; add a first component"
                                        + " such as `long id`")
                                .formatted(type.getSimpleName()));
            }
            var number = components.getFirst();
            var expected = Records.components(first).getFirst();
            if (!number.getName().equals(expected.getName())) {
                throw new Ungeneratable(
                        ("%s starts with %s, but %s with %s; start each request and reply with the"
                                        + " request number, under one name")
                                .formatted(
                                        first.getSimpleName(),
                                        expected.getName(),
                                        type.getSimpleName(),
                                        number.getName()));
            }
        });
    }

    private static List<Class<?>> recordsOf(Class<?> type) {
        List<Class<?>> types = type.isSealed() ? CodecTypes.concreteSubtypes(type) : List.of(type);
        if (!types.stream().allMatch(it -> it.isRecord() && it.getTypeParameters().length == 0)) {
            throw new Ungeneratable(
                    ("clients cannot exchange %s; make it a record, or a sealed interface of"
                                    + " records, without type parameters")
                            .formatted(type.getSimpleName()));
        }
        return types;
    }
}
