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
final class UnreceivedMessageCheck {

    private final Model model;
    private final Map<Class<?>, ClassReferences> referencesByClass = new HashMap<>();

    private UnreceivedMessageCheck(ModelClasses classes) {
        this.model = classes.buildModel();
        classes.allClasses().forEach(type -> referencesByClass.put(type, ClassReferences.of(type)));
    }

    static List<Diagnostic> findWarnings(ModelClasses classes, Sources sources) {
        var messageTypes =
                classes.allClasses().stream()
                        .filter(Message.class::isAssignableFrom)
                        .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                        .toList();
        if (messageTypes.isEmpty()) {
            return List.of();
        }
        var checker = new UnreceivedMessageCheck(classes);
        return messageTypes.stream()
                .filter(type -> !checker.isRead(type) && checker.isSent(type))
                .map(type -> sources.about(type, warningText(type)))
                .toList();
    }

    private static String warningText(Class<?> type) {
        return ("the message %1$s is sent but never received by an action or read by a claim. Add"
                    + " an action that `implements Receive<…, %1$s>`, or correct the message type"
                    + " of an existing one")
                .formatted(type.getSimpleName());
    }

    private boolean isRead(Class<?> messageType) {
        return Stream.concat(
                                model.actions().stream()
                                        .map(ActionType::message)
                                        .flatMap(Optional::stream),
                                model.claims().stream()
                                        .flatMap(UnreceivedMessageCheck::quantifiedMessageTypes))
                        .anyMatch(type -> type.isAssignableFrom(messageType))
                || referencesByClass.entrySet().stream()
                        .anyMatch(classEntry ->
                                mayReadMessage(
                                        classEntry.getKey(), classEntry.getValue(), messageType));
    }

    /// Returns the message types that a claim quantifies over.
    private static Stream<Class<?>> quantifiedMessageTypes(ClaimType claim) {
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

    /// Returns true if `type` is not an action and its code may read messages of
    /// `messageType`. Merely constructing such a message does not count as reading it.
    private static boolean mayReadMessage(
            Class<?> type, ClassReferences classReferences, Class<?> messageType) {
        if (type == messageType || Action.class.isAssignableFrom(type)) {
            return false;
        }
        return isSupertypeOrEnclosing(type, messageType)
                ? classReferences.usesMember(
                        messageType, memberName -> !memberName.equals("<init>"))
                : classReferences.mentionsType(messageType);
    }

    /// Returns true if `type` is a supertype or an enclosing class of the message class. Its
    /// class file may then refer to the message class without using it.
    private static boolean isSupertypeOrEnclosing(Class<?> type, Class<?> messageType) {
        return type.isAssignableFrom(messageType)
                || (messageType.getName() + "$").startsWith(type.getName() + "$");
    }

    private boolean isSent(Class<?> messageType) {
        return referencesByClass.entrySet().stream()
                .anyMatch(classEntry ->
                        classEntry.getKey() != messageType
                                && classEntry.getValue().usesMember(messageType, _ -> true));
    }
}
