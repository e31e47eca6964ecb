package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The existential conclusions for one sort of subject and one sort of witness.
final class ExistentialCandidates {

    private static final int MAX_LITERALS = 16;
    private static final int MAX_CONDITIONS = 3;

    private final LemmaSignature signature;
    private final List<Lemma.Literal> literals = new ArrayList<>();
    private final List<Optional<Quorum>> quorums = new ArrayList<>(List.of(Optional.empty()));

    /// Each conjunction is a bit mask over the literals.
    private final List<Integer> conjunctions = new ArrayList<>();

    private final List<Existential> existentials = new ArrayList<>();

    ExistentialCandidates(LemmaSignature signature, ModelTraits traits) {
        this.signature = signature;
        Quorum.candidates(
                        signature.sorts().get(Existential.WITNESS),
                        signature.boundTerms(),
                        signature.binding(),
                        traits)
                .forEach(quorum -> quorums.add(Optional.of(quorum)));
        selectConjunctions();
        for (int conjunction : conjunctions) {
            var conditions =
                    BitSet.valueOf(new long[] {conjunction}).stream()
                            .mapToObj(literals::get)
                            .toList();
            quorums.forEach(
                    quorum -> existentials.add(new Existential(signature, conditions, quorum)));
        }
    }

    /// Keeps the cheapest of the conjunctions that hold for the same known pairs.
    private void selectConjunctions() {
        var conjunctionsByPairs = new LinkedHashMap<BitSet, Integer>();
        conjunctionsByPairs.put(signature.knownVectorsSatisfying(List.of()), 0);
        var pairsByLiteral = new ArrayList<BitSet>();
        for (var literal : witnessLiterals()) {
            var pairs = signature.knownVectorsSatisfying(List.of(literal));
            if (literals.size() < MAX_LITERALS
                    && !pairs.isEmpty()
                    && conjunctionsByPairs.putIfAbsent(pairs, 1 << literals.size()) == null) {
                literals.add(literal);
                pairsByLiteral.add(pairs);
            }
        }
        for (int length = 2; length <= MAX_CONDITIONS; length++) {
            new LinkedHashMap<>(conjunctionsByPairs)
                    .forEach((pairs, conjunction) -> {
                        for (int i = 0; i < literals.size(); i++) {
                            var commonPairs = (BitSet) pairs.clone();
                            commonPairs.and(pairsByLiteral.get(i));
                            conjunctionsByPairs.putIfAbsent(commonPairs, conjunction | 1 << i);
                        }
                    });
        }
        conjunctionsByPairs.remove(new BitSet());
        conjunctions.addAll(conjunctionsByPairs.values());
    }

    /// Omits "some other host", which small instances satisfy by accident.
    private List<Lemma.Literal> witnessLiterals() {
        return signature.atoms().stream()
                .flatMap(atom ->
                        Stream.of(new Lemma.Literal(atom, true), new Lemma.Literal(atom, false)))
                .filter(it -> it.variableMask() >> Existential.WITNESS != 0)
                .filter(it -> it.truthValue() || it.atom().testTerm().guards().isEmpty())
                .filter(it ->
                        it.truthValue() == it.atom().expectedValue() || !it.atom().comparesHosts())
                .sorted(Comparator.comparingInt(it -> it.atom().cost(!it.truthValue())))
                .toList();
    }

    List<Existential> existentials() {
        return existentials;
    }

    /// Returns the indices of the existentials that hold for a subject in a state.
    BitSet evaluate(Instance instance, Object subject, List<Object> stateFacts) {
        var binding = signature.binding();
        binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, instance.bounds());
        binding.set(Existential.SUBJECT, subject);
        var votersByConjunction = Stream.generate(BitSet::new).limit(conjunctions.size()).toList();
        for (var fact : stateFacts) {
            if (VariableSort.of(fact).equals(signature.sorts().get(Existential.WITNESS))) {
                binding.set(Existential.WITNESS, fact);
                int falseLiterals = 0;
                for (int i = 0; i < literals.size(); i++) {
                    falseLiterals |= literals.get(i).holds(binding) ? 0 : 1 << i;
                }
                int voter = instance.indexOf(Quorum.voter(fact));
                for (int i = 0; i < conjunctions.size(); i++) {
                    if ((conjunctions.get(i) & falseLiterals) == 0) {
                        votersByConjunction.get(i).set(voter);
                    }
                }
            }
        }
        int[] requiredCounts =
                existentials.stream()
                        .limit(quorums.size())
                        .mapToInt(it -> it.requiredCount(instance))
                        .toArray();
        var holding = new BitSet();
        for (int i = 0; i < existentials.size(); i++) {
            holding.set(
                    i,
                    votersByConjunction.get(i / quorums.size()).cardinality()
                            >= requiredCounts[i % quorums.size()]);
        }
        return holding;
    }
}
