package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.sample.Sample;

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
final class Signature {
    private static final int MAX_ASSIGNMENTS = 60_000;
    private static final int VISITS_PER_ASSIGNMENT = 30;
    private static final List<String> NAME_PREFIXES =
            List.of("other", "third", "fourth", "fifth", "sixth");

    private final List<Sort> sorts;
    private final List<String> names = new ArrayList<>();

    /// The variable of each component that is an element; then [#names] has that of its owner.
    private final Map<Integer, String> elementNames = new LinkedHashMap<>();

    private final Binding binding = new Binding();
    private final Language language;
    private final List<Atom> atoms;
    private final List<long[]> knownVectors = new ArrayList<>();
    private final Set<ImmutableLongArray> inseparableVectors = new HashSet<>();
    private final Set<ImmutableLongArray> distinctVectors = new HashSet<>();
    private final Map<Facts, List<Axis>> axes = new HashMap<>();

    Signature(List<Sort> sorts, Traits traits, Language language) {
        this.sorts = sorts;
        this.language = language;
        for (var sort : sorts) {
            // There is only one record of shared variables, however many components lie in it.
            int earlierIndex =
                    Iterables.indexOf(
                            sorts.subList(0, names.size()),
                            it -> it.kind() == Sort.Kind.VARIABLES && it.type() == sort.type());
            names.add(earlierIndex < 0 ? uniqueName(sort.name()) : names.get(earlierIndex));
        }
        for (int i = 0; i < sorts.size(); i++) {
            var contents = sorts.get(i).contents();
            if (contents.isPresent()) {
                elementNames.put(i, uniqueName(Sort.variable(contents.get().noun())));
            }
        }
        atoms = Atoms.of(new Terms(sorts, names, elementNames, traits, binding), traits, language);
    }

    private String uniqueName(String preferredName) {
        var name = preferredName;
        for (int i = 0; names.contains(name) || elementNames.containsValue(name); i++) {
            name = NAME_PREFIXES.get(i) + LemmaText.capitalized(preferredName);
        }
        return name;
    }

    Map<Integer, String> elementNames() {
        return elementNames;
    }

    List<Sort> sorts() {
        return sorts;
    }

    List<String> names() {
        return names;
    }

    Binding binding() {
        return binding;
    }

    List<Axis> axes(Facts facts) {
        return axes.computeIfAbsent(
                facts, _ -> sorts.stream().map(sort -> sort.axis(facts)).toList());
    }

    /// Records vectors from a sample. Not all need to be, since each lemma is checked against the
    /// whole sample before it is used.
    ///
    /// @param sampleCount the number of samples that share the work limit
    void observe(Sample sample, int sampleCount) {
        var assignmentKeys = new HashSet<Long>();
        var indices = valueOffsets(sample);
        int limit = MAX_ASSIGNMENTS / sampleCount;
        long visits = 0;
        for (int i = 0;
                i < sample.states()
                        && assignmentKeys.size() < limit
                        && visits < (long) VISITS_PER_ASSIGNMENT * limit;
                i++) {
            int[] state = sample.state((int) (i * 1_000_003L % sample.states())).toArray();
            visits +=
                    1
                            + observe(
                                    sample,
                                    valueIndicesInState(sample, indices, state),
                                    assignmentKeys);
        }
    }

    /// Records all vectors of one state.
    void observe(Facts facts, int[] state) {
        observe(facts, valueIndicesInState(facts, valueOffsets(facts), state), new HashSet<>());
    }

    /// Returns a lookup table for each quantified variable. The variable's values that come
    /// from the host state or packet with id `f` have the indices `table[f]` to `table[f + 1]
    /// - 1`.
    private int[][] valueOffsets(Facts facts) {
        var startIndices = new int[sorts.size()][facts.size() + 1];
        for (int component = 0; component < startIndices.length; component++) {
            int[] starts = startIndices[component];
            axes(facts).get(component).facts().forEach(fact -> starts[fact + 1]++);
            Arrays.setAll(starts, i -> i == 0 ? 0 : starts[i - 1] + starts[i]);
        }
        return startIndices;
    }

    private int[][] valueIndicesInState(Facts facts, int[][] indices, int[] state) {
        var valueIndices = new int[sorts.size()][];
        Arrays.setAll(
                valueIndices,
                i ->
                        sorts.get(i).kind() == Sort.Kind.VALUE
                                ? IntStream.range(0, axes(facts).get(i).size()).toArray()
                                : Arrays.stream(state)
                                        .mapMulti((fact, out) -> {
                                            for (int index = indices[i][fact];
                                                    index < indices[i][fact + 1];
                                                    index++) {
                                                out.accept(index);
                                            }
                                        })
                                        .toArray());
        return valueIndices;
    }

    private int observe(Facts facts, int[][] ranges, Set<Long> visitedAssignments) {
        HangGuard.checkDeadline();
        binding.set(Binding.BOUNDS, facts.instance().bounds());
        return observe(axes(facts), ranges, 0, 0, visitedAssignments);
    }

    private int observe(
            List<Axis> domains, int[][] ranges, int depth, long key, Set<Long> visitedAssignments) {
        if (depth == ranges.length) {
            if (visitedAssignments.add(key * 0x9E3779B97F4A7C15L)) {
                var truthVector = truthVector();
                if (distinctVectors.add(ImmutableLongArray.copyOf(truthVector))) {
                    knownVectors.add(truthVector);
                }
            }
            return 1;
        }
        int visits = 0;
        for (int index : ranges[depth]) {
            binding.set(depth, domains.get(depth).values().get(index));
            visits += observe(domains, ranges, depth + 1, key << 21 | index, visitedAssignments);
        }
        return visits;
    }

    private long[] truthVector() {
        var truthVector = new long[Math.ceilDiv(atoms.size(), Long.SIZE)];
        for (int i = 0; i < atoms.size(); i++) {
            truthVector[i / Long.SIZE] |= atoms.get(i).holds(binding) ? 1L << i : 0;
        }
        return truthVector;
    }

    /// Returns the shortest lemma that a tuple violates and no recorded tuple does.
    ///
    /// @param limit the number of comparisons above which a lemma is of no interest
    Optional<Lemma> excluding(Record bounds, List<Object> assignment, int limit) {
        binding.set(Binding.BOUNDS, bounds);
        for (int i = 0; i < assignment.size(); i++) {
            binding.set(i, assignment.get(i));
        }
        var truthVector = truthVector();
        var key = ImmutableLongArray.copyOf(truthVector);
        if (distinctVectors.contains(key) || inseparableVectors.contains(key)) {
            return Optional.empty();
        }
        var values = BitSet.valueOf(truthVector);
        var usableAtoms = new BitSet();
        var costs = new int[atoms.size()];
        for (int i = 0; i < costs.length; i++) {
            usableAtoms.set(i, !atoms.get(i).test().failed());
            costs[i] = atoms.get(i).cost(values.get(i));
        }
        var chosenAtoms =
                new Separation(truthVector, usableAtoms, costs)
                        .from(knownVectors, Math.min(limit, language.comparisons()));
        // That a collection is empty is better said of its owner.
        chosenAtoms = chosenAtoms.filter(indices -> !indices.isEmpty() || elementNames.isEmpty());
        if (chosenAtoms.isEmpty() && limit >= language.comparisons()) {
            inseparableVectors.add(key);
        }
        return chosenAtoms.map(indices ->
                new Lemma(
                        this,
                        indices.stream()
                                .sorted()
                                .map(i -> new Lemma.Literal(atoms.get(i), values.get(i)))
                                .toList()));
    }
}
