package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.DatumTable;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Converts sets of facts to the learner's states.
final class LearnerStates {
    /// The learner tests its candidates in about so many states, one at a time.
    private static final int EXAMPLE_COUNT = 4_000;

    private final DatumTable data = new DatumTable();
    private final List<Sort> sorts = new ArrayList<>();
    private final Map<Datum, Instance> instancesByBounds = new HashMap<>();
    private final Map<FactTable, Table> tables = new WeakHashMap<>();

    /// A fact as a member of a sort.
    record Member(int factId, Sort sort, Datum value) {}

    /// The members of all sorts in one table of facts.
    ///
    /// @param context a state with the bounds and the numbers of hosts of the table's instance
    /// @param parts the facts of the shared variables, if they are split
    record Table(
            Map<Integer, Member> byFact,
            Map<Sort, List<Member>> bySort,
            State context,
            VariableRange parts) {}

    LearnerStates(FactTable domain, List<StateSample> samples) {
        var model = domain.instance().model();
        var setup = domain.instance().setup();
        var messages = new LinkedHashSet<Class<?>>();
        var variables = new LinkedHashSet<Class<?>>();
        Model.parts(model.type())
                .filter(it -> it.isRecord() && Message.class.isAssignableFrom(it))
                .forEach(messages::add);
        model.actions().forEach(it -> it.shared().ifPresent(variables::add));
        for (var facts : Values.prepend(domain, List.<FactTable>copyOf(samples))) {
            for (var fact : facts.rangeOfMatching(_ -> true).values()) {
                if (fact instanceof Packet<?> packet) {
                    messages.add(packet.message().getClass());
                } else if (fact instanceof Ghost || fact instanceof Environment) {
                    variables.add(fact.getClass());
                }
            }
        }
        messages.stream()
                .sorted(Comparator.comparing(Class::getName))
                .forEach(it -> addSort(Sort.Kind.PACKET, it, false));
        for (var role : setup.roles()) {
            boolean isSingle =
                    samples.stream()
                            .allMatch(sample ->
                                    sample.instance().setup().roles().stream()
                                            .anyMatch(it ->
                                                    it.state() == role.state() && it.hosts() == 1));
            addSort(Sort.Kind.HOST, role.state(), isSingle);
        }
        variables.forEach(it -> addSort(Sort.Kind.VARIABLES, it, true));
    }

    private void addSort(Sort.Kind kind, Class<?> type, boolean isSingle) {
        sorts.add(new Sort(sorts.size(), kind, type, isSingle));
    }

    List<Sort> sorts() {
        return sorts;
    }

    DatumTable data() {
        return data;
    }

    Instance instanceAt(Datum bounds) {
        return Objects.requireNonNull(instancesByBounds.get(bounds));
    }

    Optional<Sort> sortOf(Object fact) {
        return sorts.stream()
                .filter(sort ->
                        switch (fact) {
                            case At<?> host ->
                                    sort.isHost() && sort.type().isInstance(host.state());
                            case Packet<?> packet ->
                                    sort.isPacket() && sort.type().isInstance(packet.message());
                            default ->
                                    sort.kind() == Sort.Kind.VARIABLES
                                            && sort.type().isInstance(fact);
                        })
                .findFirst();
    }

    Table tableOf(FactTable facts) {
        return tables.computeIfAbsent(facts, this::convert);
    }

    private Table convert(FactTable facts) {
        Work.SAMPLED_FACT.charge(facts.size());
        var byFact = new LinkedHashMap<Integer, Member>();
        IntStream.range(0, facts.size())
                .forEach(id ->
                        sortOf(facts.factAt(id))
                                .ifPresent(sort ->
                                        byFact.put(
                                                id,
                                                new Member(id, sort, data.of(facts.factAt(id))))));
        var bySort = byFact.values().stream().collect(Collectors.groupingBy(Member::sort));
        var hosts = new Datum[sorts.size()][0];
        for (var role : Values.filter(sorts, Sort::isHost)) {
            var ids = new HashSet<Datum>();
            hosts[role.index()] =
                    bySort.getOrDefault(role, List.of()).stream()
                            .map(Member::value)
                            .filter(it -> ids.add(it.part(0)))
                            .toArray(Datum[]::new);
        }
        var bounds = data.of(facts.instance().bounds());
        instancesByBounds.putIfAbsent(bounds, facts.instance());
        return new Table(
                byFact,
                bySort,
                new State(data, bounds, hosts, null),
                facts.rangeOfMatching(SharedPart.class::isInstance));
    }

    /// Returns the state with some facts of a state. Split variables are included as a whole.
    State stateOf(FactTable facts, BitSet state, BitSet includedFacts) {
        var table = tableOf(facts);
        var members = membersOf(table, state.stream().filter(includedFacts::get));
        if (table.parts.size() > 0) {
            var shared =
                    new GlobalStateConverter((StateSpace) facts)
                            .toGlobalState(state, -1)
                            .shared()
                            .orElseThrow();
            sortOf(shared).ifPresent(it -> members[it.index()] = new Datum[] {data.of(shared)});
        }
        return new State(data, table.context.bounds(), members, null);
    }

    private Datum[][] membersOf(Table table, IntStream factIds) {
        var members = new Datum[sorts.size()][0];
        factIds.forEach(id -> {
            var member = table.byFact.get(id);
            if (member != null) {
                members[member.sort.index()] =
                        ObjectArrays.concat(members[member.sort.index()], member.value);
            }
        });
        return members;
    }

    /// Returns evenly spread states of all samples, each after its predecessor.
    List<State> examplesOf(List<StateSample> samples) {
        var examples = new ArrayList<State>();
        var converted = Values.map(samples, _ -> new HashMap<Integer, State>());
        for (int round = 0; round < EXAMPLE_COUNT && examples.size() < EXAMPLE_COUNT; round++) {
            for (int i = 0; i < samples.size(); i++) {
                var sample = samples.get(i);
                if (round < sample.stateCount()) {
                    addExample(
                            sample,
                            (int) (round * 1_000_003L % sample.stateCount()),
                            converted.get(i),
                            examples);
                }
            }
        }
        return examples;
    }

    private void addExample(
            StateSample sample, int index, Map<Integer, State> converted, List<State> examples) {
        var path = new ArrayDeque<Integer>();
        var next = Optional.of(index);
        for (;
                next.isPresent() && !converted.containsKey(next.get());
                next = sample.predecessorOf(next.get())) {
            path.push(next.get());
        }
        var state = next.map(converted::get).orElse(null);
        var table = tableOf(sample);
        for (int step : path) {
            var members = membersOf(table, sample.factIdsOfState(step));
            for (var sort : sorts) {
                if (state != null && Arrays.equals(members[sort.index()], state.membersOf(sort))) {
                    members[sort.index()] = state.membersOf(sort);
                }
            }
            state = new State(data, table.context.bounds(), members, state);
            converted.put(step, state);
            examples.add(state);
        }
    }
}
