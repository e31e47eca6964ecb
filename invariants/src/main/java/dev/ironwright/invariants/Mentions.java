package dev.ironwright.invariants;

import dev.ironwright.invariants.estimate.PartNames;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.MemberName;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the fields, message types and bounds that a model's claims reference, by scanning
/// their record components and bytecode.
///
/// Calls into other classes of the model are followed. An unreferenced field may still affect a
/// claim: comparing two records reads all of their fields.
public final class Mentions {

    private final ModelClassIndex classIndex;
    private final Set<MemberName> referencedMembers;

    private Mentions(Instance instance, Stream<Class<?>> scannedClasses) {
        classIndex = new ModelClassIndex(instance.model().type());
        referencedMembers =
                classIndex.reachableMembers(
                        scannedClasses.flatMap(this::methodsOf),
                        it -> classIndex.codeOf(it).flatMap(Mentions::referencesOf));
    }

    /// Collects the references of a class and of all model code that it calls.
    public static Mentions by(Class<?> type, Instance instance) {
        return new Mentions(instance, Stream.of(type));
    }

    /// Returns true if the scanned code calls a constructor of this type.
    public boolean make(Class<?> type) {
        return references(type, "<init>");
    }

    /// Returns true if the scanned code references a method or record component of this type.
    public boolean read(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .anyMatch(it -> references(type, it.getName()));
    }

    /// Returns true if the scanned code references this record component.
    public boolean readsComponent(RecordComponent component) {
        return references(component.getDeclaringRecord(), component.getName());
    }

    private boolean references(Class<?> owner, String name) {
        return referencedMembers.contains(MemberName.of(owner, name));
    }

    /// Returns the names that no claim references, as `Host.field`, `Message packets` or
    /// `Bounds.name`; empty if the bytecode is unavailable.
    public static Optional<List<String>> unmentioned(Instance instance) {
        var mentions =
                new Mentions(instance, instance.model().claims().stream().map(it -> it.record()));
        return mentions.classIndex.hasMissingClassFiles()
                ? Optional.empty()
                : Optional.of(mentions.unmentionedNames(instance));
    }

    private List<String> unmentionedNames(Instance instance) {
        var unmentionedNames = new LinkedHashSet<String>();
        for (int hostIndex = 0; hostIndex < instance.hosts().size(); hostIndex++) {
            addUnmentionedFields(instance.role(hostIndex).state(), unmentionedNames);
        }
        instance.setup()
                .shared()
                .forEach(value -> addUnmentionedFields(value.getClass(), unmentionedNames));
        instance.setup()
                .ghosts()
                .forEach(value -> addUnmentionedFields(value.getClass(), unmentionedNames));
        addUnmentionedMessages(instance, unmentionedNames);
        addUnmentionedFields(instance.bounds().getClass(), "Bounds", unmentionedNames);
        return List.copyOf(unmentionedNames);
    }

    private void addUnmentionedFields(Class<?> type, Set<String> unmentionedNames) {
        addUnmentionedFields(type, type.getSimpleName(), unmentionedNames);
    }

    private void addUnmentionedFields(
            Class<?> type, String ownerLabel, Set<String> unmentionedNames) {
        var components = type.getRecordComponents();
        for (int i = 0; components != null && i < components.length; i++) {
            if (ownerLabel.equals("Bounds") && components[i].getType().isRecord()) {
                addUnmentionedFields(components[i].getType(), ownerLabel, unmentionedNames);
            } else if (!readsComponent(components[i])) {
                unmentionedNames.add(ownerLabel + "." + components[i].getName());
            }
        }
    }

    /// Adds to the set the name of each message type that no claim quantifies over.
    private static void addUnmentionedMessages(Instance instance, Set<String> unmentionedNames) {
        var quantifiedMessageTypes =
                instance.model().claims().stream()
                        .flatMap(claim ->
                                Stream.concat(
                                        claim.components().stream(), claim.witness().stream()))
                        .flatMap(component -> messageType(component).stream())
                        .toList();
        instance.model().actions().stream()
                .flatMap(action -> action.message().stream())
                .flatMap(Mentions::concreteTypes)
                .filter(messageType ->
                        quantifiedMessageTypes.stream()
                                .noneMatch(it -> it.isAssignableFrom(messageType)))
                .forEach(messageType -> unmentionedNames.add(PartNames.ofPackets(messageType)));
    }

    private static Stream<Class<?>> concreteTypes(Class<?> messageType) {
        return messageType.isSealed()
                ? Arrays.stream(messageType.getPermittedSubclasses())
                        .flatMap(Mentions::concreteTypes)
                : Stream.of(messageType);
    }

    /// Returns the type of the messages that a component reads, if any.
    public static Optional<Class<?>> messageType(Component component) {
        return switch (component) {
            case Component.Packets(var messageType) -> Optional.of(messageType);
            case Component.AllPackets(var messageType) -> Optional.of(messageType);
            case Component.AllCopies(var messageType) -> Optional.of(messageType);
            case Component.QueuedPackets(var messageType) -> Optional.of(messageType);
            case Component.Inboxes(var messageType) -> Optional.of(messageType);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> Optional.empty();
        };
    }

    private Stream<MemberName> methodsOf(Class<?> type) {
        return classIndex.classFile(ClassFiles.internalName(type)).stream()
                .flatMap(file -> file.methods().stream())
                .map(method -> MemberName.of(type, method.methodName().stringValue()));
    }

    private static Stream<MemberName> referencesOf(CodeElement element) {
        return element instanceof FieldInstruction field
                ? Stream.of(MemberName.of(field.field()))
                : MemberName.calledBy(element);
    }
}
