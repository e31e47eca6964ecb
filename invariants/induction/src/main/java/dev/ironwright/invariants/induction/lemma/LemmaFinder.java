package dev.ironwright.invariants.induction.lemma;

import com.google.common.base.Verify;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds a lemma that holds in all known states and excludes a given state.
///
/// The known states are samples of reachable states, and states that were
/// [assumed][#assumeReachable] to be reachable. Lemmas over fewer components are preferred, then
/// those over the facts that matter, then those over fewer elements of collections, then shorter
/// ones. If the model reads many hosts or packets at once, an existential lemma is preferred to
/// one over three components; otherwise it is the last resort.
public final class LemmaFinder {
    private final ModelTraits traits;
    private final LemmaLanguage language;
    private final List<StateSample> samples;
    private final List<FactState> assumedStates = new ArrayList<>();
    private final Map<List<VariableSort>, LemmaSignature> signaturesBySorts = new HashMap<>();
    private final Map<VariableSort, List<VariableSort>> elementSortsByFactSort = new HashMap<>();
    private final Map<VariableSort, ExistentialLemmas> existentialsBySubject = new HashMap<>();
    private final List<VariableSort> valueSorts;
    private final List<SharedPart.Group> sharedGroups;

    /// A fact of the state to exclude, or a value from the bounds.
    private record CandidateValue(VariableSort sort, Object value, boolean isEssential) {}

    /// @param domainFacts the type-correct facts of an instance
    public LemmaFinder(
            FactTable domainFacts,
            List<StateSample> samples,
            JavaSourceFormatter javaText,
            LemmaLanguage language) {
        this.samples = new ArrayList<>(samples);
        this.language = language;
        traits = new ModelTraits(domainFacts, samples, javaText);
        sharedGroups =
                domainFacts.rangeOfMatching(SharedPart.class::isInstance).values().stream()
                        .map(it -> ((SharedPart) it).group())
                        .distinct()
                        .toList();
        valueSorts = hasCollections(domainFacts) ? traits.valueSorts() : List.of();
    }

    private static boolean hasCollections(FactTable domainFacts) {
        return IntStream.range(0, domainFacts.size())
                .mapToObj(factId -> VariableSort.of(domainFacts.factAt(factId)).type())
                .distinct()
                .anyMatch(type -> hasCollections(type, 3));
    }

    private static boolean hasCollections(Class<?> type, int remainingDepth) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || remainingDepth > 0
                        && type.isRecord()
                        && Records.components(type).stream()
                                .anyMatch(component ->
                                        hasCollections(component.getType(), remainingDepth - 1));
    }

    public List<StateSample> samples() {
        return samples;
    }

    public void addSample(StateSample sample) {
        samples.add(sample);
    }

    /// Requires all further lemmas to hold in a state.
    public void assumeReachable(FactTable facts, BitSet state) {
        assumedStates.add(new FactState(facts, state));
    }

    /// Returns the simplest lemma that a state violates and no known state does.
    ///
    /// @param essentialFacts the facts of the state that matter
    public Optional<Lemma> findLemmaExcluding(
            FactTable facts, BitSet state, BitSet essentialFacts) {
        var candidateValues = new ArrayList<CandidateValue>();
        state.stream()
                .forEach(factId ->
                        addCandidateValues(
                                facts.factAt(factId), essentialFacts.get(factId), candidateValues));
        for (var sort : valueSorts) {
            sort.parameterValues(facts.instance())
                    .forEach(it -> candidateValues.add(new CandidateValue(sort, it, true)));
        }
        candidateValues.removeIf(candidateValue -> !traits.isReadableByClaims(candidateValue.sort));
        candidateValues.sort(
                Comparator.comparing(CandidateValue::sort, VariableSort.CANONICAL_ORDER));
        var excludedState = new FactState(facts, state);
        var universalValues =
                candidateValues.stream()
                        .filter(it ->
                                it.sort
                                        .nestedCollection()
                                        .filter(NestedCollection::holdsNames)
                                        .isEmpty())
                        .toList();
        int existentialRank = traits.readsManyAtOnce() ? 2 : language.allowsArithmetic() ? 3 : 0;
        Optional<Lemma> lemma = Optional.empty();
        for (int count = 1; count <= language.maxVariables() && lemma.isEmpty(); count++) {
            lemma = universalLemma(facts, universalValues, count, true);
            if (lemma.isPresent() && lemma.get().tests().anyMatch(Term::readsListEnd)) {
                lemma =
                        Optional.of(
                                universalLemma(facts, universalValues, count, false)
                                        .orElse(lemma.get()));
            }
            if (lemma.isEmpty() && count == existentialRank) {
                lemma = existentialLemma(excludedState, candidateValues);
            }
        }
        return lemma;
    }

    private Optional<Lemma> existentialLemma(FactState state, List<CandidateValue> subjects) {
        return subjects.stream()
                .filter(it -> it.sort.kind() != VariableSort.Kind.COPY)
                .flatMap(subject -> existentialLemma(state, subject).stream())
                .min(Comparator.comparingInt(Lemma::cost));
    }

    private Optional<Lemma> existentialLemma(FactState state, CandidateValue subject) {
        var lemmas =
                existentialsBySubject.computeIfAbsent(
                        subject.sort,
                        sort ->
                                new ExistentialLemmas(
                                        signatureFor(List.of(sort)),
                                        traits.witnessSorts().stream()
                                                .map(it ->
                                                        new ExistentialCandidates(
                                                                signatureFor(List.of(sort, it)),
                                                                traits))
                                                .toList()));
        while (true) {
            var lemma = lemmas.findLemmaExcluding(state, subject.value);
            var refutation = lemma.flatMap(this::knownStateViolating);
            if (refutation.isEmpty()) {
                return lemma.filter(it ->
                        !it.conclusions().isEmpty()
                                && it.violationFormula(state.facts()).holds(state.factIds())
                                && !it.hasEvaluationError());
            }
            Verify.verify(
                    lemmas.recordTruthVectors(refutation.get()), "a lemma was proposed twice");
        }
    }

    private Optional<Lemma> universalLemma(
            FactTable facts,
            List<CandidateValue> candidateValues,
            int variableCount,
            boolean allowsListEnds) {
        var assignmentsByPreference = new TreeMap<Long, List<List<CandidateValue>>>();
        for (var assignment : candidateAssignments(candidateValues, variableCount)) {
            long inessentialCount =
                    assignment.stream()
                            .filter(candidateValue -> !candidateValue.isEssential)
                            .count();
            long elementCount =
                    assignment.stream()
                            .filter(candidateValue ->
                                    candidateValue.sort.nestedCollection().isPresent())
                            .count();
            assignmentsByPreference
                    .computeIfAbsent(
                            inessentialCount * (variableCount + 1) + elementCount,
                            _ -> new ArrayList<>())
                    .add(assignment);
        }
        for (var assignments : assignmentsByPreference.values()) {
            var lemma = shortestLemma(facts, assignments, allowsListEnds);
            if (lemma.isPresent()) {
                return lemma;
            }
        }
        return Optional.empty();
    }

    private void addCandidateValues(
            Object fact, boolean isEssential, List<CandidateValue> candidateValues) {
        if (fact instanceof SharedPart part && part.values().isEmpty()) {
            return;
        }
        if (!sharedGroups.isEmpty() && sharedGroups.getFirst().recordClass().isInstance(fact)) {
            // This instance is not split, but its lemmas must apply to the one that is.
            sharedGroups.stream()
                    .flatMap(group -> group.partsOf(fact).stream())
                    .forEach(part -> addCandidateValues(part, isEssential, candidateValues));
            return;
        }
        var factSort = VariableSort.of(fact);
        candidateValues.add(new CandidateValue(factSort, fact, isEssential));
        for (var sort :
                elementSortsByFactSort.computeIfAbsent(factSort, VariableSort::elementSorts)) {
            sort.valuesIn(fact)
                    .distinct()
                    .sorted(Comparator.comparing(Object::toString))
                    .forEach(element ->
                            candidateValues.add(new CandidateValue(sort, element, isEssential)));
        }
    }

    /// Returns whether the values chosen for a lemma's variables include both an element of a
    /// collection and the record that holds the collection. Such a choice is redundant,
    /// because a lemma about the element can already read that record.
    private static boolean containsElementAndOwner(List<CandidateValue> assignment) {
        return assignment.stream()
                .anyMatch(chosenValue ->
                        chosenValue.value instanceof NestedCollection.Element(var owner, var _)
                                && assignment.stream()
                                        .anyMatch(otherValue -> otherValue.value.equals(owner)));
    }

    private static List<List<CandidateValue>> candidateAssignments(
            List<CandidateValue> candidateValues, int variableCount) {
        var assignments = new ArrayList<List<CandidateValue>>();
        if (variableCount <= candidateValues.size()) {
            var indices =
                    IntStream.range(0, candidateValues.size())
                            .boxed()
                            .collect(ImmutableSet.toImmutableSet());
            Sets.combinations(indices, variableCount)
                    .forEach(combination ->
                            assignments.add(
                                    combination.stream()
                                            .sorted()
                                            .map(candidateValues::get)
                                            .toList()));
        }
        assignments.removeIf(assignment ->
                assignment.getFirst().sort.kind() == VariableSort.Kind.VALUE
                        || containsElementAndOwner(assignment)
                        || variableCount > 1
                                && assignment.getLast().sort.kind() == VariableSort.Kind.COPY);
        return assignments;
    }

    private Optional<Lemma> shortestLemma(
            FactTable facts, List<List<CandidateValue>> assignments, boolean allowsListEnds) {
        Lemma bestLemma = null;
        for (var assignment : assignments) {
            var signature = signatureFor(assignment.stream().map(CandidateValue::sort).toList());
            var values = assignment.stream().map(CandidateValue::value).toList();
            while (true) {
                int literalLimit =
                        bestLemma == null ? Integer.MAX_VALUE : bestLemma.literals().size();
                var lemma =
                        signature
                                .findLemmaExcluding(
                                        facts.instance().bounds(),
                                        values,
                                        literalLimit,
                                        allowsListEnds)
                                .orElse(null);
                if (lemma == null || bestLemma != null && bestLemma.cost() <= lemma.cost()) {
                    break;
                }
                if (holdsInKnownStates(lemma)) {
                    lemma.violationFormula(facts);
                    bestLemma = lemma.hasEvaluationError() ? bestLemma : lemma;
                }
            }
        }
        return Optional.ofNullable(bestLemma);
    }

    /// Returns whether a lemma holds in all sampled or assumed states. If a state violates it,
    /// that state is recorded so that the lemma is not proposed again.
    private boolean holdsInKnownStates(Lemma lemma) {
        var refutation = knownStateViolating(lemma);
        refutation.ifPresent(state ->
                lemma.signature()
                        .recordTruthVectors(state.facts(), state.factIds().stream().toArray()));
        return refutation.isEmpty();
    }

    private Optional<FactState> knownStateViolating(Lemma lemma) {
        for (var state : assumedStates) {
            if (lemma.violationFormula(state.facts()).holds(state.factIds())) {
                return Optional.of(state);
            }
        }
        for (var sample : samples) {
            var stateIndex = sample.findSatisfyingState(lemma.violationFormula(sample));
            if (stateIndex.isPresent()) {
                return Optional.of(
                        new FactState(
                                sample,
                                sample.factIdsOfState(stateIndex.getAsInt())
                                        .collect(BitSet::new, BitSet::set, BitSet::or)));
            }
        }
        return Optional.empty();
    }

    private LemmaSignature signatureFor(List<VariableSort> sorts) {
        return signaturesBySorts.computeIfAbsent(
                sorts,
                _ -> {
                    var signature = new LemmaSignature(sorts, traits, language);
                    samples.forEach(sample -> signature.recordTruthVectors(sample, samples.size()));
                    return signature;
                });
    }

    /// Returns the names that a new record in a model must not have.
    public static Set<String> takenNames(Model model) {
        return Stream.concat(
                        Stream.concat(Stream.of(model.type()), Model.parts(model.type()))
                                .map(Class::getSimpleName),
                        model.claims().stream().map(ClaimType::name))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
