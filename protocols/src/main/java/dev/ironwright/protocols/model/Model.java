package dev.ironwright.protocols.model;

import com.google.common.base.CaseFormat;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Fault;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.internal.ModelAssertions;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The declarations of a protocol class, discovered by reflection. All lists are sorted by
/// name.
///
/// @param type the protocol class
/// @param claims all claims except step constraints, assumptions and those marked [ProofOnly]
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

    /// A model without pictures.
    public Model(
            Class<? extends Protocol<?>> protocolClass,
            BoundsType bounds,
            List<ActionType> actions,
            List<ClaimType> claims,
            List<StepLimit> stepConstraints) {
        this(protocolClass, bounds, actions, claims, stepConstraints, List.of(), Optional.empty());
    }

    /// A model without step constraints or pictures.
    public Model(
            Class<? extends Protocol<?>> protocolClass,
            BoundsType bounds,
            List<ActionType> actions,
            List<ClaimType> claims) {
        this(protocolClass, bounds, actions, claims, List.of());
    }

    /// Reads a protocol class.
    ///
    /// @throws MistakeException if the protocol is malformed
    public static Model of(Class<?> protocolClass) {
        return of(protocolClass, List.of());
    }

    /// Reads a protocol class.
    ///
    /// @param unnestedTypes additional actions, claims and pictures to treat as nested in it
    /// @throws MistakeException if the protocol is malformed
    @SuppressWarnings("unchecked")
    public static Model of(Class<?> protocolClass, List<Class<?>> unnestedTypes) {
        if (!Protocol.class.isAssignableFrom(protocolClass)) {
            throw Mistake.malformed(
                    protocolClass,
                    "the class does not implement Protocol: " + protocolClass.getSimpleName(),
                    "Write `public final class %s implements Protocol<Bounds>`."
                            .formatted(protocolClass.getSimpleName()));
        }
        var boundsClass =
                TypeToken.of(protocolClass)
                        .resolveType(Protocol.class.getTypeParameters()[0])
                        .getRawType();
        if (!boundsClass.isRecord()) {
            throw Mistake.malformed(
                    protocolClass,
                    "the bounds type of a protocol must be a record: "
                            + boundsClass.getSimpleName(),
                    "Write `implements Protocol<%s.Bounds>` and a nested `record Bounds(…)`."
                            .formatted(protocolClass.getSimpleName()));
        }
        var memberTypes = Stream.concat(parts(protocolClass), unnestedTypes.stream()).toList();
        memberTypes.forEach(ModelAssertions::enable);
        var actions =
                memberTypes.stream()
                        .filter(memberType -> isConcreteSubtype(memberType, Action.class))
                        .map(memberType -> ActionType.of(memberType, boundsClass))
                        .sorted(Comparator.comparing(ActionType::name))
                        .toList();
        var modelTypes = modelTypesOf(boundsClass, actions, memberTypes);
        return new Model(
                (Class<? extends Protocol<?>>) protocolClass,
                BoundsType.of(
                        (Class<? extends Record>) boundsClass,
                        Specification.class.isAssignableFrom(protocolClass)),
                actions,
                memberTypes.stream()
                        .filter(memberType -> isConcreteSubtype(memberType, Claim.class))
                        .filter(memberType -> !isConcreteSubtype(memberType, StepConstraint.class))
                        .filter(memberType -> !LivenessLemmas.isAssumption(memberType))
                        .filter(memberType -> !isProofOnly(memberType))
                        .map(memberType -> ClaimType.of(memberType, modelTypes))
                        .sorted(Comparator.comparing(ClaimType::name))
                        .toList(),
                memberTypes.stream()
                        .filter(memberType -> isConcreteSubtype(memberType, StepConstraint.class))
                        .map(memberType -> StepLimit.of(memberType, boundsClass))
                        .sorted(Comparator.comparing(StepLimit::name))
                        .toList(),
                memberTypes.stream()
                        .filter(memberType -> isConcreteSubtype(memberType, Picture.class))
                        .map(memberType -> PictureType.of(memberType, modelTypes))
                        .sorted(Comparator.comparing(PictureType::name))
                        .toList(),
                Optional.empty());
    }

    private static ClaimType.ModelTypes modelTypesOf(
            Class<?> boundsClass, List<ActionType> actions, List<Class<?>> memberTypes) {
        var sharedTypes = Binding.sharedTypes(actions);
        var typesWithoutRefinements = new ClaimType.ModelTypes(boundsClass, sharedTypes, Map.of());
        return new ClaimType.ModelTypes(
                boundsClass,
                sharedTypes,
                refinementsBySpecState(memberTypes, typesWithoutRefinements));
    }

    /// Returns true for a claim that models omit because it is marked [ProofOnly].
    public static boolean isProofOnly(Class<?> type) {
        boolean canBeHidden =
                Stream.of(
                                        Invariant.class,
                                        Witnessed.class,
                                        StepInvariant.class,
                                        Settles.class,
                                        Recurs.class,
                                        Chooses.class)
                                .anyMatch(kind -> isConcreteSubtype(type, kind))
                        || (isConcreteSubtype(type, Temporal.class)
                                && !LivenessLemmas.namedBy(type).isEmpty());
        return canBeHidden
                && !LivenessLemmas.isAssumption(type)
                && Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass)
                        .anyMatch(enclosingType ->
                                enclosingType.isAnnotationPresent(ProofOnly.class));
    }

    /// Returns a copy that also has these claims.
    ///
    /// @throws MistakeException if a claim is malformed, or its name is taken
    public Model withAdditionalClaims(List<Class<?>> claimClasses) {
        var modelTypes = modelTypes();
        var allClaims = new ArrayList<>(claims);
        for (var claimClass : claimClasses) {
            if (allClaims.stream()
                    .anyMatch(claim -> claim.name().equals(claimClass.getSimpleName()))) {
                throw Mistake.malformed(
                        claimClass,
                        "two claims have the name " + claimClass.getSimpleName(),
                        "Rename one of them.");
            }
            ModelAssertions.enable(claimClass);
            allClaims.add(ClaimType.of(claimClass, modelTypes));
        }
        allClaims.sort(Comparator.comparing(ClaimType::name));
        return new Model(type, bounds, actions, List.copyOf(allClaims), limits, pictures, protocol);
    }

    /// Returns the `@Assumed` records on which a liveness claim rests, directly or through its
    /// lemmas, sorted by name. They are not among the [#claims].
    public List<ClaimType> assumptionsOf(ClaimType claim) {
        return claim.assumptions();
    }

    /// Returns the assumptions of all claims, sorted by name.
    public List<ClaimType> assumptions() {
        return claims.stream()
                .flatMap(claim -> claim.assumptions().stream())
                .distinct()
                .sorted(Comparator.comparing(ClaimType::name))
                .toList();
    }

    private ClaimType.ModelTypes modelTypes() {
        var claimClasses = claims.stream().<Class<?>>map(ClaimType::record).toList();
        return modelTypesOf(bounds.record(), actions, claimClasses);
    }

    /// Returns the classes nested at any depth in a protocol and in its interfaces, except
    /// those of a nested specification. Those of its superclasses are included unless it hides
    /// them.
    public static Stream<Class<?>> parts(Class<?> protocolClass) {
        var ownMemberTypes =
                Stream.concat(Stream.of(protocolClass), modelInterfaces(protocolClass))
                        .flatMap(Model::nestedClasses)
                        .distinct()
                        .toList();
        var superclass = protocolClass.getSuperclass();
        if (superclass == null || !Protocol.class.isAssignableFrom(superclass)) {
            return ownMemberTypes.stream();
        }
        var ownTypeNames =
                ownMemberTypes.stream().map(Class::getSimpleName).collect(Collectors.toSet());
        return Stream.concat(
                ownMemberTypes.stream(),
                parts(superclass)
                        .filter(memberType -> !ownTypeNames.contains(memberType.getSimpleName())));
    }

    private static Stream<Class<?>> modelInterfaces(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .filter(superinterface ->
                        !superinterface.getPackage().equals(Protocol.class.getPackage()))
                .flatMap(superinterface ->
                        Stream.concat(Stream.of(superinterface), modelInterfaces(superinterface)));
    }

    private static Stream<Class<?>> nestedClasses(Class<?> type) {
        return Arrays.stream(type.getDeclaredClasses())
                .filter(memberType -> !Protocol.class.isAssignableFrom(memberType))
                .flatMap(memberType ->
                        Stream.concat(Stream.of(memberType), nestedClasses(memberType)));
    }

    /// Returns a map from the state class of each abstract specification to the claim that the
    /// model refines that specification.
    private static Map<Class<?>, ClaimType> refinementsBySpecState(
            List<Class<?>> memberTypes, ClaimType.ModelTypes modelTypes) {
        var refinements = new LinkedHashMap<Class<?>, ClaimType>();
        for (var refinement : memberTypes) {
            if (isConcreteSubtype(refinement, Refinement.class)) {
                var specStateClass =
                        TypeToken.of(refinement)
                                .resolveType(Refinement.class.getTypeParameters()[0])
                                .getRawType();
                refinements.putIfAbsent(specStateClass, ClaimType.of(refinement, modelTypes));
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
    public static String nameOf(Class<?> protocolClass) {
        if (protocolClass.isAnonymousClass()) {
            var superclass = protocolClass.getSuperclass();
            return nameOf(
                    superclass == null || superclass == Object.class
                            ? protocolClass.getNestHost()
                            : superclass);
        }
        return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, protocolClass.getSimpleName());
    }

    /// Instantiates the model with the given settings, and defaults for the other bounds.
    ///
    /// @param networkOverride overrides the protocol's network, if present
    /// @throws IllegalArgumentException if a setting is unknown, invalid or out of range
    /// @throws MistakeException if the protocol is malformed
    public Instance within(Map<String, String> settings, Optional<Network> networkOverride) {
        return Instance.of(this, bounds.read(settings), networkOverride);
    }

    /// Instantiates the model with a value of its bounds record.
    ///
    /// @throws MistakeException if the protocol is malformed
    public Instance within(Record bounds) {
        return Instance.of(this, bounds, Optional.empty());
    }

    /// The same model, set up by this instance of its class.
    public Model using(Protocol<?> protocolInstance) {
        return new Model(
                type,
                bounds,
                actions,
                claims,
                limits,
                pictures,
                Optional.of(type.cast(protocolInstance)));
    }

    /// Returns true for an action that is omitted from generated code because it is a [Fault] that
    /// is not replayable, or reads the search bounds in a protocol with a separate parameters record.
    public boolean isOfSearch(ActionType action) {
        var fault = action.record().getAnnotation(Fault.class);
        if (fault != null && fault.value() && !fault.replayable()) {
            return true;
        }
        return bounds.parameters().isPresent()
                && action.parameters().stream()
                        .anyMatch(parameter -> parameter.type() == bounds.record());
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
    public Model claiming(List<String> claimNames) {
        requireKnownClaims(claimNames);
        return filterClaims(claim ->
                claim.is(Constraint.class)
                        || claim.is(Final.class)
                        || claimNames.contains(claim.name()));
    }

    /// Returns a copy with only the named reachability goals, or all goals if the list is
    /// empty.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    public Model aiming(List<String> goalNames) {
        requireKnownClaims(goalNames);
        return filterClaims(claim ->
                goalNames.isEmpty()
                        || !claim.is(Reachable.class)
                        || goalNames.contains(claim.name()));
    }

    /// Returns a copy with the claims that these bounds enable; see [When].
    Model withClaimsEnabledBy(Record boundsValue) {
        var filteredModel =
                filterClaims(claim -> bounds.isClaimEnabled(boundsValue, claim.record()));
        return filteredModel.withStepConstraints(
                limits.stream()
                        .filter(stepConstraint ->
                                bounds.isClaimEnabled(boundsValue, stepConstraint.record()))
                        .toList());
    }

    /// Returns the [When] conditions that these bounds make false, by the name of their action.
    public Map<String, String> falseActionConditions(Record boundsValue) {
        var conditions = new LinkedHashMap<String, String>();
        for (var action : actions) {
            var when = action.record().getAnnotation(When.class);
            if (when != null
                    && !bounds.isActionExpected(boundsValue, when.value(), action.record())) {
                conditions.put(action.name(), when.value());
            }
        }
        return conditions;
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

    private Model withStepConstraints(List<StepLimit> newStepConstraints) {
        return new Model(type, bounds, actions, claims, newStepConstraints, pictures, protocol);
    }

    private void requireKnownClaims(List<String> claimNames) {
        for (var name : claimNames) {
            if (claim(name).isEmpty()) {
                throw new IllegalArgumentException(
                        "no such property: %s; choose one of %s"
                                .formatted(name, claims.stream().map(ClaimType::name).toList()));
            }
        }
    }
}
