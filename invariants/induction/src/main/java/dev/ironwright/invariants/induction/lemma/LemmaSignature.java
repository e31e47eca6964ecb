package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.invariants.induction.sample.StateSample;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The lemmas over one tuple of sorts: their atoms, and the truth vectors of those atoms that occur
/// in known states.
final class LemmaSignature {
    private static final int MAX_ASSIGNMENTS = 60_000;
    private static final int VISITS_PER_ASSIGNMENT = 30;
    private static final List<String> NAME_PREFIXES =
            List.of("other", "third", "fourth", "fifth", "sixth");

    private final List<VariableSort> sorts;
    private final List<String> variableNames = new ArrayList<>();

    /// The variable of each component that is an element; then [#variableNames] has that of its
    /// owner.
    private final Map<Integer, String> elementNames = new LinkedHashMap<>();

    /// The collection in the bounds that a key ranges over, for the keys that have one.
    private final Map<Integer, VariableSort> keySorts = new LinkedHashMap<>();

    private final VariableBinding binding = new VariableBinding();
    private final LemmaLanguage language;
    private final List<Atom> atoms;
    private final List<Term> boundTerms;
    private final List<long[]> knownVectors = new ArrayList<>();
    private final Set<ImmutableLongArray> inseparableVectors = new HashSet<>();
    private final Set<ImmutableLongArray> distinctVectors = new HashSet<>();
    private final Map<FactTable, List<VariableRange>> axesByFacts = new HashMap<>();

    LemmaSignature(List<VariableSort> sorts, ModelTraits traits, LemmaLanguage language) {
        this.sorts = sorts;
        this.language = language;
        for (var sort : sorts) {
            // There is only one record of shared variables, however many components lie in it.
            int earlierIndex =
                    Iterables.indexOf(
                            sorts.subList(0, variableNames.size()),
                            it ->
                                    it.kind() == VariableSort.Kind.VARIABLES
                                            && it.type() == sort.type());
            variableNames.add(
                    earlierIndex < 0
                            ? uniqueName(sort.variableName())
                            : variableNames.get(earlierIndex));
            if (sort.isKeyed()) {
                var keySort = sort.group().flatMap(traits::keySort);
                keySort.ifPresent(it -> keySorts.put(variableNames.size() - 1, it));
                elementNames.put(
                        variableNames.size() - 1,
                        uniqueName(keySort.map(VariableSort::variableName).orElse("key")));
            }
            var nestedCollection = sort.nestedCollection();
            if (nestedCollection.isPresent()) {
                elementNames.put(
                        variableNames.size() - 1,
                        uniqueName(
                                VariableSort.toVariableName(
                                        nestedCollection.get().elementTypeName())));
            }
        }
        var terms = new TermGenerator(sorts, variableNames, elementNames, traits, binding);
        atoms = AtomGenerator.cheapestAtoms(terms, traits, language);
        boundTerms =
                terms.cheapestTerms().stream()
                        .filter(it ->
                                it.isNumber()
                                        && it.quantifiedVariableMask() == 0
                                        && it.guards().isEmpty())
                        .toList();
    }

    List<Atom> atoms() {
        return atoms;
    }

    /// Returns the numbers that depend only on the bounds.
    List<Term> boundTerms() {
        return boundTerms;
    }

    /// Returns the indices of the recorded vectors in which all the given literals hold.
    BitSet knownVectorsSatisfying(List<Lemma.Literal> literals) {
        var indices = new BitSet();
        indices.set(0, knownVectors.size());
        for (var literal : literals) {
            int atomIndex = atoms.indexOf(literal.atom());
            for (int i = 0; i < knownVectors.size(); i++) {
                if (((knownVectors.get(i)[atomIndex / Long.SIZE] >>> atomIndex & 1) != 0)
                        != literal.truthValue()) {
                    indices.clear(i);
                }
            }
        }
        return indices;
    }

    private String uniqueName(String preferredName) {
        var name = preferredName;
        for (int i = 0; variableNames.contains(name) || elementNames.containsValue(name); i++) {
            name = NAME_PREFIXES.get(i) + LemmaPrinter.capitalized(preferredName);
        }
        return name;
    }

    Map<Integer, String> elementNames() {
        return elementNames;
    }

    Map<Integer, VariableSort> keySorts() {
        return keySorts;
    }

    List<VariableSort> sorts() {
        return sorts;
    }

    List<String> variableNames() {
        return variableNames;
    }

    List<String> variableNames(VariableSort.Kind kind) {
        return IntStream.range(0, sorts.size())
                .filter(i -> sorts.get(i).kind() == kind)
                .mapToObj(variableNames::get)
                .toList();
    }

    VariableBinding binding() {
        return binding;
    }

    List<VariableRange> axes(FactTable facts) {
        return axesByFacts.computeIfAbsent(
                facts, _ -> sorts.stream().map(sort -> sort.axis(facts)).toList());
    }

    /// Records vectors from a sample. Not all need to be, since each lemma is checked against the
    /// whole sample before it is used.
    ///
    /// @param sampleCount the number of samples that share the work limit
    void recordTruthVectors(StateSample sample, int sampleCount) {
        var assignmentKeys = new HashSet<Long>();
        var valueOffsets = valueOffsets(sample);
        int maxAssignments = MAX_ASSIGNMENTS / sampleCount;
        long visitCount = 0;
        // Most states differ only in facts that these variables do not range over.
        var visitsByFacts = new HashMap<ImmutableIntArray, Integer>();
        for (int i = 0;
                i < sample.stateCount()
                        && assignmentKeys.size() < maxAssignments
                        && visitCount < (long) VISITS_PER_ASSIGNMENT * maxAssignments;
                i++) {
            int[] stateFactIds =
                    sample.factIdsOfState((int) (i * 1_000_003L % sample.stateCount())).toArray();
            var facts = factsWithValues(valueOffsets, stateFactIds);
            var visits = visitsByFacts.get(facts);
            if (visits == null) {
                visits =
                        recordTruthVectors(
                                sample,
                                valueIndicesInState(sample, valueOffsets, stateFactIds),
                                assignmentKeys);
                visitsByFacts.put(facts, visits);
            } else {
                Work.VISITED_BINDING.charge(visits);
            }
            visitCount += 1 + visits;
        }
    }

    private static ImmutableIntArray factsWithValues(int[][] valueOffsets, int[] stateFactIds) {
        var facts = ImmutableIntArray.builder(stateFactIds.length);
        for (int factId : stateFactIds) {
            for (int[] offsets : valueOffsets) {
                if (offsets[factId] < offsets[factId + 1]) {
                    facts.add(factId);
                    break;
                }
            }
        }
        return facts.build();
    }

    /// Records all vectors of one state.
    void recordTruthVectors(FactTable facts, int[] stateFactIds) {
        recordTruthVectors(
                facts,
                valueIndicesInState(facts, valueOffsets(facts), stateFactIds),
                new HashSet<>());
    }

    /// Returns one offset table for each quantified variable. A variable's possible values are
    /// numbered, and are grouped by the host state or packet that they come from. The group
    /// for the host state or packet with id `f` runs from `table[f]` to `table[f + 1] - 1`.
    private int[][] valueOffsets(FactTable facts) {
        var startIndices = new int[sorts.size()][facts.size() + 1];
        for (int variableIndex = 0; variableIndex < startIndices.length; variableIndex++) {
            int[] variableOffsets = startIndices[variableIndex];
            axes(facts)
                    .get(variableIndex)
                    .factIds()
                    .forEach(factId -> variableOffsets[factId + 1]++);
            Arrays.setAll(
                    variableOffsets, i -> i == 0 ? 0 : variableOffsets[i - 1] + variableOffsets[i]);
        }
        return startIndices;
    }

    private int[][] valueIndicesInState(FactTable facts, int[][] valueOffsets, int[] stateFactIds) {
        var valueIndices = new int[sorts.size()][];
        Arrays.setAll(
                valueIndices,
                i ->
                        sorts.get(i).kind() == VariableSort.Kind.VALUE
                                ? IntStream.range(0, axes(facts).get(i).size()).toArray()
                                : Arrays.stream(stateFactIds)
                                        .mapMulti((factId, out) -> {
                                            for (int valueIndex = valueOffsets[i][factId];
                                                    valueIndex < valueOffsets[i][factId + 1];
                                                    valueIndex++) {
                                                out.accept(valueIndex);
                                            }
                                        })
                                        .toArray());
        return valueIndices;
    }

    private int recordTruthVectors(
            FactTable facts, int[][] valueIndices, Set<Long> visitedAssignments) {
        HangGuard.checkDeadline();
        binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, facts.instance().bounds());
        int visitCount = recordTruthVectors(axes(facts), valueIndices, 0, 0, visitedAssignments);
        Work.VISITED_BINDING.charge(visitCount);
        return visitCount;
    }

    private int recordTruthVectors(
            List<VariableRange> variableAxes,
            int[][] valueIndices,
            int depth,
            long assignmentKey,
            Set<Long> visitedAssignments) {
        if (depth == valueIndices.length) {
            if (visitedAssignments.add(assignmentKey * 0x9E3779B97F4A7C15L)) {
                var truthVector = truthVector();
                if (distinctVectors.add(ImmutableLongArray.copyOf(truthVector))) {
                    knownVectors.add(truthVector);
                }
            }
            return 1;
        }
        int visitCount = 0;
        for (int valueIndex : valueIndices[depth]) {
            binding.set(depth, variableAxes.get(depth).values().get(valueIndex));
            visitCount +=
                    recordTruthVectors(
                            variableAxes,
                            valueIndices,
                            depth + 1,
                            assignmentKey << 21 | valueIndex,
                            visitedAssignments);
        }
        return visitCount;
    }

    long[] truthVector(Record bounds, List<Object> assignment) {
        binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, bounds);
        for (int i = 0; i < assignment.size(); i++) {
            binding.set(i, assignment.get(i));
        }
        return truthVector();
    }

    private long[] truthVector() {
        Work.ATOM_EVALUATION.charge(atoms.size());
        var truthVector = new long[Math.ceilDiv(atoms.size(), Long.SIZE)];
        for (int i = 0; i < atoms.size(); i++) {
            truthVector[i / Long.SIZE] |= atoms.get(i).holds(binding) ? 1L << i : 0;
        }
        return truthVector;
    }

    /// Returns the shortest lemma that a tuple violates and no recorded tuple does.
    ///
    /// @param maxLiterals the number of comparisons above which a lemma is of no interest
    /// @param allowsListEnds whether the lemma may read the first or last element of a list
    Optional<Lemma> findLemmaExcluding(
            Record bounds, List<Object> assignment, int maxLiterals, boolean allowsListEnds) {
        var truthVector = truthVector(bounds, assignment);
        var vectorKey = ImmutableLongArray.copyOf(truthVector);
        if (distinctVectors.contains(vectorKey) || inseparableVectors.contains(vectorKey)) {
            return Optional.empty();
        }
        var truthValues = BitSet.valueOf(truthVector);
        var usableAtoms = new BitSet();
        var atomCosts = new int[atoms.size()];
        for (int i = 0; i < atomCosts.length; i++) {
            var test = atoms.get(i).testTerm();
            usableAtoms.set(
                    i, !test.hasEvaluationError() && (allowsListEnds || !test.readsListEnd()));
            atomCosts[i] = atoms.get(i).cost(truthValues.get(i));
        }
        var chosenAtoms =
                new SeparatingAtomSearch(truthVector, usableAtoms, atomCosts)
                        .findSeparatingAtoms(
                                knownVectors, Math.min(maxLiterals, language.maxComparisons()));
        // That a collection is empty is better said of its owner.
        chosenAtoms =
                chosenAtoms.filter(atomIndices -> !atomIndices.isEmpty() || elementNames.isEmpty());
        if (chosenAtoms.isEmpty() && allowsListEnds && maxLiterals >= language.maxComparisons()) {
            inseparableVectors.add(vectorKey);
        }
        return chosenAtoms.map(atomIndices ->
                new Lemma(
                        this,
                        atomIndices.stream()
                                .sorted()
                                .map(i -> new Lemma.Literal(atoms.get(i), truthValues.get(i)))
                                .toList(),
                        List.of()));
    }
}
