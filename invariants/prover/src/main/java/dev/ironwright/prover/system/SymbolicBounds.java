package dev.ironwright.prover.system;

import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/// A model's bounds as unknowns, with what may be assumed about them: the minimum of each `@Range`,
/// and the restrictions that the user asks for.
public final class SymbolicBounds {
    private static final int MAX_ENUMERATED_MAXIMUM = 64;

    private final Evaluator evaluator;
    private final BoundsType type;
    private final List<String> keptMaximums;
    private final Map<String, String> fixedSettings;
    private final List<Term> rangeConditions = new ArrayList<>();
    private final Map<String, Value> unknownsByName = new LinkedHashMap<>();
    private final Set<String> boundNames = new HashSet<>();
    private final List<String> descriptions = new ArrayList<>();
    private final Failures.Attempt<Value> construction;

    /// Creates the bounds.
    ///
    /// @param keptMaximums the bounds whose maximum is assumed
    /// @param fixedSettings the bounds that have one value, in command-line syntax
    public SymbolicBounds(
            Evaluator evaluator,
            BoundsType type,
            List<String> keptMaximums,
            Map<String, String> fixedSettings) {
        this.evaluator = evaluator;
        this.type = type;
        this.keptMaximums = keptMaximums;
        this.fixedSettings = fixedSettings;
        construction =
                Failures.attemptWithCertainFailures(() ->
                        evaluator
                                .sources()
                                .locatedAt(type.record(), () -> construct(type.record())));
    }

    public Value value() {
        return construction.result();
    }

    /// Returns the conditions that the ranges and the constructor impose.
    List<Term> assumptions() {
        return Values.append(rangeConditions, Terms.not(construction.failure()));
    }

    /// Returns the conditions under which neither the constructor nor the setup throws.
    List<String> describeChecks(Term setupFailure) {
        var isAccepted = Terms.not(Terms.or(construction.failure(), setupFailure));
        var locations = String.join(", ", Failures.boundsChecks());
        return new BoundsConditions(type)
                .describe(isAccepted, "bounds that pass the checks at " + locations);
    }

    /// Returns the constructor's arguments for the bounds that are not fixed, by name.
    public Map<String, Value> unknowns() {
        return Collections.unmodifiableMap(unknownsByName);
    }

    /// Returns the range of each bound, such as `hosts >= 1`.
    public List<String> descriptions() {
        return List.copyOf(descriptions);
    }

    private Value construct(Class<?> recordClass) {
        var components = Records.components(recordClass);
        var arguments =
                Values.map(
                        components,
                        it -> it.getType().isRecord() ? construct(it.getType()) : readBound(it));
        var result = evaluator.construct(recordClass, arguments);
        for (int i = 0; i < components.size(); i++) {
            if (arguments.get(i) instanceof Value.Scalar argument
                    && !argument.equals(result.field(i))) {
                descriptions.add(components.get(i).getName() + " as its constructor changes it");
            }
        }
        return result;
    }

    private Value readBound(RecordComponent component) {
        var name = component.getName();
        var bound =
                type.bounds().stream()
                        .filter(candidate -> candidate.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        if (!boundNames.add(name)) {
            throw new UnsupportedConstructException(
                    "two bounds with the name " + name, "Rename one of them.");
        }
        var fixedSetting = fixedSettings.get(name);
        if (fixedSetting != null) {
            descriptions.add(name + " = " + fixedSetting);
            return Value.constant(bound.parse(fixedSetting));
        }
        var value =
                new UnknownValues("", Map.of(), _ -> {})
                        .read(component.getGenericType(), StatePaths.ofBound(name), List.of());
        unknownsByName.put(name, value);
        var elements = bound.list() ? value.elements() : SymbolicCollection.of(value);
        if (bound.element().isEnum()) {
            rangeConditions.add(
                    elements.allMatch(SymbolicCollection.constantsOf(bound.element())::contains));
        }
        var range = component.getAnnotation(Range.class);
        boolean isInteger =
                Set.of(int.class, long.class, Integer.class, Long.class).contains(bound.element());
        var limits =
                range != null && isInteger
                        ? assumeRange(bound, range, elements)
                        : List.<String>of();
        descriptions.add(
                limits.isEmpty()
                        ? "any " + name
                        : (bound.list() ? "each of " : "")
                                + name
                                + " "
                                + String.join(" and ", limits));
        return value;
    }

    /// Assumes the limits of a range, and returns their descriptions.
    private List<String> assumeRange(
            BoundsType.Bound bound, Range range, SymbolicCollection elements) {
        var limits = new ArrayList<String>();
        if (range.min() != Long.MIN_VALUE) {
            limits.add(">= " + range.min());
            rangeConditions.add(
                    elements.allMatch(
                            element -> Terms.atMost(Term.number(range.min()), element.term())));
        }
        if (keptMaximums.contains(bound.name())) {
            limits.add("<= " + range.max());
            rangeConditions.add(
                    elements.allMatch(
                            element -> Terms.atMost(element.term(), Term.number(range.max()))));
            if (!bound.list() && range.max() <= MAX_ENUMERATED_MAXIMUM) {
                // This follows from the maximum, but spares the solver a pigeonhole argument.
                rangeConditions.add(
                        elements.allMatch(element ->
                                SymbolicCollection.indices(element.term())
                                        .allMatch(index ->
                                                Terms.or(
                                                        LongStream.range(0, range.max())
                                                                .mapToObj(number ->
                                                                        Terms.equal(
                                                                                index.term(),
                                                                                Term.number(
                                                                                        number)))
                                                                .toList()))));
            }
        }
        return limits;
    }
}
