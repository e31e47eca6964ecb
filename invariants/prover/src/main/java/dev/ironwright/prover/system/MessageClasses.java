package dev.ironwright.prover.system;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Message;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The classes of the messages that a protocol can send. Its network holds no others.
final class MessageClasses {
    private final SourceIndex sources;
    private final Set<Class<?>> classes = new TreeSet<>(Comparator.comparing(Class::getName));
    private boolean isComplete;

    MessageClasses(SourceIndex sources) {
        this.sources = sources;
    }

    List<Class<?>> list() {
        return List.copyOf(classes);
    }

    /// Repeats the translation of all steps until it registers no new class.
    void findAll(Runnable stepTranslation) {
        int knownCount;
        do {
            knownCount = classes.size();
            stepTranslation.run();
        } while (classes.size() > knownCount);
        isComplete = true;
    }

    void register(SymbolicCollection sentPackets) {
        SymbolicNetwork.splitByMessageClass(sentPackets)
                .forEachSymbolicElement(packet -> add(SymbolicNetwork.messageClassOf(packet)));
    }

    /// Adds the class of the packets that report a reset.
    void registerMarkers() {
        classes.add(ConnectionReset.class);
    }

    private void add(Class<?> messageClass) {
        if (messageClass == ConnectionReset.class) {
            throw new UnsupportedConstructException(
                    "a step that may send a ConnectionReset", "Send a message of your own.");
        }
        if (!classes.add(messageClass)) {
            return;
        }
        if (isComplete) {
            throw new IllegalStateException(
                    "the message class " + messageClass.getName() + " was found too late");
        }
        sources.locatedAt(
                messageClass,
                () -> {
                    requirePlainMessage(messageClass);
                    return new UnknownValues("", Map.of(), sources::requirePlainRecord)
                            .packets(messageClass, false)
                            .evaluated();
                });
    }

    /// Rejects the API's subtypes of [Message], which change how packets behave.
    private static void requirePlainMessage(Class<?> type) {
        for (var supertype : type.getInterfaces()) {
            if (supertype != Message.class
                    && Message.class.isAssignableFrom(supertype)
                    && supertype.getPackageName().equals(Message.class.getPackageName())) {
                throw new UnsupportedConstructException(
                        "a message that implements " + supertype.getSimpleName(),
                        "Implement only Message, or leave this model to a check.");
            }
            requirePlainMessage(supertype);
        }
    }
}
