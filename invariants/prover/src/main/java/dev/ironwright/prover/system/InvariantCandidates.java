package dev.ironwright.prover.system;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SealedTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Lists the invariants that `induct` assumes about types, and that a proof has to establish.
public final class InvariantCandidates {
    private static final Set<Class<?>> INTEGER_CLASSES =
            Set.of(int.class, long.class, Integer.class, Long.class);
    private static final List<Integer> LOWER_ENDS = List.of(1, 0, -1);
    private static final String ONE_COPY = "has one copy";
    private static final String INITIAL_KEYS = "has its initial keys";

    private final TransitionSystem system;
    private final List<List<GuessedInvariant>> candidateGroups = new ArrayList<>();

    private final boolean guessesUpperEnds;

    private InvariantCandidates(TransitionSystem system, boolean guessesUpperEnds) {
        this.guessesUpperEnds = guessesUpperEnds;
        this.system = system;
    }

    /// Returns groups of alternatives, strongest first. A proof uses one of each group at most.
    ///
    /// @param guessesUpperEnds whether to compare each integer with each bound
    public static List<List<GuessedInvariant>> of(
            TransitionSystem system, boolean guessesUpperEnds) {
        var candidates = new InvariantCandidates(system, guessesUpperEnds);
        system.layout().roles().forEach(candidates::addForRole);
        system.sharedClass()
                .ifPresent(type ->
                        candidates.addForValues(
                                type,
                                StatePaths.ofState(type),
                                List.of(),
                                state -> SymbolicCollection.of(state.shared())));
        system.ghostClasses()
                .forEach(type ->
                        candidates.addForValues(
                                type,
                                StatePaths.ofState(type),
                                List.of(),
                                state -> SymbolicCollection.of(state.ghost(type))));
        system.messageClasses().forEach(candidates::addForMessage);
        system.layout().clocks().ifPresent(candidates::addForClocks);
        return candidates.candidateGroups;
    }

    private void addForClocks(SymbolicClocks.Limits limits) {
        var text =
                limits.maxSkew().isPresent()
                        ? "are within the skew and not negative"
                        : "are not negative";
        add("clocks", text, state -> state.clocks().areValid(system.layout()));
    }

    private void addForRole(Role role) {
        var path = StatePaths.ofState(role.stateClass());
        addForValues(
                role.stateClass(),
                path,
                List.of(),
                state -> state.hostsOf(role).map(host -> host.field(1)));
        var components =
                role.stateClass().isRecord() && !OpaqueTypes.isOpaque(role.stateClass())
                        ? Records.components(role.stateClass())
                        : List.<RecordComponent>of();
        for (int i = 0; i < components.size(); i++) {
            int fieldIndex = i;
            add(
                    StatePaths.field(path, components.get(i).getName()),
                    "is constant",
                    state ->
                            state.hostsOf(role)
                                    .allMatch(host ->
                                            Equality.of(
                                                    host.field(1).field(fieldIndex),
                                                    system.initialHostState(
                                                                    role,
                                                                    Role.indexOf(host.field(0)))
                                                            .field(fieldIndex))));
        }
    }

    private void addForMessage(Class<?> messageClass) {
        var path = StatePaths.ofPackets(messageClass);
        Function<SymbolicState, SymbolicCollection> packets =
                state -> state.network().packetsOf(messageClass);
        addForHostIds(
                StatePaths.field(path, "source"), fieldOf(packets, SymbolicNetwork.SOURCE_FIELD));
        addForHostIds(
                StatePaths.field(path, "destination"),
                fieldOf(packets, SymbolicNetwork.DESTINATION_FIELD));
        addForValues(
                messageClass,
                StatePaths.field(path, "message"),
                List.of(),
                fieldOf(packets, SymbolicNetwork.MESSAGE_FIELD));
        if (system.layout().network().consumes()) {
            add(
                    path,
                    ONE_COPY,
                    state ->
                            packets.apply(state)
                                    .allMatch(packet ->
                                            Terms.atMost(
                                                    state.network().copies().apply(packet),
                                                    Terms.ONE)));
        }
        for (var role : system.layout().roles()) {
            if (!role.size().equals(Terms.ONE)) {
                add(
                        path,
                        routeOnRing(role),
                        state ->
                                packets.apply(state)
                                        .allMatch(packet ->
                                                Equality.of(
                                                        packet.field(
                                                                SymbolicNetwork.DESTINATION_FIELD),
                                                        role.hostAfter(
                                                                packet.field(
                                                                        SymbolicNetwork
                                                                                .SOURCE_FIELD)))));
            }
        }
    }

    private void addForValues(
            Type type,
            String path,
            List<String> domainNames,
            Function<SymbolicState, SymbolicCollection> values) {
        var valueClass = StatePaths.rawClassOf(type);
        if (OpaqueTypes.isOpaque(valueClass)) {
            return;
        }
        if (valueClass == Optional.class || valueClass == Set.class || valueClass == List.class) {
            addForValues(
                    StatePaths.elementTypeOf(type),
                    StatePaths.element(path),
                    domainNames,
                    state -> values.apply(state).flatMap(InvariantCandidates::contentOf));
        } else if (valueClass == Map.class) {
            addForValues(
                    StatePaths.elementTypeOf(type),
                    StatePaths.element(StatePaths.keys(path)),
                    domainNames,
                    state -> values.apply(state).flatMap(map -> SymbolicMap.of(map).keys()));
            addForValues(
                    StatePaths.valueTypeOf(type),
                    StatePaths.values(path),
                    domainNames,
                    state -> values.apply(state).flatMap(map -> SymbolicMap.of(map).values()));
            addForConstantKeys(path, values);
        } else if (SealedTypes.isSealedInterface(valueClass)) {
            for (var variant : SealedTypes.variantsOf(valueClass)) {
                addForValues(
                        variant,
                        StatePaths.variant(path, variant),
                        List.of(),
                        state ->
                                values.apply(state)
                                        .flatMap(Choices::alternativesOf)
                                        .filter(value ->
                                                ModellingMethods.isInstance(value, variant)));
            }
        } else if (valueClass == HostId.class) {
            addForHostIds(path, values);
        } else if (valueClass.isEnum()) {
            add(
                    path,
                    "is a constant of " + valueClass.getSimpleName(),
                    state ->
                            values.apply(state)
                                    .allMatch(
                                            SymbolicCollection.constantsOf(valueClass)::contains));
        } else {
            var domainGuess = guessDomain(path, domainNames, values).stream().toList();
            if (INTEGER_CLASSES.contains(valueClass)) {
                addForIntegers(path, domainGuess, values);
            } else {
                candidateGroups.add(domainGuess);
            }
            if (valueClass.isRecord()) {
                addForComponents(Records.components(valueClass), path, values);
            }
        }
    }

    private void addForComponents(
            List<RecordComponent> components,
            String path,
            Function<SymbolicState, SymbolicCollection> values) {
        for (int i = 0; i < components.size(); i++) {
            var component = components.get(i);
            var parameter =
                    new Parameter(
                            component.getName(),
                            component.getGenericType(),
                            Optional.ofNullable(component.getAnnotation(In.class)).map(In::value));
            addForValues(
                    parameter.type(),
                    StatePaths.field(path, parameter.name()),
                    parameter.domainNames(),
                    fieldOf(values, i));
        }
    }

    /// Guesses that no key is ever added or removed, which shows that `get` is not null.
    private void addForConstantKeys(String path, Function<SymbolicState, SymbolicCollection> maps) {
        Function<SymbolicState, SymbolicCollection> keySets =
                state -> maps.apply(state).map(map -> SymbolicMap.of(map).keys());
        Function<SymbolicCollection.Condition, Term> anyInitialKey =
                condition ->
                        system.anyInitialState(state ->
                                keySets.apply(state).flatMap(Value::elements).anyMatch(condition));
        var initialKeys = SymbolicCollection.setOf(anyInitialKey::apply);
        if (!Failures.ignored(initialKeys::isEmpty).isTrue()) {
            add(
                    path,
                    INITIAL_KEYS,
                    state -> keySets.apply(state).allMatch(keys -> Equality.of(keys, initialKeys)));
        }
    }

    /// Guesses the ends of the range that `induct` derives, which inferred lemmas never repeat.
    private void addForIntegers(
            String path,
            List<GuessedInvariant> domainGuess,
            Function<SymbolicState, SymbolicCollection> numbers) {
        BiFunction<String, UnaryOperator<Term>, GuessedInvariant> forAll =
                (text, test) ->
                        guess(
                                path,
                                text,
                                state ->
                                        numbers.apply(state).allMatch(it -> test.apply(it.term())));
        var lowerEnds = new ArrayList<>(domainGuess);
        for (int least : LOWER_ENDS) {
            lowerEnds.add(
                    forAll.apply(
                            "is at least " + least, it -> Terms.atMost(Term.number(least), it)));
        }
        candidateGroups.add(lowerEnds);
        if (domainGuess.isEmpty() && guessesUpperEnds) {
            var upperEnds = new ArrayList<GuessedInvariant>();
            system.domains()
                    .integerBounds()
                    .forEach((name, bound) -> {
                        upperEnds.add(
                                forAll.apply("is below " + name, it -> Terms.less(it, bound)));
                        upperEnds.add(
                                forAll.apply("is at most " + name, it -> Terms.atMost(it, bound)));
                    });
            candidateGroups.add(upperEnds);
        }
    }

    private Optional<GuessedInvariant> guessDomain(
            String path,
            List<String> domainNames,
            Function<SymbolicState, SymbolicCollection> values) {
        // A domain that cannot be translated, or that has another type, only means one guess less.
        try {
            var domain = Failures.ignored(() -> system.domains().named(domainNames));
            if (domain.isPresent()) {
                Function<SymbolicState, Term> isInDomain =
                        state ->
                                values.apply(state)
                                        .allMatch(value ->
                                                domain.get()
                                                        .anyMatch(member ->
                                                                Equality.of(
                                                                        widened(member),
                                                                        widened(value))));
                Failures.ignored(() -> isInDomain.apply(system.arbitraryState("", Map.of())));
                return Optional.of(guess(path, "is in its domain", isInDomain));
            }
            return Optional.empty();
        } catch (UnsupportedConstructException _) {
            return Optional.empty();
        }
    }

    private static Value widened(Value value) {
        return value instanceof Value.Scalar scalar && scalar.isInteger()
                ? new Value.Scalar(scalar.term(), Long.class)
                : value;
    }

    private void addForHostIds(String path, Function<SymbolicState, SymbolicCollection> hostIds) {
        var layout = system.layout();
        var alternatives = new ArrayList<GuessedInvariant>();
        for (var role : layout.roles()) {
            alternatives.add(
                    new GuessedInvariant(
                            UnknownValues.readable(path)
                                    + " has the role "
                                    + role.stateClass().getSimpleName(),
                            path,
                            Optional.of(role),
                            state -> hostIds.apply(state).allMatch(role.hosts()::contains),
                            false));
        }
        if (layout.roles().size() > 1) {
            alternatives.add(
                    new GuessedInvariant(
                            UnknownValues.readable(path) + " is a host",
                            path,
                            Optional.empty(),
                            state -> hostIds.apply(state).allMatch(layout.hosts()::contains),
                            false));
        }
        candidateGroups.add(alternatives);
    }

    private void add(String path, String predicateText, Function<SymbolicState, Term> condition) {
        candidateGroups.add(List.of(guess(path, predicateText, condition)));
    }

    private static GuessedInvariant guess(
            String path, String predicateText, Function<SymbolicState, Term> condition) {
        return new GuessedInvariant(
                UnknownValues.readable(path) + " " + predicateText,
                path,
                Optional.empty(),
                condition,
                predicateText.equals(ONE_COPY) || predicateText.equals(INITIAL_KEYS));
    }

    /// Returns the end of the name of a guess that packets travel along a role's ring.
    public static String routeOnRing(Role role) {
        return "goes to the next " + role.stateClass().getSimpleName();
    }

    private static Function<SymbolicState, SymbolicCollection> fieldOf(
            Function<SymbolicState, SymbolicCollection> records, int fieldIndex) {
        return state -> records.apply(state).map(value -> value.field(fieldIndex));
    }

    private static SymbolicCollection contentOf(Value container) {
        return container instanceof Value.OptionalValue(var isPresent, var content)
                ? SymbolicCollection.of(content).filter(_ -> isPresent)
                : container.elements();
    }
}
