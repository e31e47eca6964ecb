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
    private static final int MAX_TUPLES = 60_000;
    private static final int VISITS_PER_TUPLE = 30;
    private static final List<String> PREFIXES =
            List.of("other", "third", "fourth", "fifth", "sixth");

    private final List<Sort> sorts;
    private final List<String> names = new ArrayList<>();

    /// The variable of each component that is an element; then [#names] has that of its owner.
    private final Map<Integer, String> elementNames = new LinkedHashMap<>();

    private final Binding binding = new Binding();
    private final Language language;
    private final List<Atom> atoms;
    private final List<long[]> knownVectors = new ArrayList<>();
    private final Set<ImmutableLongArray> inseparable = new HashSet<>();
    private final Set<ImmutableLongArray> distinct = new HashSet<>();
    private final Map<Facts, List<Axis>> axes = new HashMap<>();

    Signature(List<Sort> sorts, Traits traits, Language language) {
        this.sorts = sorts;
        this.language = language;
        for (var sort : sorts) {
            // There is only one record of shared variables, however many components lie in it.
            int earlier =
                    Iterables.indexOf(
                            sorts.subList(0, names.size()),
                            it -> it.kind() == Sort.Kind.VARIABLES && it.type() == sort.type());
            names.add(earlier < 0 ? uniqueName(sort.name()) : names.get(earlier));
        }
        for (int i = 0; i < sorts.size(); i++) {
            var contents = sorts.get(i).contents();
            if (contents.isPresent()) {
                elementNames.put(i, uniqueName(Sort.variable(contents.get().noun())));
            }
        }
        atoms = Atoms.of(new Terms(sorts, names, elementNames, traits, binding), traits, language);
    }

    private String uniqueName(String preferred) {
        var name = preferred;
        for (int i = 0; names.contains(name) || elementNames.containsValue(name); i++) {
            name = PREFIXES.get(i) + LemmaText.capitalized(preferred);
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
    /// @param samples the number of samples that share the work limit
    void observe(Sample sample, int samples) {
        var tuples = new HashSet<Long>();
        var indices = indices(sample);
        int limit = MAX_TUPLES / samples;
        long visits = 0;
        for (int i = 0;
                i < sample.states()
                        && tuples.size() < limit
                        && visits < (long) VISITS_PER_TUPLE * limit;
                i++) {
            int[] state = sample.state((int) (i * 1_000_003L % sample.states())).toArray();
            visits += 1 + observe(sample, ranges(sample, indices, state), tuples);
        }
    }

    /// Records all vectors of one state.
    void observe(Facts facts, int[] state) {
        observe(facts, ranges(facts, indices(facts), state), new HashSet<>());
    }

    /// Returns, for each component, the index on its axis at which the values of each fact start.
    private int[][] indices(Facts facts) {
        var startIndices = new int[sorts.size()][facts.size() + 1];
        for (int component = 0; component < startIndices.length; component++) {
            int[] starts = startIndices[component];
            axes(facts).get(component).facts().forEach(fact -> starts[fact + 1]++);
            Arrays.setAll(starts, i -> i == 0 ? 0 : starts[i - 1] + starts[i]);
        }
        return startIndices;
    }

    private int[][] ranges(Facts facts, int[][] indices, int[] state) {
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

    private int observe(Facts facts, int[][] ranges, Set<Long> visitedTuples) {
        HangGuard.checkDeadline();
        binding.set(Binding.BOUNDS, facts.instance().bounds());
        return observe(axes(facts), ranges, 0, 0, visitedTuples);
    }

    private int observe(
            List<Axis> domains, int[][] ranges, int depth, long key, Set<Long> visitedTuples) {
        if (depth == ranges.length) {
            if (visitedTuples.add(key * 0x9E3779B97F4A7C15L)) {
                var vector = vector();
                if (distinct.add(ImmutableLongArray.copyOf(vector))) {
                    knownVectors.add(vector);
                }
            }
            return 1;
        }
        int visits = 0;
        for (int index : ranges[depth]) {
            binding.set(depth, domains.get(depth).values().get(index));
            visits += observe(domains, ranges, depth + 1, key << 21 | index, visitedTuples);
        }
        return visits;
    }

    private long[] vector() {
        var vector = new long[Math.ceilDiv(atoms.size(), Long.SIZE)];
        for (int i = 0; i < atoms.size(); i++) {
            vector[i / Long.SIZE] |= atoms.get(i).holds(binding) ? 1L << i : 0;
        }
        return vector;
    }

    /// Returns the shortest lemma that a tuple violates and no recorded tuple does.
    ///
    /// @param limit the number of comparisons above which a lemma is of no interest
    Optional<Lemma> excluding(Record bounds, List<Object> tuple, int limit) {
        binding.set(Binding.BOUNDS, bounds);
        for (int i = 0; i < tuple.size(); i++) {
            binding.set(i, tuple.get(i));
        }
        var vector = vector();
        var key = ImmutableLongArray.copyOf(vector);
        if (distinct.contains(key) || inseparable.contains(key)) {
            return Optional.empty();
        }
        var values = BitSet.valueOf(vector);
        var usable = new BitSet();
        var costs = new int[atoms.size()];
        for (int i = 0; i < costs.length; i++) {
            usable.set(i, !atoms.get(i).test().failed());
            costs[i] = atoms.get(i).cost(values.get(i));
        }
        var chosen =
                new Separation(vector, usable, costs)
                        .from(knownVectors, Math.min(limit, language.comparisons()));
        // That a collection is empty is better said of its owner.
        chosen = chosen.filter(indices -> !indices.isEmpty() || elementNames.isEmpty());
        if (chosen.isEmpty() && limit >= language.comparisons()) {
            inseparable.add(key);
        }
        return chosen.map(indices ->
                new Lemma(
                        this,
                        indices.stream()
                                .sorted()
                                .map(i -> new Lemma.Literal(atoms.get(i), values.get(i)))
                                .toList()));
    }
}
