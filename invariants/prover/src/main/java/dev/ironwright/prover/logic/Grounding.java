package dev.ironwright.prover.logic;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import javax.lang.model.element.Element;

/// Expands quantifiers and aggregates over small ranges and relations.
///
/// The result has no quantifiers and counts exactly. Unlike a model of a query with
/// [AggregateAxioms], each of its models is therefore a finite model of the original formulas.
public final class Grounding {
    private static final int MAX_VISITED_TERMS = 1_000_000;
    private static final int MAX_CONSTANT_RANGE = 64;

    /// The sizes to which a search is restricted.
    ///
    /// @param range the greatest length of a range, such as a role or a list
    /// @param rows the greatest number of rows in a relation, such as the packets of one class
    public record Scope(int range, int rows) {}

    /// A row of unknowns, which is in its relation if its count is positive.
    private record Row(Term count, List<Term> columns) {
        Term matches(List<Term> tuple) {
            return Terms.and(Terms.less(Terms.ZERO, count), Terms.equal(columns, tuple));
        }
    }

    /// A tuple that an aggregate includes under a condition.
    private record Element(Term condition, List<Term> tuple) {}

    private record Occurrence(Term term, Map<Long, Term> values) {}

    private static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Scope scope;
    private final Map<String, ToLongFunction<List<Long>>> computedFunctions;
    private final Map<String, List<Row>> rowsByRelation = new LinkedHashMap<>();
    private final Map<Occurrence, Term> expansions = new HashMap<>();
    private final Map<Term, Term> namesByTerm = new HashMap<>();
    private final Set<Term> assertions = new LinkedHashSet<>();
    private final Set<Term> unknowns = new LinkedHashSet<>();
    private final Map<String, Axiom> definitionsByFunction = new HashMap<>();
    private int visitedCount;

    private Grounding(Scope scope, Map<String, ToLongFunction<List<Long>>> computedFunctions) {
        this.scope = scope;
        this.computedFunctions = computedFunctions;
    }

    /// Expands closed formulas. Returns empty if the result would be too large.
    ///
    /// @param definitions facts about one function each, whose application is the only trigger
    /// @param vocabulary a formula that quantifies over every relation whose rows will be read
    /// @param computedFunctions the functions of one or two integers that have a fixed meaning
    public static Optional<Grounding> of(
            List<Term> formulas,
            List<Axiom> definitions,
            Term vocabulary,
            Scope scope,
            Map<String, ToLongFunction<List<Long>>> computedFunctions) {
        var grounding = new Grounding(scope, computedFunctions);
        Values.append(formulas, vocabulary)
                .forEach(it -> it.forEachSubterm(grounding::declareRows));
        for (var definition : definitions) {
            grounding.definitionsByFunction.put(triggerOf(definition).name(), definition);
            definition.fact().forEachSubterm(grounding::declareRows);
        }
        try {
            formulas.forEach(it -> grounding.assertions.add(grounding.expand(it, Map.of())));
            return Optional.of(grounding);
        } catch (TooLargeException _) {
            return Optional.empty();
        }
    }

    public List<Term> assertions() {
        return List.copyOf(assertions);
    }

    /// Returns conditions that make a model easy to read, most important first: few rows, no
    /// negative numbers, and small values.
    public List<Term> preferences() {
        var preferences = new ArrayList<Term>();
        for (var rows : rowsByRelation.values()) {
            rows.reversed().forEach(row -> preferences.add(Terms.equal(row.count, Terms.ZERO)));
        }
        for (int limit : List.of(10, 3, 2, 1)) {
            unknowns.stream()
                    .filter(it -> !it.isBoolean())
                    .forEach(it -> preferences.add(Terms.below(it, Term.number(limit))));
        }
        unknowns.stream().filter(Term::isBoolean).map(Terms::not).forEach(preferences::add);
        return preferences;
    }

    /// Returns the interpretation of the original formulas that a model of the assertions gives.
    public Interpretation interpret(Interpretation.Functions model) {
        var interpretation = new Interpretation(new Aggregates(), computedFunctions, model);
        rowsByRelation.forEach((name, rows) -> {
            for (var row : rows) {
                long count = interpretation.evaluate(row.count);
                if (count > 0) {
                    interpretation
                            .tableOf(name)
                            .putIfAbsent(Values.map(row.columns, interpretation::evaluate), count);
                }
            }
        });
        return interpretation;
    }

    private void declareRows(Term term) {
        if (!term.is(Operator.EXISTS) || term.argument(1).is(Operator.BELOW)) {
            return;
        }
        var relation = relationOf(term);
        rowsByRelation.computeIfAbsent(
                relation.name(),
                _ -> IntStream.range(0, scope.rows).mapToObj(i -> newRow(relation, i)).toList());
    }

    private static Term relationOf(Term quantifier) {
        var guard = quantifier.argument(1);
        return guard.is(Operator.LESS) ? guard.argument(1) : guard;
    }

    private Row newRow(Term relation, int index) {
        var name = relation.name() + "!row" + index;
        var columns = new ArrayList<Term>();
        for (var argument : relation.arguments()) {
            columns.add(
                    Term.function(name + "!" + columns.size(), argument.isBoolean(), List.of()));
        }
        var count = Term.function(name, false, List.of());
        assertions.add(Terms.below(count, Term.number(relation.isBoolean() ? 2 : scope.rows + 1)));
        unknowns.add(count);
        unknowns.addAll(columns);
        return new Row(count, columns);
    }

    /// @param values the value of each free variable, by its id
    private Term expand(Term term, Map<Long, Term> values) {
        visit();
        return switch (term.operator()) {
            case TRUE, FALSE, NUMBER -> term;
            case VARIABLE -> Objects.requireNonNull(values.get(term.value()));
            case FUNCTION -> apply(term.withArguments(expandArguments(term, values)));
            case EXISTS, SIZE, LEAST, SUM, NTH -> {
                var occurrence =
                        new Occurrence(
                                term,
                                Maps.toMap(
                                        term.freeVariableIds(),
                                        id -> Objects.requireNonNull(values.get(id))));
                var expansion = expansions.get(occurrence);
                if (expansion == null) {
                    expansion = named(expandBinder(term, values));
                    expansions.put(occurrence, expansion);
                }
                yield expansion;
            }
            default -> Rewriter.rebuild(term, expandArguments(term, values));
        };
    }

    private void visit() {
        if (++visitedCount > MAX_VISITED_TERMS) {
            throw new TooLargeException();
        }
    }

    private List<Term> expandArguments(Term term, Map<Long, Term> values) {
        return term.arguments().stream().map(it -> expand(it, values)).toList();
    }

    /// Returns a constant that equals the term, so that the term is printed only once.
    private Term named(Term term) {
        if (term.arguments().isEmpty()) {
            return term;
        }
        var name = namesByTerm.get(term);
        if (name == null) {
            name = Term.function("value!" + namesByTerm.size(), term.isBoolean(), List.of());
            namesByTerm.put(term, name);
            assertions.add(Terms.equal(name, term));
        }
        return name;
    }

    private Term apply(Term application) {
        var rows = rowsByRelation.get(application.name());
        if (rows != null) {
            var count = Terms.ZERO;
            for (var row : rows.reversed()) {
                count = Terms.conditional(row.matches(application.arguments()), row.count, count);
            }
            return named(application.isBoolean() ? Terms.less(Terms.ZERO, count) : count);
        }
        var function = computedFunctions.get(application.name());
        var definition = definitionsByFunction.get(application.name());
        boolean isNew = unknowns.add(application);
        if (isNew && function != null) {
            tabulate(application, function);
        }
        if (isNew && definition != null) {
            instantiate(definition, application);
        }
        return application;
    }

    private static Term triggerOf(Axiom definition) {
        return definition.triggers().getFirst().getFirst();
    }

    private void instantiate(Axiom definition, Term application) {
        var values = new HashMap<Long, Term>();
        Streams.forEachPair(
                triggerOf(definition).arguments().stream(),
                application.arguments().stream(),
                (variable, value) -> values.put(variable.value(), value));
        assertions.add(expand(definition.fact(), values));
    }

    /// Defines a computed function for small arguments.
    private void tabulate(Term application, ToLongFunction<List<Long>> function) {
        var numbers = LongStream.rangeClosed(0, 2L * scope.range + 1).boxed().toList();
        for (var arguments :
                Lists.cartesianProduct(
                        Collections.nCopies(application.arguments().size(), numbers))) {
            visit();
            long value = function.applyAsLong(arguments);
            var result = application.isBoolean() ? Terms.truth(value != 0) : Term.number(value);
            assertions.add(
                    Terms.equal(
                            application.withArguments(Values.map(arguments, Term::number)),
                            result));
        }
    }

    private Term expandBinder(Term term, Map<Long, Term> values) {
        if (term.is(Operator.EXISTS)) {
            var cases = new ArrayList<Term>();
            forEachBinding(
                    term,
                    values,
                    (guard, inner) -> cases.add(Terms.and(guard, expand(term.argument(2), inner))));
            return Terms.or(cases);
        }
        var elements = new ArrayList<Element>();
        collect(term.argument(0), values, Terms.TRUE, elements);
        if (term.is(Operator.NTH)) {
            return nthOf(elements, named(expand(term.argument(1), values)));
        }
        return term.is(Operator.LEAST)
                ? leastOf(elements)
                : sumOf(elements, term.is(Operator.SUM) ? List::getLast : _ -> Terms.ONE);
    }

    /// Visits the possible values of a quantifier's variables, each with its guard.
    private void forEachBinding(
            Term quantifier, Map<Long, Term> values, BiConsumer<Term, Map<Long, Term>> visitor) {
        var variables = quantifier.argument(0).arguments();
        var inner = new HashMap<>(values);
        if (quantifier.argument(1).is(Operator.BELOW)) {
            var length = expand(quantifier.argument(1).argument(1), values);
            long limit = limitOf(length);
            assertions.add(Terms.atMost(length, Term.number(limit)));
            for (long i = 0; i < limit; i++) {
                inner.put(variables.getFirst().value(), Term.number(i));
                visitor.accept(Terms.less(Term.number(i), length), inner);
            }
            return;
        }
        var relation = relationOf(quantifier);
        for (var row : Objects.requireNonNull(rowsByRelation.get(relation.name()))) {
            variables.forEach(
                    it -> inner.put(it.value(), row.columns.get(relation.arguments().indexOf(it))));
            visitor.accept(row.matches(expandArguments(relation, inner)), inner);
        }
    }

    /// A computed length, which is a number of subsets, may be larger than other ranges.
    private long limitOf(Term length) {
        if (length.isNumber()) {
            return Math.min(length.value(), MAX_CONSTANT_RANGE);
        }
        return computedFunctions.containsKey(length.name()) ? 2L * scope.range + 2 : scope.range;
    }

    private void collect(
            Term body, Map<Long, Term> values, Term condition, List<Element> elements) {
        if (body.is(Operator.YIELD)) {
            elements.add(new Element(named(condition), expandArguments(body, values)));
        } else if (body.is(Operator.EXISTS)) {
            forEachBinding(
                    body,
                    values,
                    (guard, inner) ->
                            collect(
                                    body.argument(2),
                                    inner,
                                    Terms.and(condition, guard),
                                    elements));
        } else {
            var guards =
                    body.conjuncts().stream()
                            .filter(it -> !it.yields())
                            .map(it -> expand(it, values));
            var innerCondition = Terms.and(condition, Terms.and(guards.toList()));
            body.arguments().stream()
                    .filter(Term::yields)
                    .forEach(it -> collect(it, values, innerCondition, elements));
        }
    }

    private Term sumOf(List<Element> elements, Function<List<Term>, Term> summand) {
        var sum = Terms.ZERO;
        for (int i = 0; i < elements.size(); i++) {
            var element = elements.get(i);
            var repetitions = new ArrayList<Term>();
            for (var earlier : elements.subList(0, i)) {
                visit();
                repetitions.add(
                        Terms.and(earlier.condition, Terms.equal(earlier.tuple, element.tuple)));
            }
            var isNew = Terms.and(element.condition, Terms.not(Terms.or(repetitions)));
            sum =
                    Terms.plus(
                            sum,
                            Terms.conditional(isNew, summand.apply(element.tuple), Terms.ZERO));
        }
        return sum;
    }

    private Term nthOf(List<Element> elements, Term rank) {
        var result = Term.number(-1);
        for (var element : elements) {
            var value = element.tuple.getLast();
            var smallerCount =
                    sumOf(elements, it -> Terms.indicator(Terms.less(it.getLast(), value)));
            var isNth = Terms.and(element.condition, Terms.equal(smallerCount, rank));
            result = named(Terms.conditional(isNth, value, result));
        }
        return result;
    }

    private Term leastOf(List<Element> elements) {
        var least = Term.number(-1);
        var isFound = Terms.FALSE;
        for (var element : elements) {
            var value = element.tuple.getFirst();
            var isLess = Terms.implies(isFound, Terms.less(value, least));
            least = named(Terms.conditional(Terms.and(element.condition, isLess), value, least));
            isFound = named(Terms.or(isFound, element.condition));
        }
        return least;
    }
}
