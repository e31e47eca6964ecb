package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.sample.Sample;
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
/// The known states are samples of reachable states, and states that were [assumed][#assume] to be
/// reachable. Lemmas over fewer components are preferred, then those over the facts that matter,
/// then those over fewer elements of collections, then shorter ones.
public final class LemmaFinder {
    private final Traits traits;
    private final Language language;
    private final List<Sample> samples;
    private final List<State> assumedStates = new ArrayList<>();
    private final Map<List<Sort>, Signature> signatures = new HashMap<>();
    private final Map<Sort, List<Sort>> elementSorts = new HashMap<>();
    private final List<Sort> valueSorts;

    private record State(Facts facts, BitSet members) {}

    /// A fact of the state to exclude, or a value from the bounds.
    private record Member(Sort sort, Object value, boolean essential) {}

    /// @param domain the type-correct facts of an instance
    public LemmaFinder(Facts domain, List<Sample> samples, JavaText javaText, Language language) {
        this.samples = new ArrayList<>(samples);
        this.language = language;
        traits = new Traits(domain, samples, javaText);
        valueSorts = hasCollections(domain) ? traits.valueSorts() : List.of();
    }

    private static boolean hasCollections(Facts domain) {
        return IntStream.range(0, domain.size())
                .mapToObj(id -> Sort.of(domain.fact(id)).type())
                .distinct()
                .anyMatch(type -> hasCollections(type, 3));
    }

    private static boolean hasCollections(Class<?> type, int depth) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || depth > 0
                        && type.isRecord()
                        && Records.components(type).stream()
                                .anyMatch(each -> hasCollections(each.getType(), depth - 1));
    }

    public List<Sample> samples() {
        return samples;
    }

    public void learn(Sample sample) {
        samples.add(sample);
    }

    /// Requires all further lemmas to hold in a state.
    public void assume(Facts facts, BitSet state) {
        assumedStates.add(new State(facts, state));
    }

    /// Returns the simplest lemma that a state violates and no known state does.
    ///
    /// @param essential the facts of the state that matter
    public Optional<Lemma> excluding(Facts facts, BitSet state, BitSet essential) {
        var members = new ArrayList<Member>();
        state.stream().forEach(id -> addMembers(facts.fact(id), essential.get(id), members));
        for (var sort : valueSorts) {
            sort.constants(facts.instance()).forEach(it -> members.add(new Member(sort, it, true)));
        }
        members.removeIf(member -> !traits.isReadable(member.sort));
        members.sort(Comparator.comparing(Member::sort, Sort.ORDER));
        for (int size = 1; size <= language.components(); size++) {
            var assignmentsByPreference = new TreeMap<Long, List<List<Member>>>();
            for (var assignment : candidateAssignments(members, size)) {
                long inessentialCount =
                        assignment.stream().filter(member -> !member.essential).count();
                long elementCount =
                        assignment.stream()
                                .filter(member -> member.sort.contents().isPresent())
                                .count();
                assignmentsByPreference
                        .computeIfAbsent(
                                inessentialCount * (size + 1) + elementCount,
                                _ -> new ArrayList<>())
                        .add(assignment);
            }
            for (var assignments : assignmentsByPreference.values()) {
                var lemma = shortestLemma(facts, assignments);
                if (lemma.isPresent()) {
                    return lemma;
                }
            }
        }
        return Optional.empty();
    }

    private void addMembers(Object fact, boolean essential, List<Member> members) {
        var factSort = Sort.of(fact);
        members.add(new Member(factSort, fact, essential));
        for (var sort : elementSorts.computeIfAbsent(factSort, Sort::elementSorts)) {
            sort.valuesIn(fact)
                    .distinct()
                    .sorted(Comparator.comparing(Object::toString))
                    .forEach(element -> members.add(new Member(sort, element, essential)));
        }
    }

    /// Returns whether the values chosen for a lemma's variables include both an element of a
    /// collection and the record that holds the collection. Such a choice is redundant,
    /// because a lemma about the element can already read that record.
    private static boolean containsElementAndOwner(List<Member> assignment) {
        return assignment.stream()
                .anyMatch(one ->
                        one.value instanceof Contents.Element(var owner, var _)
                                && assignment.stream()
                                        .anyMatch(other -> other.value.equals(owner)));
    }

    private static List<List<Member>> candidateAssignments(List<Member> members, int size) {
        var candidates = new ArrayList<List<Member>>();
        if (size <= members.size()) {
            var indices =
                    IntStream.range(0, members.size())
                            .boxed()
                            .collect(ImmutableSet.toImmutableSet());
            Sets.combinations(indices, size)
                    .forEach(combination ->
                            candidates.add(
                                    combination.stream().sorted().map(members::get).toList()));
        }
        candidates.removeIf(assignment ->
                assignment.getFirst().sort.kind() == Sort.Kind.VALUE
                        || containsElementAndOwner(assignment)
                        || size > 1 && assignment.getLast().sort.kind() == Sort.Kind.COPY);
        return candidates;
    }

    private Optional<Lemma> shortestLemma(Facts facts, List<List<Member>> assignments) {
        Lemma best = null;
        for (var assignment : assignments) {
            var signature = signature(assignment.stream().map(Member::sort).toList());
            var values = assignment.stream().map(Member::value).toList();
            while (true) {
                int limit = best == null ? Integer.MAX_VALUE : best.literals().size();
                var lemma =
                        signature.excluding(facts.instance().bounds(), values, limit).orElse(null);
                if (lemma == null || best != null && best.cost() <= lemma.cost()) {
                    break;
                }
                if (holdsInKnownStates(lemma)) {
                    lemma.violation(facts);
                    best = lemma.failed() ? best : lemma;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    /// Returns whether a lemma holds in all sampled or assumed states. If a state violates it,
    /// that state is recorded so that the lemma is not proposed again.
    private boolean holdsInKnownStates(Lemma lemma) {
        for (var state : assumedStates) {
            if (lemma.violation(state.facts).holds(state.members)) {
                lemma.signature().observe(state.facts, state.members.stream().toArray());
                return false;
            }
        }
        for (var sample : samples) {
            var violatingState = sample.find(lemma.violation(sample));
            if (violatingState.isPresent()) {
                lemma.signature()
                        .observe(sample, sample.state(violatingState.getAsInt()).toArray());
                return false;
            }
        }
        return true;
    }

    private Signature signature(List<Sort> sorts) {
        return signatures.computeIfAbsent(
                sorts,
                _ -> {
                    var signature = new Signature(sorts, traits, language);
                    samples.forEach(sample -> signature.observe(sample, samples.size()));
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
