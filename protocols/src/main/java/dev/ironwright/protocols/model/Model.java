package dev.ironwright.protocols.model;

import com.google.common.base.CaseFormat;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.internal.ModelAssertions;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The declarations of a protocol class, discovered by reflection. All lists are sorted by
/// name.
///
/// @param type the protocol class
/// @param claims all claims except step constraints
/// @param limits the step constraints
/// @param pictures the state visualizations, which the search ignores
/// @param protocol the object whose `setup` is called; a default instance if empty
public record Model(
        Class<? extends Protocol<?>> type,
        BoundsType bounds,
        List<ActionType> actions,
        List<ClaimType> claims,
        List<StepLimit> limits,
        List<PictureType> pictures,
        Optional<Protocol<?>> protocol) {

    /// A model that is set up by a default instance of its class.
    public Model(
            Class<? extends Protocol<?>> type,
            BoundsType bounds,
            List<ActionType> actions,
            List<ClaimType> claims,
            List<StepLimit> limits,
            List<PictureType> pictures) {
        this(type, bounds, actions, claims, limits, pictures, Optional.empty());
    }

    /// A model without pictures.
    public Model(
            Class<? extends Protocol<?>> type,
            BoundsType bounds,
            List<ActionType> actions,
            List<ClaimType> claims,
            List<StepLimit> limits) {
        this(type, bounds, actions, claims, limits, List.of());
    }

    /// A model without step constraints or pictures.
    public Model(
            Class<? extends Protocol<?>> type,
            BoundsType bounds,
            List<ActionType> actions,
            List<ClaimType> claims) {
        this(type, bounds, actions, claims, List.of());
    }

    /// Reads a protocol class.
    ///
    /// @throws MistakeException if the protocol is malformed
    public static Model of(Class<?> type) {
        return of(type, List.of());
    }

    /// Reads a protocol class.
    ///
    /// @param unnestedTypes additional actions, claims and pictures to treat as nested in it
    /// @throws MistakeException if the protocol is malformed
    @SuppressWarnings("unchecked")
    public static Model of(Class<?> type, List<Class<?>> unnestedTypes) {
        if (!Protocol.class.isAssignableFrom(type)) {
            throw Mistake.malformed(
                    type,
                    "the class does not implement Protocol: " + type.getSimpleName(),
                    "Write `public final class %s implements Protocol<Bounds>`."
                            .formatted(type.getSimpleName()));
        }
        var bounds =
                TypeToken.of(type).resolveType(Protocol.class.getTypeParameters()[0]).getRawType();
        if (!bounds.isRecord()) {
            throw Mistake.malformed(
                    type,
                    "the bounds type of a protocol must be a record: " + bounds.getSimpleName(),
                    "Write `implements Protocol<%s.Bounds>` and a nested `record Bounds(…)`."
                            .formatted(type.getSimpleName()));
        }
        var memberTypes = Stream.concat(parts(type), unnestedTypes.stream()).toList();
        memberTypes.forEach(ModelAssertions::enable);
        var actions =
                memberTypes.stream()
                        .filter(each -> isConcreteSubtype(each, Action.class))
                        .map(ActionType::of)
                        .sorted(Comparator.comparing(ActionType::name))
                        .toList();
        var sharedTypes =
                actions.stream().flatMap(a -> a.shared().stream()).collect(Collectors.toSet());
        var context =
                new ClaimType.Context(
                        bounds,
                        sharedTypes,
                        abstractions(
                                memberTypes, new ClaimType.Context(bounds, sharedTypes, Map.of())));
        return new Model(
                (Class<? extends Protocol<?>>) type,
                BoundsType.of((Class<? extends Record>) bounds),
                actions,
                memberTypes.stream()
                        .filter(each -> isConcreteSubtype(each, Claim.class))
                        .filter(each -> !isConcreteSubtype(each, StepConstraint.class))
                        .map(each -> ClaimType.of(each, context))
                        .sorted(Comparator.comparing(ClaimType::name))
                        .toList(),
                memberTypes.stream()
                        .filter(each -> isConcreteSubtype(each, StepConstraint.class))
                        .map(each -> StepLimit.of(each, bounds))
                        .sorted(Comparator.comparing(StepLimit::name))
                        .toList(),
                memberTypes.stream()
                        .filter(each -> isConcreteSubtype(each, Picture.class))
                        .map(each -> PictureType.of(each, context))
                        .sorted(Comparator.comparing(PictureType::name))
                        .toList());
    }

    /// Returns the classes nested at any depth in a protocol and in its interfaces, except
    /// those of a nested specification. Those of its superclasses are included unless it hides
    /// them.
    public static Stream<Class<?>> parts(Class<?> protocol) {
        var ownTypes =
                Stream.concat(Stream.of(protocol), interfaces(protocol))
                        .flatMap(Model::nested)
                        .distinct()
                        .toList();
        var parent = protocol.getSuperclass();
        if (parent == null || !Protocol.class.isAssignableFrom(parent)) {
            return ownTypes.stream();
        }
        var names = ownTypes.stream().map(Class::getSimpleName).collect(Collectors.toSet());
        return Stream.concat(
                ownTypes.stream(),
                parts(parent).filter(each -> !names.contains(each.getSimpleName())));
    }

    private static Stream<Class<?>> interfaces(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .filter(each -> !each.getPackage().equals(Protocol.class.getPackage()))
                .flatMap(each -> Stream.concat(Stream.of(each), interfaces(each)));
    }

    private static Stream<Class<?>> nested(Class<?> type) {
        return Arrays.stream(type.getDeclaredClasses())
                .filter(each -> !Protocol.class.isAssignableFrom(each))
                .flatMap(each -> Stream.concat(Stream.of(each), nested(each)));
    }

    /// Maps the state type of each specification to the refinement claim that computes that
    /// state.
    private static Map<Class<?>, ClaimType> abstractions(
            List<Class<?>> memberTypes, ClaimType.Context context) {
        var refinements = new LinkedHashMap<Class<?>, ClaimType>();
        for (var refinement : memberTypes) {
            if (isConcreteSubtype(refinement, Refinement.class)) {
                var state =
                        TypeToken.of(refinement)
                                .resolveType(Refinement.class.getTypeParameters()[0])
                                .getRawType();
                refinements.putIfAbsent(state, ClaimType.of(refinement, context));
            }
        }
        return refinements;
    }

    private static boolean isConcreteSubtype(Class<?> type, Class<?> supertype) {
        return supertype.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    }

    /// Returns the class name in kebab case, such as `two-phase-commit`.
    public String name() {
        return nameOf(type);
    }

    /// Returns the model name for a protocol class.
    public static String nameOf(Class<?> type) {
        if (type.isAnonymousClass()) {
            var parent = type.getSuperclass();
            return nameOf(parent == null || parent == Object.class ? type.getNestHost() : parent);
        }
        return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, type.getSimpleName());
    }

    /// Instantiates the model with the given settings, and defaults for the other bounds.
    ///
    /// @param network overrides the protocol's network, if present
    /// @throws IllegalArgumentException if a setting is unknown, invalid or out of range
    /// @throws MistakeException if the protocol is malformed
    public Instance within(Map<String, String> settings, Optional<Network> network) {
        return Instance.of(this, bounds.read(settings), network);
    }

    /// Instantiates the model with a value of its bounds record.
    ///
    /// @throws MistakeException if the protocol is malformed
    public Instance within(Record bounds) {
        return Instance.of(this, bounds, Optional.empty());
    }

    /// The same model, set up by this instance of its class.
    public Model using(Protocol<?> instance) {
        return new Model(
                type, bounds, actions, claims, limits, pictures, Optional.of(type.cast(instance)));
    }

    /// Returns true for an action that is omitted from generated code because it reads the
    /// search bounds, in a protocol that declares a separate parameters record.
    public boolean isOfSearch(ActionType action) {
        return bounds.parameters().isPresent()
                && action.parameters().stream().anyMatch(p -> p.type() == bounds.record());
    }

    /// The action with this name.
    public Optional<ActionType> action(String name) {
        return actions.stream().filter(action -> action.name().equals(name)).findFirst();
    }

    /// The claim with this name.
    public Optional<ClaimType> claim(String name) {
        return claims.stream().filter(claim -> claim.name().equals(name)).findFirst();
    }

    /// Returns a copy with only the named claims, plus all constraints and terminal-state
    /// claims.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    public Model claiming(List<String> names) {
        requireClaims(names);
        return filterClaims(claim ->
                claim.is(Constraint.class)
                        || claim.is(Final.class)
                        || names.contains(claim.name()));
    }

    /// Returns a copy with only the named reachability goals, or all goals if the list is
    /// empty.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    public Model aiming(List<String> goals) {
        requireClaims(goals);
        return filterClaims(claim ->
                goals.isEmpty() || !claim.is(Reachable.class) || goals.contains(claim.name()));
    }

    /// Returns a copy with the claims that these bounds enable; see [When].
    Model enabledBy(Record boundsValue) {
        var filteredModel = filterClaims(claim -> bounds.enables(boundsValue, claim.record()));
        return filteredModel.withLimits(
                limits.stream()
                        .filter(limit -> bounds.enables(boundsValue, limit.record()))
                        .toList());
    }

    private Model filterClaims(Predicate<ClaimType> filter) {
        return new Model(
                type,
                bounds,
                actions,
                claims.stream().filter(filter).toList(),
                limits,
                pictures,
                protocol);
    }

    private Model withLimits(List<StepLimit> newLimits) {
        return new Model(type, bounds, actions, claims, newLimits, pictures, protocol);
    }

    private void requireClaims(List<String> names) {
        for (var name : names) {
            if (claim(name).isEmpty()) {
                throw new IllegalArgumentException(
                        "no such property: %s; choose one of %s"
                                .formatted(name, claims.stream().map(ClaimType::name).toList()));
            }
        }
    }
}
