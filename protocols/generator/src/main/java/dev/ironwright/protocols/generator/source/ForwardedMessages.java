package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.DataKey;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The received values that clients may send on. For internal use; this type is not public API.
///
/// @param byConversation the values that real clients forward
/// @param byModel the values that the actions of the model's clients forward
public record ForwardedMessages(
        Types byConversation, Types byModel, List<ActionType> clientActions) {

    static final DataKey<ForwardedMessages> OF_PROTOCOL = new DataKey<>() {};

    /// The declared types of forwarded values, by their canonical names.
    ///
    /// @param messages the values that are sent as they are
    /// @param byField the values that are stored in each field, such as a new message's component
    public record Types(Set<String> messages, SetMultimap<String, String> byField) {

        private static Types of(
                ResolvedSources javac, Stream<Class<?>> classes, String receiverName) {
            var elements =
                    classes.flatMap(type -> Stream.ofNullable(type.getCanonicalName()))
                            .flatMap(name ->
                                    Stream.ofNullable(
                                            javac.task().getElements().getTypeElement(name)));
            var flow = new ReceivedValueFlow(javac, elements.toList(), receiverName);
            var byField = HashMultimap.<String, String>create();
            flow.typesByHolder()
                    .forEach((holder, type) -> {
                        if (holder.getKind().isField()) {
                            byField.put(
                                    holder.getEnclosingElement() + "." + holder, type.toString());
                        }
                    });
            return new Types(
                    flow.sentTypes().stream().map(Object::toString).collect(Collectors.toSet()),
                    byField);
        }

        private Set<String> in(RecordComponent component) {
            var message = component.getDeclaringRecord();
            return includes(messages, message)
                    ? Set.of(component.getType().getCanonicalName())
                    : byField.get(message.getCanonicalName() + "." + component.getName());
        }
    }

    static ForwardedMessages find(ResolvedSources javac, Model model, Programs programs) {
        var actions =
                model.actions().stream()
                        .filter(it ->
                                programs.roles().contains(it.state()) && !model.isOfSearch(it))
                        .toList();
        return new ForwardedMessages(
                Types.of(javac, Stream.of(programs.conversation()), "hear"),
                Types.of(javac, actions.stream().map(ActionType::record), "step"),
                actions);
    }

    /// Returns the result for a model that declares a conversation.
    public static ForwardedMessages of(ModelSource source) {
        return source.protocol().node().getData(OF_PROTOCOL);
    }

    /// Returns whether real clients may forward this message.
    ///
    /// @param isCreatedInModel whether the model's clients create it
    public boolean allows(Class<?> message, boolean isCreatedInModel) {
        return allows(byConversation.messages, byModel.messages, message, isCreatedInModel);
    }

    /// Returns whether real clients may forward this case in a message's sealed component.
    public boolean allowsIn(RecordComponent component, Class<?> type, boolean isCreatedInModel) {
        return allows(byConversation.in(component), byModel.in(component), type, isCreatedInModel);
    }

    /// A conversation receives all messages under one type, which includes those between
    /// servers. Unless it names the class that it forwards, the model's clients must send it too.
    private static boolean allows(
            Set<String> real, Set<String> modelled, Class<?> type, boolean isCreatedInModel) {
        return real.contains(type.getCanonicalName())
                || (includes(real, type) && (isCreatedInModel || includes(modelled, type)));
    }

    private static boolean includes(Set<String> typeNames, Class<?> type) {
        return TypeToken.of(type).getTypes().rawTypes().stream()
                .anyMatch(it -> typeNames.contains(it.getCanonicalName()));
    }
}
