package dev.ironwright.invariants.induction.learner;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.kind.NumberKind;
import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Expression.Meaning;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The terms that the types and helper methods of a model suggest.
public final class Vocabulary {
    private static final int MAX_DEPTH = 6;

    private final boolean allowsAnyJava;
    private final List<Sort> sorts;
    private final List<State> samples;
    private final NumberKinds kinds;
    private final Set<Type> parameterTypes = new HashSet<>();
    private final Expression bounds;
    private final Map<Sort, Observations> observations = new HashMap<>();
    private final Map<Variable, List<Expression>> fieldsByVariable = new HashMap<>();
    private final HelperCalls helpers;

    /// Creates a vocabulary of the terms that the prover can translate.
    ///
    /// @param samples reachable states, each after its predecessor; the list may grow
    public Vocabulary(
            Model model, JavaSourceFormatter formatter, List<Sort> sorts, List<State> samples) {
        this(model, formatter, sorts, samples, false);
    }

    /// Creates a vocabulary.
    ///
    /// @param allowsAnyJava whether to add terms that only bounded induction supports
    public Vocabulary(
            Model model,
            JavaSourceFormatter formatter,
            List<Sort> sorts,
            List<State> samples,
            boolean allowsAnyJava) {
        this.allowsAnyJava = allowsAnyJava;
        this.sorts = sorts;
        this.samples = samples;
        kinds = new NumberKinds(model);
        helpers = new HelperCalls(formatter, kinds, sorts, allowsAnyJava);
        model.actions()
                .forEach(
                        action -> action.parameters().forEach(it -> parameterTypes.add(it.type())));
        bounds =
                new Expression(
                        Operation.BOUNDS,
                        "",
                        new Meaning(model.bounds().record(), new NumberKind()),
                        List.of());
    }

    List<Sort> sorts() {
        return sorts;
    }

    List<State> samples() {
        return samples;
    }

    /// Returns true for the type of an action's parameter, whose values are usually mere data.
    boolean isParameterType(Class<?> type) {
        return parameterTypes.contains(type);
    }

    /// Returns true in bounded induction, which has no formulas that show which numbers are data.
    boolean allowsAnyJava() {
        return allowsAnyJava;
    }

    NumberKinds kinds() {
        return kinds;
    }

    /// Returns the record of the bounds, and its parts.
    public List<Expression> boundTerms() {
        var terms = withParts(bounds, 0);
        return allowsAnyJava
                ? Values.concat(
                        terms,
                        Values.filter(helpers.callsWith(bounds, List.of()), Expression::isNumber))
                : terms;
    }

    /// Returns the terms over the bounds with which the model compares a count.
    public List<Expression> countLimits() {
        return Values.filter(
                boundTerms(),
                it ->
                        it.isNumber()
                                && (it.is(Operation.CALL) || it.kind().isSameAs(kinds.count())));
    }

    public static Expression sizeOfRole(Sort role) {
        return new Expression(
                Operation.ROLE_SIZE, role, new Meaning(int.class, new NumberKind()), List.of());
    }

    public Expression constant(Object value) {
        var type =
                value instanceof Enum<?> it
                        ? it.getDeclaringClass()
                        : Primitives.unwrap(value.getClass());
        return new Expression(
                Operation.CONSTANT,
                samples.getFirst().table.of(value),
                new Meaning(type, new NumberKind()),
                List.of());
    }

    /// Returns the terms that select a part of a variable. They start with a host's id, or with
    /// a packet's source and destination.
    List<Expression> fieldsOf(Variable variable) {
        return fieldsByVariable.computeIfAbsent(
                variable,
                _ -> {
                    var sort = variable.sort();
                    var meaning =
                            variable.collection()
                                    .map(Vocabulary::meaningOfKeys)
                                    .orElseGet(() -> meaningOf(sort));
                    var root = new Expression(Operation.VARIABLE, variable, meaning, List.of());
                    if (!variable.isComponent() || sort.kind() == Sort.Kind.VARIABLES) {
                        return withParts(root, 0);
                    }
                    var terms = new ArrayList<Expression>();
                    for (var name :
                            sort.isHost() ? List.of("id") : List.of("source", "destination")) {
                        terms.add(field(root, name, terms.size(), HostId.class));
                    }
                    terms.addAll(
                            withParts(
                                    field(
                                            root,
                                            sort.isHost() ? "state" : "message",
                                            terms.size(),
                                            sort.type()),
                                    0));
                    if (sort.hasClock()) {
                        terms.add(clockOf(root));
                    }
                    return terms;
                });
    }

    private Expression clockOf(Expression host) {
        var meaning =
                new Meaning(int.class, kinds.tick(), host.observations().field(Sort.CLOCK_PART));
        var part = new Expression.Field("clock", Sort.CLOCK_PART);
        return new Expression(Operation.CLOCK, part, meaning, List.of(), host);
    }

    /// Returns true if the model relates the fields with this name to the readings of clocks.
    public boolean holdsTicks(String fieldName) {
        return kinds.ofMember(fieldName).isSameAs(kinds.tick());
    }

    /// Returns a host's id or a packet's source.
    Expression hostOf(Variable component) {
        return fieldsOf(component).getFirst();
    }

    private Meaning meaningOf(Sort sort) {
        return new Meaning(
                sort.type(),
                new NumberKind(),
                observations.computeIfAbsent(sort, _ -> Observations.of(sort, samples)));
    }

    private static Meaning meaningOfKeys(Expression collection) {
        var kind = collection.isSet() ? collection.kind().element() : collection.kind().key();
        return new Meaning(
                collection.isList() ? int.class : typeArguments(collection).getFirst(),
                kind,
                collection.observations().keys());
    }

    static Meaning meaningOfParts(Expression container) {
        return new Meaning(
                typeArguments(container).getLast(),
                container.kind().element(),
                container.observations().parts());
    }

    private static List<Type> typeArguments(Expression term) {
        return term.type() instanceof ParameterizedType type
                ? List.of(type.getActualTypeArguments())
                : List.of(Object.class);
    }

    static boolean fits(Expression term, Meaning meaning) {
        var example = new Expression(Operation.CONSTANT, "", meaning, List.of());
        return term.rawType() == example.rawType() && term.isComparableWith(example);
    }

    /// Returns true if a term can be an index, an element or a key of a collection.
    static boolean isKeyOf(Expression collection, Expression term) {
        return collection.isCollection() && fits(term, meaningOfKeys(collection));
    }

    private Expression field(Expression owner, String name, int index, Type type) {
        var meaning = new Meaning(type, kinds.ofMember(name), owner.observations().field(index));
        return new Expression(
                Operation.FIELD, new Expression.Field(name, index), meaning, List.of(), owner);
    }

    static Expression sizeOf(Expression collection) {
        return integer(
                Operation.SIZE,
                collection,
                collection.isList() ? collection.kind().key() : new NumberKind());
    }

    Expression indexOf(Expression host) {
        return integer(Operation.HOST_INDEX, host, kinds.hostIndex());
    }

    static Expression integer(Operation operation, Expression operand, NumberKind kind) {
        return new Expression(operation, "", new Meaning(int.class, kind), List.of(), operand);
    }

    static List<Class<?>> variantsOf(Expression term) {
        var type = term.rawType();
        return type.isInterface() && type.isSealed() && !type.isAnnotationPresent(Opaque.class)
                ? List.of(type.getPermittedSubclasses())
                : List.of();
    }

    private List<Expression> withParts(Expression term, int depth) {
        var parts = new ArrayList<Expression>();
        if (term.isRecord() || allowsAnyJava && term.rawType().isRecord() && !term.isHost()) {
            for (var component : Records.components(term.rawType())) {
                var type =
                        TypeToken.of(term.type()).resolveType(component.getGenericType()).getType();
                parts.add(field(term, component.getName(), parts.size(), type));
            }
        } else if (term.rawType() == Optional.class) {
            parts.add(
                    new Expression(
                            Operation.CONTENT,
                            "",
                            meaningOfParts(term),
                            List.of(Atom.of(Operation.IS_PRESENT, term)),
                            term));
        } else if (term.isList()) {
            parts.add(sizeOf(term));
        }
        parts.removeIf(it -> allowsAnyJava && it.rawType() == bounds.rawType());
        for (var variant : variantsOf(term)) {
            var meaning =
                    new Meaning(variant, term.kind(), term.observations().instancesOf(variant));
            parts.add(
                    new Expression(
                            Operation.CAST,
                            variant,
                            meaning,
                            List.of(Atom.isInstance(term, variant)),
                            term));
        }
        var terms = new ArrayList<>(List.of(term));
        if (depth < MAX_DEPTH) {
            parts.forEach(it -> terms.addAll(withParts(it, depth + 1)));
        }
        return terms;
    }

    /// Returns true for the id of a host that is alone in its role.
    boolean isFixedHost(Expression term) {
        return term.isHost()
                && sorts.stream()
                        .anyMatch(it ->
                                it.isHost()
                                        && it.isSingle()
                                        && term.observations()
                                                .roles()
                                                .equals(Set.of(it.roleName())));
    }

    /// Returns the fields of some variables, and the lookups and calls that combine them.
    List<Expression> termsOf(List<Variable> variables) {
        var base = new ArrayList<Expression>();
        for (var variable : variables) {
            base.addAll(fieldsOf(variable));
            variable.collection()
                    .filter(it -> !it.isSet())
                    .ifPresent(it -> base.addAll(lookUp(it, fieldsOf(variable).getFirst())));
        }
        base.removeIf(this::isFixedHost);
        var terms = new LinkedHashSet<>(base);
        for (var collection : Values.filter(base, it -> it.isList() || it.isMap())) {
            base.forEach(key -> terms.addAll(lookupsWith(collection, key)));
        }
        Values.filter(helpers.callsWith(bounds, base), it -> it.slots() != 0)
                .forEach(it -> terms.addAll(withParts(it, MAX_DEPTH / 2)));
        if (allowsAnyJava) {
            Values.filter(base, Expression::isList).forEach(it -> terms.addAll(endsOf(it)));
            for (var table : Values.filter(withParts(bounds, 0), it -> it.isList() || it.isMap())) {
                base.forEach(key -> terms.addAll(lookupsWith(table, key)));
            }
        }
        return List.copyOf(terms);
    }

    private List<Expression> endsOf(Expression list) {
        var guards = List.of(Atom.of(Operation.IS_EMPTY, list).opposite());
        return Stream.of(Operation.FIRST, Operation.LAST)
                .flatMap(it ->
                        withParts(
                                new Expression(it, "", meaningOfParts(list), guards, list),
                                MAX_DEPTH / 2)
                                .stream())
                .toList();
    }

    private List<Expression> lookupsWith(Expression collection, Expression term) {
        var key = term.isHost() && collection.isList() ? indexOf(term) : term;
        if (!isKeyOf(collection, key)
                || key.is(Operation.SIZE)
                || key.subterms().anyMatch(collection::equals)) {
            return List.of();
        }
        // A field that is never zero may count the positions of a list from one.
        var values = key.observations().values();
        boolean countsFromOne =
                collection.isList()
                        && !values.isEmpty()
                        && values.stream().allMatch(it -> it.number > 0);
        return lookUp(collection, countsFromOne ? key.apply(Operation.MINUS, constant(1)) : key);
    }

    static boolean rangesOver(Expression key, Expression collection) {
        return key.detail() instanceof Variable variable
                && (variable.collection().equals(Optional.of(collection))
                        || variable.domain().filter(it -> it.hasKeysOf(collection)).isPresent());
    }

    private List<Expression> lookUp(Expression collection, Expression key) {
        var meaning = meaningOfParts(collection);
        var guards =
                collection.isMap()
                        ? List.of(Atom.of(Operation.CONTAINS, collection, key))
                        : List.of(
                                Atom.atLeast(key, constant(0)), Atom.less(key, sizeOf(collection)));
        boolean isDefined = rangesOver(key, collection);
        var value =
                new Expression(
                        Operation.LOOKUP,
                        "",
                        meaning,
                        isDefined ? List.of() : guards,
                        collection,
                        key);
        if (collection.isMap() && value.isNumber() && value.kind().isCounter() && !isDefined) {
            var zero = value.rawType() == long.class ? constant(0L) : constant(0);
            return List.of(
                    new Expression(
                            Operation.LOOKUP_OR_DEFAULT,
                            "",
                            meaning,
                            List.of(),
                            collection,
                            key,
                            zero));
        }
        return withParts(value, 0);
    }
}
