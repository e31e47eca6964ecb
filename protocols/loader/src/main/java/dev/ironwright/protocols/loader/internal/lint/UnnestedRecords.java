package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.internal.source.Warning;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the actions, claims and pictures declared outside the protocol class and its
/// interfaces.
///
/// @param includedTypes those added to the model, because they cannot belong to another protocol
/// @param exclusions those excluded from the model
record UnnestedRecords(List<Class<?>> includedTypes, List<Exclusion> exclusions) {

    /// The kinds of record that a protocol declares.
    private static final List<Class<?>> MODEL_ELEMENT_TYPES =
            List.of(Action.class, Claim.class, Picture.class);

    /// The component types that only a protocol with hosts can provide.
    private static final Set<Class<?>> HOST_COMPONENT_TYPES =
            Set.of(
                    At.class,
                    Hosts.class,
                    Packet.class,
                    Packets.class,
                    PacketCopies.class,
                    Queued.class,
                    Inbox.class,
                    Change.class);

    /// An action, claim or picture that is excluded from the model, and the reason.
    record Exclusion(Class<?> type, String reason) {

        Warning toWarning(Sources sources) {
            var kindName =
                    MODEL_ELEMENT_TYPES.stream()
                            .filter(elementType -> elementType.isAssignableFrom(type))
                            .map(elementType ->
                                    elementType.getSimpleName().toLowerCase(Locale.ROOT))
                            .findFirst()
                            .orElseThrow();
            return new Warning(
                    Action.class.isAssignableFrom(type) || Claim.class.isAssignableFrom(type)
                            ? Warning.Kind.OMITTED_DECLARATION
                            : Warning.Kind.REMARK,
                    sources.about(
                            type,
                            "the %s %s is left out: %s"
                                    .formatted(kindName, type.getSimpleName(), reason)));
        }
    }

    static UnnestedRecords of(ModelClasses classes) {
        var protocol = classes.protocolClass();
        var unrelatedProtocols =
                classes.allClasses().stream()
                        .filter(ModelClasses::isProtocol)
                        .filter(type -> !type.isAssignableFrom(protocol))
                        .toList();
        var nestedTypes =
                Stream.concat(Stream.of(protocol), unrelatedProtocols.stream())
                        .flatMap(Model::parts)
                        .collect(Collectors.toSet());
        var otherProtocols =
                unrelatedProtocols.stream()
                        .filter(type -> type.getEnclosingClass() == null)
                        .toList();
        var usedNames =
                Model.parts(protocol)
                        .filter(UnnestedRecords::isModelElement)
                        .map(Class::getSimpleName)
                        .collect(Collectors.toCollection(HashSet::new));
        var includedTypes = new ArrayList<Class<?>>();
        var exclusions = new ArrayList<Exclusion>();
        for (var type : classes.allClasses()) {
            if (!isModelElement(type) || nestedTypes.contains(type)) {
                continue;
            }
            var enclosingClass = type.getEnclosingClass();
            boolean mentionsProtocol = mentionsTypesOf(type, protocol);
            if (!mentionsProtocol
                    && unrelatedProtocols.stream()
                            .anyMatch(otherProtocol ->
                                    !Specification.class.isAssignableFrom(otherProtocol)
                                            && mentionsTypesOf(type, otherProtocol))) {
                continue;
            }
            if (!mentionsProtocol && !hasUnambiguousOwner(type, otherProtocols)) {
                exclusions.add(new Exclusion(type, ambiguityReason(protocol, otherProtocols)));
            } else if (enclosingClass != null && Action.class.isAssignableFrom(type)) {
                exclusions.add(
                        new Exclusion(type, wrongEnclosingTypeReason(protocol, enclosingClass)));
            } else if (usedNames.add(type.getSimpleName())) {
                includedTypes.add(type);
            } else {
                exclusions.add(
                        new Exclusion(
                                type,
                                ("%s already has an action, claim or picture with that"
                                                + " name; rename one of them")
                                        .formatted(protocol.getSimpleName())));
            }
        }
        return new UnnestedRecords(List.copyOf(includedTypes), List.copyOf(exclusions));
    }

    static boolean isModelElement(Class<?> type) {
        return MODEL_ELEMENT_TYPES.stream()
                        .anyMatch(elementType -> elementType.isAssignableFrom(type))
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isAnonymousClass()
                && !type.isLocalClass();
    }

    /// Returns true if a record's fields or interfaces refer to a type nested in `protocol`,
    /// which suggests that the record belongs to that protocol. Always returns false if
    /// `protocol` is an abstract specification, because its types are also used by the
    /// protocols that refine it.
    private static boolean mentionsTypesOf(Class<?> recordType, Class<?> protocol) {
        if (Specification.class.isAssignableFrom(protocol)) {
            return false;
        }
        var protocolTypes = Model.parts(protocol).collect(Collectors.toSet());
        return Stream.concat(
                        Arrays.stream(recordType.getGenericInterfaces()),
                        Arrays.stream(recordType.getDeclaredFields()).map(Field::getGenericType))
                .flatMap(StateTypeCheck::classesIn)
                .anyMatch(protocolTypes::contains);
    }

    /// Returns true if the type cannot belong to any of `otherProtocols`. That is the case if
    /// the list is empty, or if the type refers to hosts and the list contains only abstract
    /// specifications, which have no hosts.
    private static boolean hasUnambiguousOwner(Class<?> type, List<Class<?>> otherProtocols) {
        return otherProtocols.isEmpty()
                || (otherProtocols.stream().allMatch(Specification.class::isAssignableFrom)
                        && involvesHosts(type));
    }

    private static boolean involvesHosts(Class<?> type) {
        return Action.class.isAssignableFrom(type)
                ? !SharedAction.class.isAssignableFrom(type)
                : type.isRecord()
                        && Arrays.stream(type.getRecordComponents())
                                .anyMatch(component ->
                                        HOST_COMPONENT_TYPES.contains(component.getType()));
    }

    private static String ambiguityReason(Class<?> protocol, List<Class<?>> otherProtocols) {
        return "it may belong to any of %s; nest it in the intended protocol"
                .formatted(
                        Stream.concat(Stream.of(protocol), otherProtocols.stream())
                                .map(Class::getSimpleName)
                                .toList());
    }

    private static String wrongEnclosingTypeReason(Class<?> protocol, Class<?> enclosingClass) {
        return enclosingClass.isInterface()
                ? "%1$s does not implement %2$s, in which it is nested; write `class %1$s implements …, %2$s`"
                        .formatted(protocol.getSimpleName(), enclosingClass.getSimpleName())
                : "it is nested in %s; nest it in %s"
                        .formatted(enclosingClass.getSimpleName(), protocol.getSimpleName());
    }
}
