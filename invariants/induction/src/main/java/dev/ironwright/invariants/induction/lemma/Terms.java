package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the terms over a tuple of components: paths into records, optionals and collections,
/// lookups in lists and maps, the bounds, and calls of the model's helper methods.
final class Terms {
    private static final int MAX_DEPTH = 5;
    private static final int MAX_TERMS = 110;
    private static final int MAX_CALLS_PER_HELPER = 24;
    private static final int MAX_PROBES = 1_500;

    private final Traits traits;
    private final Binding binding;
    private final List<Axis> axes;
    private final List<Term> terms = new ArrayList<>();
    private final Map<Term, Set<Object>> valuesByTerm = new HashMap<>();
    private final Term bounds;

    Terms(
            List<Sort> sorts,
            List<String> names,
            Map<Integer, String> elementNames,
            Traits traits,
            Binding binding) {
        this.traits = traits;
        this.binding = binding;
        axes = sorts.stream().map(sort -> sort.axis(traits.domain())).toList();
        var configuredBounds = traits.domain().instance().bounds();
        binding.set(Binding.BOUNDS, configuredBounds);
        bounds = Term.variable(binding, Binding.BOUNDS, configuredBounds.getClass(), "bounds");
        add(bounds.usedAs(Term.Use.WHOLE), 0);
        for (int i = 0; i < sorts.size(); i++) {
            if (names.indexOf(names.get(i)) == i) {
                addComponent(i, sorts.get(i), names.get(i));
            }
            var element = elementNames.get(i);
            if (element != null) {
                add(
                        Term.element(
                                binding,
                                i,
                                sorts.get(i).contents().orElseThrow().element(),
                                element),
                        1);
            }
        }
        var pathTerms = List.copyOf(terms);
        for (var term : pathTerms) {
            addLookups(term, pathTerms);
            if (term.boxedType().isRecord() && !isLibraryType(term.boxedType())) {
                traits.helpers(term.boxedType())
                        .filter(it ->
                                !Modifier.isStatic(it.getModifiers()) && it.getParameterCount() > 0)
                        .forEach(method -> addCalls(method, List.of(term), pathTerms));
            }
        }
        traits.staticHelpers().forEach(method -> addCalls(method, List.of(), pathTerms));
    }

    /// Returns the cheapest terms.
    List<Term> all() {
        return terms.stream().sorted(Comparator.comparingInt(Term::cost)).limit(MAX_TERMS).toList();
    }

    /// Returns the values of a term in type-correct states; none if it reads several components.
    Set<Object> range(Term term) {
        return valuesByTerm.computeIfAbsent(
                term,
                _ -> {
                    var values = new LinkedHashSet<>();
                    if (term.components() == 0) {
                        Optional.ofNullable(term.value(binding)).ifPresent(values::add);
                    } else if (Integer.bitCount(term.components()) == 1) {
                        int component = Integer.numberOfTrailingZeros(term.components());
                        var axis = axes.get(component).values();
                        for (int i = 0; i < Math.min(axis.size(), MAX_PROBES); i++) {
                            int index =
                                    axis.size() <= MAX_PROBES ? i : (int) (i * 7919L % axis.size());
                            binding.set(component, axis.get(index));
                            Optional.ofNullable(term.value(binding)).ifPresent(values::add);
                        }
                    }
                    return values;
                });
    }

    private static boolean isLibraryType(Class<?> type) {
        return type == HostId.class || type == At.class || type == Packet.class;
    }

    private void addComponent(int index, Sort sort, String name) {
        switch (sort.kind()) {
            case HOST -> {
                var host = Term.variable(binding, index, atType(sort.type()), name);
                terms.add(host.usedAs(Term.Use.WHOLE));
                add(host.then(HostId.class, "{0}.id()", "{0}.id", a -> ((At<?>) a[0]).id()), 1);
                var state =
                        host.then(sort.type(), "{0}.state()", "{0}", a -> ((At<?>) a[0]).state());
                add(state.usedAs(Term.Use.WHOLE), 1);
            }
            case PACKET -> {
                var packet =
                        Term.variable(
                                binding,
                                index,
                                packetType(sort.type().asSubclass(Message.class)),
                                name);
                terms.add(packet);
                add(
                        packet.then(
                                HostId.class,
                                "{0}.source()",
                                "{0}.source",
                                a -> ((Packet<?>) a[0]).source()),
                        1);
                add(
                        packet.then(
                                HostId.class,
                                "{0}.destination()",
                                "{0}.destination",
                                a -> ((Packet<?>) a[0]).destination()),
                        1);
                add(
                        packet.then(
                                sort.type(),
                                "{0}.message()",
                                "{0}.message",
                                a -> ((Packet<?>) a[0]).message()),
                        1);
            }
            case VARIABLES ->
                    add(Term.variable(binding, index, sort.type(), name).usedAs(Term.Use.WHOLE), 1);
            case VALUE -> add(Term.variable(binding, index, sort.type(), name), 1);
            case COPY -> {}
        }
    }

    private static <H> Type atType(Class<H> state) {
        return new TypeToken<At<H>>() {}.where(new TypeParameter<H>() {}, state).getType();
    }

    private static <M extends Message> Type packetType(Class<M> message) {
        return new TypeToken<Packet<M>>() {}.where(new TypeParameter<M>() {}, message).getType();
    }

    private void add(Term term, int depth) {
        range(term);
        if (term.failed() || depth > MAX_DEPTH) {
            return;
        }
        terms.add(term);
        derivedTerms(term).forEach(derivedTerm -> add(derivedTerm, depth + 1));
    }

    private List<Term> derivedTerms(Term term) {
        if (term.is(HostId.class)) {
            var index =
                    term.then(int.class, "{0}.index()", "{0}.index", a -> ((HostId) a[0]).index());
            return isSymmetric(term) ? List.of() : List.of(index.usedAs(Term.Use.INDEX));
        }
        if (term.is(Optional.class)) {
            return List.of(
                    term.then(
                                    term.typeArgument(Optional.class, 0),
                                    "{0}.get()",
                                    "{0}",
                                    a -> ((Optional<?>) a[0]).orElse(null))
                            .guardedBy("{0}.isPresent()", "{0}.isEmpty()"));
        }
        if (term.is(Collection.class)) {
            return collectionTerms(term);
        }
        if (term.is(Map.class)) {
            var keys =
                    TypeToken.of(term.type())
                            .resolveType(returnType(Map.class, "keySet"))
                            .getType();
            return List.of(
                    term.then(keys, "{0}.keySet()", "{0}.keys", a -> ((Map<?, ?>) a[0]).keySet()));
        }
        if (term.is(Map.Entry.class)) {
            return List.of(
                    term.then(
                            term.typeArgument(Map.Entry.class, 0),
                            "{0}.getKey()",
                            "{0}.key",
                            a -> ((Map.Entry<?, ?>) a[0]).getKey()),
                    term.then(
                            term.typeArgument(Map.Entry.class, 1),
                            "{0}.getValue()",
                            "{0}.value",
                            a -> ((Map.Entry<?, ?>) a[0]).getValue()));
        }
        if (term.boxedType().isRecord()) {
            return isLibraryType(term.boxedType()) ? List.of() : recordTerms(term);
        }
        return term.boxedType().isSealed() && !term.is(Enum.class) && !term.is(String.class)
                ? casts(term)
                : List.of();
    }

    static Type returnType(Class<?> owner, String name) {
        return Arrays.stream(owner.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getGenericReturnType();
    }

    boolean isSymmetric(Term host) {
        return range(host).stream().anyMatch(id -> traits.isSymmetric(((HostId) id).role()));
    }

    private List<Term> collectionTerms(Term term) {
        var size =
                term.then(int.class, "{0}.size()", "{0}.size", a -> ((Collection<?>) a[0]).size());
        if (!term.is(List.class) || term.components() == 0) {
            return List.of(term.is(Set.class) ? size.usedAs(Term.Use.COUNT) : size);
        }
        var element = term.typeArgument(List.class, 0);
        var first = term.then(element, "{0}.getFirst()", "{0}.first", a -> element(a[0], 0));
        var last =
                term.then(
                        element,
                        "{0}.getLast()",
                        "{0}.last",
                        a -> element(a[0], ((List<?>) a[0]).size() - 1));
        return List.of(
                size,
                last.guardedBy("!{0}.isEmpty()", "{0}.isEmpty()").addCost(2),
                first.guardedBy("!{0}.isEmpty()", "{0}.isEmpty()").addCost(3));
    }

    private static @Nullable Object element(Object list, long index) {
        return index >= 0 && index < ((List<?>) list).size()
                ? ((List<?>) list).get((int) index)
                : null;
    }

    private List<Term> recordTerms(Term term) {
        var displayText = term.text().words().replaceFirst("\\.message$", "");
        var accessors =
                Records.components(term.boxedType()).stream()
                        .map(RecordComponent::getAccessor)
                        .filter(it ->
                                it.getReturnType() != bounds.boxedType() && it.trySetAccessible())
                        .toList();
        var helperMethods =
                traits.helpers(term.boxedType())
                        .filter(it ->
                                !Modifier.isStatic(it.getModifiers())
                                        && it.getParameterCount() == 0);
        return Stream.concat(accessors.stream(), helperMethods)
                .map(method ->
                        term.then(
                                        TypeToken.of(term.type())
                                                .resolveType(method.getGenericReturnType())
                                                .getType(),
                                        "{0}." + method.getName() + "()",
                                        displayText + "." + method.getName(),
                                        a -> call(method, a[0]))
                                .addCost(accessors.contains(method) ? 0 : 1))
                .toList();
    }

    private static @Nullable Object call(
            Method method, @Nullable Object receiverObject, Object... arguments) {
        return HangGuard.invoke(
                () -> Mistake.Site.of(method.getDeclaringClass(), method.getName()),
                () -> {
                    try {
                        return Objects.requireNonNull(method.invoke(receiverObject, arguments));
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalArgumentException(method.getName() + " failed", e);
                    }
                });
    }

    private List<Term> casts(Term term) {
        var castTerms = new ArrayList<Term>();
        for (var subclass : term.boxedType().getPermittedSubclasses()) {
            var name = traits.java().type(subclass);
            castTerms.add(
                    term.then(
                                    subclass,
                                    "((" + name + ") {0})",
                                    "{0}.as" + subclass.getSimpleName(),
                                    a -> subclass.isInstance(a[0]) ? a[0] : null)
                            .guardedBy("{0} instanceof " + name, "!({0} instanceof " + name + ")"));
        }
        return castTerms;
    }

    private void addLookups(Term container, List<Term> keys) {
        for (var key : keys) {
            if (key.components() == 0 || key.arguments().contains(container)) {
                continue;
            }
            var containerAndKey = List.of(container, key);
            if (container.is(List.class) && key.isNumber() && key.use() != Term.Use.COUNT) {
                if (key.use() == Term.Use.INDEX
                        ? hasOnePerHost(container, key)
                        : container.components() != 0) {
                    addElement(containerAndKey, 0);
                }
                if (container.components() != 0 && key.use() != Term.Use.INDEX) {
                    addElement(containerAndKey, 1);
                }
            } else if (container.is(Map.class)
                    && accepts(container.typeArgument(Map.class, 0), key)) {
                var value =
                        new Term(
                                container.typeArgument(Map.class, 1),
                                new Term.Text("{0}.get({1})", "{0}[{1}]"),
                                containerAndKey,
                                a -> ((Map<?, ?>) a[0]).get(a[1]));
                add(value.guardedBy("{0}.containsKey({1})", "!{0}.containsKey({1})").addCost(1), 2);
            }
        }
    }

    /// Returns whether a list always has one element per host of a role, so that it can be
    /// indexed by host number. `index` is the term for that number.
    private boolean hasOnePerHost(Term list, Term index) {
        var hosts = range(index.arguments().getFirst());
        return range(list).stream()
                .allMatch(each ->
                        hosts.stream()
                                .allMatch(id ->
                                        traits.roleSize(((HostId) id).role())
                                                == ((List<?>) each).size()));
    }

    /// Adds the term `list.get(index - base)`, with its bounds checks. `base` is 0 or 1, for
    /// zero-based or one-based indexing.
    private void addElement(List<Term> listAndIndex, int base) {
        var index = listAndIndex.get(1);
        var offset = base == 0 ? "" : " - 1";
        var java = index.is(Long.class) ? "Math.toIntExact({1})" : "{1}";
        var element =
                new Term(
                        listAndIndex.getFirst().typeArgument(List.class, 0),
                        new Term.Text("{0}.get(" + java + offset + ")", "{0}[{1}" + offset + "]"),
                        listAndIndex,
                        a -> element(a[0], ((Number) a[1]).longValue() - base));
        if (index.use() != Term.Use.INDEX) {
            element.guardedBy("{1} >= " + base, "{1} < " + base);
        }
        element.guardedBy(
                base == 0 ? "{1} < {0}.size()" : "{1} <= {0}.size()",
                base == 0 ? "{1} >= {0}.size()" : "{1} > {0}.size()");
        add(element.addCost(1 + 2 * base), 2);
    }

    static boolean accepts(Type expected, Term term) {
        return TypeToken.of(expected).wrap().isSupertypeOf(TypeToken.of(term.type()).wrap());
    }

    /// Adds a term for each call of a model's helper method with type-correct arguments from
    /// `candidates`, up to a limit. `receiver` is empty for a static method, and otherwise
    /// holds the object to call it on.
    private void addCalls(Method method, List<Term> receiver, List<Term> candidates) {
        var choices = new ArrayList<List<Term>>();
        receiver.forEach(term -> choices.add(List.of(term)));
        for (var parameter : method.getGenericParameterTypes()) {
            choices.add(
                    candidates.stream()
                            .filter(it -> accepts(parameter, it) && it.use() != Term.Use.INDEX)
                            .filter(it -> it.components() != 0 || it.boxedType().isRecord())
                            .toList());
        }
        if (choices.isEmpty() || choices.size() > 4) {
            return;
        }
        var template =
                IntStream.range(receiver.size(), choices.size())
                        .mapToObj(i -> "{" + i + "}")
                        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
        var owner = method.getDeclaringClass();
        var qualifier = owner == traits.java().place() ? "" : traits.java().type(owner) + ".";
        var text =
                receiver.isEmpty()
                        ? new Term.Text(qualifier + template, template)
                        : new Term.Text("{0}." + template, "{0}." + template);
        Term.Operation operation =
                a ->
                        call(
                                method,
                                receiver.isEmpty() ? null : a[0],
                                Arrays.copyOfRange(a, receiver.size(), a.length));
        Lists.cartesianProduct(choices).stream()
                .filter(arguments -> Set.copyOf(arguments).size() == arguments.size())
                .limit(MAX_CALLS_PER_HELPER)
                .forEach(arguments ->
                        add(
                                new Term(method.getGenericReturnType(), text, arguments, operation)
                                        .addCost(
                                                1
                                                        + (int)
                                                                arguments.stream()
                                                                        .filter(Term::isNumber)
                                                                        .count()),
                                3));
    }
}
