package dev.ironwright.invariants.induction.lemma;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The lemmas with existential conclusions about one sort of subject.
///
/// A truth vector has a bit for each comparison of the subject, and then one for each conclusion.
/// It depends on a whole state, so only the states that refute a proposed lemma are recorded.
final class ExistentialLemmas {

    private static final int MAX_DISJUNCTS = 3;

    private final LemmaSignature signature;
    private final List<ExistentialCandidates> candidates;
    private final List<Existential> existentials;
    private final Map<BitSet, long[]> knownVectors = new LinkedHashMap<>();
    private final Set<BitSet> inseparableVectors = new HashSet<>();

    ExistentialLemmas(LemmaSignature signature, List<ExistentialCandidates> candidates) {
        this.signature = signature;
        this.candidates = candidates;
        existentials = candidates.stream().flatMap(it -> it.existentials().stream()).toList();
    }

    /// Records the vectors of all subjects in a state, and returns whether any was new.
    boolean recordTruthVectors(FactState state) {
        int previousCount = knownVectors.size();
        var range = signature.axes(state.facts()).getFirst();
        for (int i = 0; i < range.size(); i++) {
            if (range.factIdAt(i) < 0 || state.factIds().get(range.factIdAt(i))) {
                knownVectors.computeIfAbsent(
                        truthVector(state, range.values().get(i)), this::toWords);
            }
        }
        return knownVectors.size() > previousCount;
    }

    private BitSet truthVector(FactState state, Object subject) {
        var instance = state.facts().instance();
        var vector = BitSet.valueOf(signature.truthVector(instance.bounds(), List.of(subject)));
        var stateFacts = state.factIds().stream().mapToObj(state.facts()::factAt).toList();
        int nextBit = signature.atoms().size();
        for (var group : candidates) {
            int firstBit = nextBit;
            group.evaluate(instance, subject, stateFacts).stream()
                    .forEach(i -> vector.set(firstBit + i));
            nextBit += group.existentials().size();
        }
        return vector;
    }

    private long[] toWords(BitSet vector) {
        return Arrays.copyOf(
                vector.toLongArray(),
                Math.ceilDiv(signature.atoms().size() + existentials.size(), Long.SIZE));
    }

    /// Returns the shortest lemma that a subject violates in a state, and no recorded one does.
    Optional<Lemma> findLemmaExcluding(FactState state, Object subject) {
        var vector = truthVector(state, subject);
        if (knownVectors.containsKey(vector) || inseparableVectors.contains(vector)) {
            return Optional.empty();
        }
        var atoms = signature.atoms();
        var usable = new BitSet();
        var costs = new int[atoms.size() + existentials.size()];
        for (int i = 0; i < costs.length; i++) {
            boolean isAtom = i < atoms.size();
            usable.set(i, isAtom ? !atoms.get(i).testTerm().hasEvaluationError() : !vector.get(i));
            costs[i] =
                    isAtom
                            ? atoms.get(i).cost(vector.get(i))
                            : existentials.get(i - atoms.size()).cost();
        }
        var chosen =
                new SeparatingAtomSearch(toWords(vector), usable, costs)
                        .findSeparatingAtoms(List.copyOf(knownVectors.values()), MAX_DISJUNCTS);
        if (chosen.isEmpty()) {
            inseparableVectors.add(vector);
        }
        return chosen.map(indices ->
                new Lemma(
                        signature,
                        indices.stream()
                                .sorted()
                                .filter(i -> i < atoms.size())
                                .map(i -> new Lemma.Literal(atoms.get(i), vector.get(i)))
                                .toList(),
                        indices.stream()
                                .sorted()
                                .filter(i -> i >= atoms.size())
                                .map(i -> existentials.get(i - atoms.size()))
                                .toList()));
    }
}
