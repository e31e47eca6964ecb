package dev.ironwright.invariants;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.lang.classfile.ClassModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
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

    private final Set<String> referencedMembers = new HashSet<>();
    private final ArrayDeque<Member> membersToScan = new ArrayDeque<>();
    private final ClassIndex classIndex;

    private Mentions(Class<?> protocol) {
        classIndex = new ClassIndex(protocol);
    }

    private record Member(String owner, String name) {}

    /// Collects the references of a class and of all model code that it calls.
    public static Mentions by(Class<?> type, Instance instance) {
        var mentions = new Mentions(instance.model().type());
        mentions.addAllMethods(ClassFiles.internalName(type));
        mentions.scanPending();
        return mentions;
    }

    /// Returns true if the scanned code calls a constructor of this type.
    public boolean make(Class<?> type) {
        return referencedMembers.contains(ClassFiles.internalName(type) + ".<init>");
    }

    /// Returns true if the scanned code references a method or record component of this type.
    public boolean read(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .anyMatch(it ->
                        referencedMembers.contains(
                                ClassFiles.internalName(type) + "." + it.getName()));
    }

    /// Returns the names that no claim references, as `Host.field`, `Message packets` or
    /// `Bounds.name`; empty if the bytecode is unavailable.
    public static Optional<List<String>> unmentioned(Instance instance) {
        var mentions = new Mentions(instance.model().type());
        for (var claim : instance.model().claims()) {
            mentions.addAllMethods(ClassFiles.internalName(claim.record()));
        }
        mentions.scanPending();
        return mentions.classIndex.hasMissingClassFiles()
                ? Optional.empty()
                : Optional.of(mentions.unmentionedNames(instance));
    }

    private List<String> unmentionedNames(Instance instance) {
        var unmentionedNames = new LinkedHashSet<String>();
        for (int host = 0; host < instance.hosts().size(); host++) {
            addUnmentionedFields(instance.role(host).state(), unmentionedNames);
        }
        instance.setup()
                .shared()
                .forEach(value -> addUnmentionedFields(value.getClass(), unmentionedNames));
        instance.setup()
                .ghost()
                .ifPresent(value -> addUnmentionedFields(value.getClass(), unmentionedNames));
        addUnmentionedMessages(instance, unmentionedNames);
        addUnmentionedFields(instance.bounds().getClass(), "Bounds", unmentionedNames);
        return List.copyOf(unmentionedNames);
    }

    private void addUnmentionedFields(Class<?> type, Set<String> unmentionedNames) {
        addUnmentionedFields(type, type.getSimpleName(), unmentionedNames);
    }

    private void addUnmentionedFields(Class<?> type, String name, Set<String> unmentionedNames) {
        var owner = ClassFiles.internalName(type);
        var components = type.getRecordComponents();
        for (int i = 0; components != null && i < components.length; i++) {
            if (name.equals("Bounds") && components[i].getType().isRecord()) {
                addUnmentionedFields(components[i].getType(), name, unmentionedNames);
            } else if (!referencedMembers.contains(owner + "." + components[i].getName())) {
                unmentionedNames.add(name + "." + components[i].getName());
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
                .filter(message ->
                        quantifiedMessageTypes.stream()
                                .noneMatch(it -> it.isAssignableFrom(message)))
                .forEach(message -> unmentionedNames.add(message.getSimpleName() + " packets"));
    }

    private static Stream<Class<?>> concreteTypes(Class<?> message) {
        return message.isSealed()
                ? Arrays.stream(message.getPermittedSubclasses()).flatMap(Mentions::concreteTypes)
                : Stream.of(message);
    }

    private static Optional<Class<?>> messageType(Component component) {
        return switch (component) {
            case Component.Packets(var message) -> Optional.of(message);
            case Component.AllPackets(var message) -> Optional.of(message);
            case Component.AllCopies(var message) -> Optional.of(message);
            case Component.Inboxes(var message) -> Optional.of(message);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> Optional.empty();
        };
    }

    private void addAllMethods(String owner) {
        classIndex
                .classFile(owner)
                .ifPresent(model ->
                        model.methods()
                                .forEach(m -> addMember(owner, m.methodName().stringValue())));
    }

    private void addMember(String owner, String name) {
        if (classIndex.isModelClass(owner) && referencedMembers.add(owner + "." + name)) {
            membersToScan.add(new Member(owner, name));
        }
    }

    private void scanPending() {
        while (!membersToScan.isEmpty()) {
            var next = membersToScan.removeFirst();
            classIndex.classFile(next.owner).ifPresent(model -> scanMethods(model, next));
        }
    }

    /// Scans the bytecode of a method, and queues each method and field that it references.
    /// All overloads of the method are scanned.
    private void scanMethods(ClassModel model, Member member) {
        for (var method : model.methods()) {
            if (!method.methodName().stringValue().equals(member.name)) {
                continue;
            }
            method.code()
                    .ifPresent(code ->
                            code.forEach(element -> {
                                switch (element) {
                                    case InvokeInstruction call ->
                                            addMember(
                                                    call.owner().asInternalName(),
                                                    call.name().stringValue());
                                    case FieldInstruction field ->
                                            addMember(
                                                    field.owner().asInternalName(),
                                                    field.name().stringValue());
                                    case InvokeDynamicInstruction lambda ->
                                            lambda.bootstrapArgs()
                                                    .forEach(this::addMethodHandleTarget);
                                    default -> {}
                                }
                            }));
        }
    }

    private void addMethodHandleTarget(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc handle) {
            addMember(ClassFiles.internalName(handle.owner()), handle.methodName());
        }
    }
}
