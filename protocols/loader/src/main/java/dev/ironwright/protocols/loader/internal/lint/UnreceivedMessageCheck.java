package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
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
                .filter(type -> !checker.isReplyToClients(type))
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
                            case Component.QueuedPackets(var type) -> Stream.of(type);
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

    /// Returns true if the class literal of the type, or of a supertype, is the last argument of a
    /// call of `Setup.clients`. External clients receive such a message.
    private boolean isReplyToClients(Class<?> messageType) {
        var supertypes = TypeToken.of(messageType).getTypes().rawTypes();
        var names = supertypes.stream().map(it -> ClassDesc.of(it.getName())).toList();
        return referencesByClass.keySet().stream()
                .flatMap(type -> ClassFiles.parse(type).stream())
                .flatMap(type -> type.methods().stream())
                .flatMap(method -> method.code().stream())
                .flatMap(code ->
                        OperandStack.uses(code, UnreceivedMessageCheck::isClientsCall).stream())
                .flatMap(use -> use.operands().getLast().source().stream())
                .anyMatch(source ->
                        source instanceof ConstantInstruction constant
                                && constant.constantValue() instanceof ClassDesc type
                                && names.contains(type));
    }

    private static boolean isClientsCall(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && call.owner().asInternalName().equals(ClassFiles.internalName(Setup.class))
                && call.name().equalsString("clients");
    }

    private boolean isSent(Class<?> messageType) {
        return referencesByClass.entrySet().stream()
                .anyMatch(classEntry ->
                        classEntry.getKey() != messageType
                                && classEntry.getValue().usesMember(messageType, _ -> true));
    }
}
