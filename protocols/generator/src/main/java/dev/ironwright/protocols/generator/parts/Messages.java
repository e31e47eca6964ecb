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
/// @param root the simple name of the interface
/// @param declaredRoot the model's declaration of the interface, or empty if it must be generated
/// @param directSubtypes the direct subtypes of `Message`
/// @param records all concrete message types, in source order
record Messages(
        String root,
        Optional<Declared> declaredRoot,
        List<Declared> directSubtypes,
        List<Class<?>> records) {

    static Messages of(ModelSource model) {
        var records = new ArrayList<Class<?>>();
        model.types().forEach(type -> collect(type.type(), records));
        var directSubtypes =
                model.types().stream()
                        .filter(type -> Message.class.isAssignableFrom(type.type()))
                        .filter(type ->
                                List.of(type.type().getInterfaces()).contains(Message.class))
                        .toList();
        var hasSealedRoot =
                directSubtypes.size() == 1 && directSubtypes.getFirst().type().isSealed();
        return hasSealedRoot
                ? new Messages(
                        directSubtypes.getFirst().name(),
                        Optional.of(directSubtypes.getFirst()),
                        directSubtypes,
                        records)
                : new Messages(unusedRootName(model), Optional.empty(), directSubtypes, records);
    }

    private static String unusedRootName(ModelSource model) {
        var name = model.protocol().name();
        return Stream.of(name + "Message", name + "Packet", name + "AnyMessage")
                .filter(each -> model.type(each).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static void collect(Class<?> type, List<Class<?>> messageRecords) {
        if (Message.class.isAssignableFrom(type)
                && !type.isInterface()
                && !Modifier.isAbstract(type.getModifiers())) {
            messageRecords.add(type);
        }
        Arrays.stream(type.getDeclaredClasses()).forEach(each -> collect(each, messageRecords));
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    /// Returns whether the type is a direct subtype of a message interface that must be
    /// generated.
    boolean extendsGeneratedRoot(Declared type) {
        return declaredRoot.isEmpty() && directSubtypes.contains(type);
    }
}
