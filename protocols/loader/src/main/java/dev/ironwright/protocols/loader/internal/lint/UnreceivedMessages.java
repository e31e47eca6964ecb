package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds message types that are sent, but that no action receives and no claim, ghost variable,
/// state or other message refers to.
final class UnreceivedMessages {

    private final Model model;
    private final Map<Class<?>, ClassReferences> references = new HashMap<>();

    private UnreceivedMessages(ModelClasses classes) {
        this.model = classes.model();
        classes.all().forEach(type -> references.put(type, ClassReferences.of(type)));
    }

    static List<Diagnostic> warnings(ModelClasses classes, Sources sources) {
        var messages =
                classes.all().stream()
                        .filter(Message.class::isAssignableFrom)
                        .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                        .toList();
        if (messages.isEmpty()) {
            return List.of();
        }
        var finder = new UnreceivedMessages(classes);
        return messages.stream()
                .filter(type -> !finder.isRead(type) && finder.isSent(type))
                .map(type -> sources.about(type, warningText(type)))
                .toList();
    }

    private static String warningText(Class<?> type) {
        return ("the message %1$s is sent but never received by an action or read by a claim. Add"
                    + " an action that `implements Receive<…, %1$s>`, or correct the message type"
                    + " of an existing one")
                .formatted(type.getSimpleName());
    }

    private boolean isRead(Class<?> message) {
        return Stream.concat(
                                model.actions().stream()
                                        .map(ActionType::message)
                                        .flatMap(Optional::stream),
                                model.claims().stream()
                                        .flatMap(UnreceivedMessages::quantifiedMessages))
                        .anyMatch(type -> type.isAssignableFrom(message))
                || references.entrySet().stream()
                        .anyMatch(each -> mayRead(each.getKey(), each.getValue(), message));
    }

    /// Returns the message types that a claim quantifies over.
    private static Stream<Class<?>> quantifiedMessages(ClaimType claim) {
        return Stream.concat(claim.components().stream(), claim.witness().stream())
                .flatMap(component ->
                        switch (component) {
                            case Component.Packets(var type) -> Stream.of(type);
                            case Component.AllPackets(var type) -> Stream.of(type);
                            case Component.AllCopies(var type) -> Stream.of(type);
                            case Component.Inboxes(var type) -> Stream.of(type);
                            default -> Stream.empty();
                        });
    }

    /// Returns true if a class that is not an action may read messages of the given type.
    /// Merely constructing such a message does not count as reading it.
    private static boolean mayRead(Class<?> type, ClassReferences code, Class<?> message) {
        if (type == message || Action.class.isAssignableFrom(type)) {
            return false;
        }
        return isSupertypeOrEnclosing(type, message)
                ? code.usesMember(message, name -> !name.equals("<init>"))
                : code.names(message);
    }

    /// Returns true if `type` is a supertype or an enclosing class of the message class. Its
    /// class file may then refer to the message class without using it.
    private static boolean isSupertypeOrEnclosing(Class<?> type, Class<?> message) {
        return type.isAssignableFrom(message)
                || (message.getName() + "$").startsWith(type.getName() + "$");
    }

    private boolean isSent(Class<?> message) {
        return references.entrySet().stream()
                .anyMatch(each ->
                        each.getKey() != message && each.getValue().usesMember(message, _ -> true));
    }
}
