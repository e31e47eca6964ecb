package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A model's message types and their common sealed interface.
///
/// @param rootInterfaceName the simple name of the interface
/// @param declaredRootInterface the model's declaration of the interface, or empty if it must be
///     generated
/// @param directSubtypes the outermost message types whose subtypes are all known
/// @param concreteTypes all concrete message types, in source order
record MessageTypes(
        String rootInterfaceName,
        Optional<Declared> declaredRootInterface,
        List<Declared> directSubtypes,
        List<Class<?>> concreteTypes) {

    static MessageTypes of(ModelSource modelSource) {
        var messageClasses =
                modelSource.types().stream()
                        .flatMap(type -> withNestedClasses(type.type()))
                        .filter(Message.class::isAssignableFrom)
                        .distinct()
                        .toList();
        boolean hasReset = receivesResets(modelSource.model());
        var concreteTypes =
                Stream.<Class<?>>concat(
                                messageClasses.stream()
                                        .filter(type ->
                                                type.isEnum()
                                                        || !Modifier.isAbstract(
                                                                type.getModifiers())),
                                hasReset ? Stream.of(ConnectionReset.class) : Stream.empty())
                        .toList();
        var directSubtypes =
                messageClasses.stream()
                        .filter(MessageTypes::isOutermostClosedType)
                        .flatMap(type -> modelSource.find(type).stream())
                        .toList();
        // The model's own interface cannot permit the library's message.
        var hasSealedRoot =
                !hasReset
                        && directSubtypes.size() == 1
                        && directSubtypes.getFirst().type().isSealed()
                        && !directSubtypes.getFirst().type().isEnum()
                        && modelSource.types().contains(directSubtypes.getFirst());
        return hasSealedRoot
                ? new MessageTypes(
                        directSubtypes.getFirst().name(),
                        Optional.of(directSubtypes.getFirst()),
                        directSubtypes,
                        concreteTypes)
                : new MessageTypes(
                        unusedRootName(modelSource),
                        Optional.empty(),
                        directSubtypes,
                        concreteTypes);
    }

    private static boolean receivesResets(Model model) {
        var types = model.actions().stream().flatMap(it -> it.message().stream()).toList();
        return types.contains(ConnectionReset.class)
                || types.contains(Message.class)
                        && model.within(Map.of(), Optional.empty()).setup().network()
                                == Network.CONNECTIONS;
    }

    /// Returns whether the export has a copy of [ConnectionReset], as one of its messages.
    boolean hasReset() {
        return concreteTypes.contains(ConnectionReset.class);
    }

    private static String unusedRootName(ModelSource modelSource) {
        var protocolName = modelSource.protocol().name();
        return Stream.of(
                        protocolName + "Message",
                        protocolName + "Packet",
                        protocolName + "AnyMessage")
                .filter(candidateName -> modelSource.type(candidateName).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Class<?>> withNestedClasses(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Arrays.stream(type.getDeclaredClasses()).flatMap(MessageTypes::withNestedClasses));
    }

    /// Returns whether the type is sealed or final, and does not directly extend or implement
    /// a sealed message type. Such a type can directly implement the sealed interface that is
    /// generated for all messages.
    private static boolean isOutermostClosedType(Class<?> type) {
        return (type.isSealed() || Modifier.isFinal(type.getModifiers()))
                && Stream.concat(
                                Arrays.stream(type.getInterfaces()),
                                Stream.ofNullable(type.getSuperclass()))
                        .noneMatch(parent ->
                                parent.isSealed() && Message.class.isAssignableFrom(parent));
    }

    /// Returns the name of the generated root interface, by each of its direct subtypes.
    Map<Symbol, String> addedSupertypes() {
        return directSubtypes.stream()
                .filter(this::extendsGeneratedRoot)
                .collect(Collectors.toMap(Declared::symbol, _ -> rootInterfaceName));
    }

    /// Returns the concrete types. The index of each is its tag.
    List<TypeToken<?>> inTagOrder() {
        return declaredRootInterface
                .map(root -> CodecTypes.concreteSubtypes(root.type()))
                .orElse(concreteTypes)
                .stream()
                .<TypeToken<?>>map(TypeToken::of)
                .toList();
    }

    boolean isEmpty() {
        return concreteTypes.isEmpty();
    }

    /// Returns whether the type is a direct subtype of a message interface that must be
    /// generated.
    boolean extendsGeneratedRoot(Declared type) {
        return declaredRootInterface.isEmpty() && directSubtypes.contains(type);
    }
}
