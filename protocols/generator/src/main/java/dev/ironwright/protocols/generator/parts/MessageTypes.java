package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A model's message types and their common sealed interface.
///
/// @param rootInterfaceName the simple name of the interface
/// @param declaredRootInterface the model's declaration of the interface, or empty if it must be
///     generated
/// @param directSubtypes the direct subtypes of `Message`
/// @param concreteTypes all concrete message types, in source order
record MessageTypes(
        String rootInterfaceName,
        Optional<Declared> declaredRootInterface,
        List<Declared> directSubtypes,
        List<Class<?>> concreteTypes) {

    static MessageTypes of(ModelSource modelSource) {
        var concreteTypes = new ArrayList<Class<?>>();
        modelSource.types().forEach(type -> collectMessageTypes(type.type(), concreteTypes));
        var directSubtypes =
                modelSource.types().stream()
                        .filter(type -> Message.class.isAssignableFrom(type.type()))
                        .filter(type ->
                                List.of(type.type().getInterfaces()).contains(Message.class))
                        .toList();
        var hasSealedRoot =
                directSubtypes.size() == 1 && directSubtypes.getFirst().type().isSealed();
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

    private static void collectMessageTypes(Class<?> type, List<Class<?>> concreteTypes) {
        if (Message.class.isAssignableFrom(type)
                && !type.isInterface()
                && !Modifier.isAbstract(type.getModifiers())) {
            concreteTypes.add(type);
        }
        Arrays.stream(type.getDeclaredClasses())
                .forEach(nestedClass -> collectMessageTypes(nestedClass, concreteTypes));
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
