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
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Sources;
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
/// @param taken those added to the model, because they cannot belong to another protocol
/// @param left those excluded from the model
record UnnestedRecords(List<Class<?>> taken, List<Left> left) {

    /// What a protocol is made of.
    private static final List<Class<?>> PARTS = List.of(Action.class, Claim.class, Picture.class);

    /// What only a protocol with hosts can be asked about.
    private static final Set<Class<?>> OF_HOSTS =
            Set.of(
                    At.class,
                    Hosts.class,
                    Packet.class,
                    Packets.class,
                    PacketCopies.class,
                    Inbox.class,
                    Change.class);

    /// An action, claim or picture that is excluded from the model, and the reason.
    record Left(Class<?> type, String why) {

        Diagnostic warning(Sources sources) {
            var what =
                    PARTS.stream()
                            .filter(part -> part.isAssignableFrom(type))
                            .map(part -> part.getSimpleName().toLowerCase(Locale.ROOT))
                            .findFirst()
                            .orElseThrow();
            return sources.about(
                    type, "the %s %s is left out: %s".formatted(what, type.getSimpleName(), why));
        }
    }

    static UnnestedRecords of(ModelClasses classes) {
        var protocol = classes.protocol();
        var others =
                classes.all().stream()
                        .filter(ModelClasses::isProtocol)
                        .filter(type -> !type.isAssignableFrom(protocol))
                        .toList();
        var nested =
                Stream.concat(Stream.of(protocol), others.stream())
                        .flatMap(Model::parts)
                        .collect(Collectors.toSet());
        var rivals = others.stream().filter(type -> type.getEnclosingClass() == null).toList();
        var names =
                Model.parts(protocol)
                        .filter(UnnestedRecords::isPart)
                        .map(Class::getSimpleName)
                        .collect(Collectors.toCollection(HashSet::new));
        var taken = new ArrayList<Class<?>>();
        var left = new ArrayList<Left>();
        for (var type : classes.all()) {
            if (!isPart(type) || nested.contains(type)) {
                continue;
            }
            var within = type.getEnclosingClass();
            boolean ours = isAbout(type, protocol);
            if (!ours
                    && others.stream()
                            .anyMatch(other ->
                                    !Specification.class.isAssignableFrom(other)
                                            && isAbout(type, other))) {
                continue;
            }
            if (!ours && !belongs(type, rivals)) {
                left.add(new Left(type, amongSeveral(protocol, rivals)));
            } else if (within != null && Action.class.isAssignableFrom(type)) {
                left.add(new Left(type, notImplemented(protocol, within)));
            } else if (names.add(type.getSimpleName())) {
                taken.add(type);
            } else {
                left.add(
                        new Left(
                                type,
                                ("%s already has an action, claim or picture with that"
                                                + " name; rename one of them")
                                        .formatted(protocol.getSimpleName())));
            }
        }
        return new UnnestedRecords(List.copyOf(taken), List.copyOf(left));
    }

    static boolean isPart(Class<?> type) {
        return PARTS.stream().anyMatch(part -> part.isAssignableFrom(type))
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isAnonymousClass()
                && !type.isLocalClass();
    }

    /// Whether a part's components or interfaces mention a type that is nested in the protocol.
    /// The refinements of other protocols mention a specification's types too.
    private static boolean isAbout(Class<?> part, Class<?> protocol) {
        if (Specification.class.isAssignableFrom(protocol)) {
            return false;
        }
        var own = Model.parts(protocol).collect(Collectors.toSet());
        return Stream.concat(
                        Arrays.stream(part.getGenericInterfaces()),
                        Arrays.stream(part.getDeclaredFields()).map(Field::getGenericType))
                .flatMap(StateTypeCheck::mentioned)
                .anyMatch(own::contains);
    }

    /// True when no other protocol can be meant: a specification has no hosts.
    private static boolean belongs(Class<?> type, List<Class<?>> rivals) {
        return rivals.isEmpty()
                || (rivals.stream().allMatch(Specification.class::isAssignableFrom)
                        && isOfHosts(type));
    }

    private static boolean isOfHosts(Class<?> type) {
        return Action.class.isAssignableFrom(type)
                ? !SharedAction.class.isAssignableFrom(type)
                : type.isRecord()
                        && Arrays.stream(type.getRecordComponents())
                                .anyMatch(component -> OF_HOSTS.contains(component.getType()));
    }

    private static String amongSeveral(Class<?> protocol, List<Class<?>> rivals) {
        return "it may belong to any of %s; nest it in the intended protocol"
                .formatted(
                        Stream.concat(Stream.of(protocol), rivals.stream())
                                .map(Class::getSimpleName)
                                .toList());
    }

    private static String notImplemented(Class<?> protocol, Class<?> within) {
        return within.isInterface()
                ? "%1$s does not implement %2$s, in which it is nested; write `class %1$s implements …, %2$s`"
                        .formatted(protocol.getSimpleName(), within.getSimpleName())
                : "it is nested in %s; nest it in %s"
                        .formatted(within.getSimpleName(), protocol.getSimpleName());
    }
}
