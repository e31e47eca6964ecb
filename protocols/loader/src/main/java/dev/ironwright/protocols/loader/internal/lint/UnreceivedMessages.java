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
    private final Map<Class<?>, ClassReferences> mentioned = new HashMap<>();

    private UnreceivedMessages(ModelClasses classes) {
        this.model = classes.model();
        classes.all().forEach(type -> mentioned.put(type, ClassReferences.by(type)));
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
                .filter(type -> !finder.isTaken(type) && finder.isSent(type))
                .map(type -> sources.about(type, words(type)))
                .toList();
    }

    private static String words(Class<?> type) {
        return ("the message %1$s is sent but never received by an action or read by a claim. Add"
                    + " an action that `implements Receive<…, %1$s>`, or correct the message type"
                    + " of an existing one")
                .formatted(type.getSimpleName());
    }

    private boolean isTaken(Class<?> message) {
        return Stream.concat(
                                model.actions().stream()
                                        .map(ActionType::message)
                                        .flatMap(Optional::stream),
                                model.claims().stream().flatMap(UnreceivedMessages::read))
                        .anyMatch(type -> type.isAssignableFrom(message))
                || mentioned.entrySet().stream()
                        .anyMatch(each -> speaksOf(each.getKey(), each.getValue(), message));
    }

    /// The types of packets that a claim ranges over.
    private static Stream<Class<?>> read(ClaimType claim) {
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

    /// True when a class does more with a message than to make one, as actions and the setup do.
    private static boolean speaksOf(Class<?> type, ClassReferences code, Class<?> message) {
        if (type == message || Action.class.isAssignableFrom(type)) {
            return false;
        }
        return isAround(type, message)
                ? code.usesMember(message, name -> !name.equals("<init>"))
                : code.names(message);
    }

    /// True when the class names the message as a part, or as one of its kinds, whoever uses it.
    private static boolean isAround(Class<?> type, Class<?> message) {
        return type.isAssignableFrom(message)
                || (message.getName() + "$").startsWith(type.getName() + "$");
    }

    private boolean isSent(Class<?> message) {
        return mentioned.entrySet().stream()
                .anyMatch(each ->
                        each.getKey() != message && each.getValue().usesMember(message, _ -> true));
    }
}
