package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.learner.Learner;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds a lemma that holds in all known states and excludes a given state.
///
/// The known states are samples of reachable states, and states that were
/// [assumed][#assumeReachable] to be reachable. The learner sees only a few thousand samples. Each
/// lemma that it proposes is tested in all of them at once, as a formula.
public final class LemmaFinder {
    /// Below this cost, a lemma about the facts that matter is preferred to any other.
    private static final int RELEVANT_LEMMA_COST = 54;

    private record FactState(FactTable facts, BitSet factIds) {}

    private final List<StateSample> samples;
    private final JavaSourceFormatter formatter;
    private final LearnerStates states;
    private final Learner learner;
    private final List<FactState> assumedStates = new ArrayList<>();
    private final Map<Class<?>, BoundedLemma> singleCopyLemmas = new HashMap<>();

    /// Creates a finder.
    ///
    /// @param domainFacts the type-correct facts of an instance
    public LemmaFinder(
            FactTable domainFacts,
            List<StateSample> samples,
            JavaSourceFormatter formatter,
            LemmaLanguage language) {
        this.samples = new ArrayList<>(samples);
        this.formatter = formatter;
        states = new LearnerStates(domainFacts, samples);
        learner = new ModelTraits(domainFacts, samples, states).learner(formatter, language);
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
        learner.assumeReachable(states.stateOf(facts, state, state));
    }

    /// Returns the simplest lemma that a state violates and no known state does.
    ///
    /// @param essentialFacts the facts of the state that matter
    public Optional<BoundedLemma> findLemmaExcluding(
            FactTable facts, BitSet state, BitSet essentialFacts) {
        var excluded = new FactState(facts, state);
        return singleCopyLemma(excluded)
                .or(() -> learn(excluded, essentialFacts, RELEVANT_LEMMA_COST))
                .or(() -> learn(excluded, state, Integer.MAX_VALUE));
    }

    private Optional<BoundedLemma> singleCopyLemma(FactState excluded) {
        return excluded.factIds.stream()
                .mapToObj(excluded.facts::factAt)
                .filter(SecondCopy.class::isInstance)
                .map(it ->
                        singleCopyLemmas.computeIfAbsent(
                                ((SecondCopy) it).packet().message().getClass(), BoundedLemma::new))
                .filter(it -> knownStateViolating(it).isEmpty())
                .findFirst();
    }

    private Optional<BoundedLemma> learn(FactState excluded, BitSet visibleFacts, int costLimit) {
        var state = states.stateOf(excluded.facts, excluded.factIds, visibleFacts);
        while (true) {
            var learned = learner.exclude(state, costLimit).orElse(null);
            if (learned == null) {
                return Optional.empty();
            }
            var lemma = new BoundedLemma(withoutUnusedSubject(learned), states, formatter);
            var refutation = knownStateViolating(lemma);
            refutation.ifPresent(it ->
                    learner.assumeReachable(states.stateOf(it.facts, it.factIds, it.factIds)));
            if (refutation.isEmpty()) {
                // A witness that the lemma misses may be among the hidden facts.
                boolean excludes = isViolated(lemma, excluded);
                if (!lemma.hasEvaluationError()) {
                    return excludes ? Optional.of(lemma) : Optional.empty();
                }
            }
            if (learner.holdsInRareStates(learned)) {
                learner.forbid(learned);
            }
        }
    }

    /// A lemma that only says that something exists needs no host as its component.
    private static Lemma withoutUnusedSubject(Lemma lemma) {
        boolean isUnused =
                lemma.variables().size() == 1
                        && !lemma.variables().getFirst().sort().isPacket()
                        && !Condition.all(lemma.conditions()).isLocal()
                        && (Condition.all(lemma.conditions()).slots() & 1) == 0;
        return isUnused ? new Lemma(List.of(), lemma.conditions(), lemma.cost()) : lemma;
    }

    private static boolean isViolated(BoundedLemma lemma, FactState state) {
        return lemma.violationFormula(state.facts).holds(state.factIds);
    }

    private Optional<FactState> knownStateViolating(BoundedLemma lemma) {
        for (var sample : samples) {
            var index = sample.findSatisfyingState(lemma.violationFormula(sample));
            if (index.isPresent()) {
                return Optional.of(
                        new FactState(
                                sample,
                                sample.factIdsOfState(index.getAsInt())
                                        .collect(BitSet::new, BitSet::set, BitSet::or)));
            }
        }
        return assumedStates.stream().filter(it -> isViolated(lemma, it)).findFirst();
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
