package dev.ironwright.prover.lemmas;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.lemmas.UnaryNumbers.Unary;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.StatePaths;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The inputs of a circuit that describe a small state. Each field has inputs of its own, so no
/// state is ever enumerated.
///
/// The leading columns of a relation are its *key*, and each key has a few rows of unknowns. The
/// key of a small relation is the whole tuple. That of packets includes the sender, because shared
/// rows would turn each argument about quorums into a pigeonhole problem.
final class ScopeState {
    private static final int MAX_TUPLES_PER_OWNER = 80;
    private static final int ROWS_PER_SENDER = 3;
    private static final int SENDER_COLUMNS = 2;

    /// A tuple that is in its relation so many times.
    record Row(Unary count, List<Unary> columns) {}

    /// @param domains the values of each column; empty for one that identifies the owner
    record Relation(
            String name, List<List<Long>> domains, int keyLength, int rowCount, int maxCopies) {
        boolean isEnumerated() {
            return keyLength == domains.size();
        }
    }

    private record Call(String name, List<Unary> arguments) {}

    private final Circuit circuit;
    private final UnaryNumbers numbers;
    private final ScopeDomains domains;
    private final Map<String, ToLongFunction<List<Long>>> computed = Library.computedFunctions();
    private final Map<String, Optional<Relation>> relations = new HashMap<>();
    private final Map<Call, List<Row>> rowsByKey = new LinkedHashMap<>();
    private final Map<Call, Unary> results = new HashMap<>();
    private final List<Integer> presences = new ArrayList<>();

    ScopeState(Circuit circuit, UnaryNumbers numbers, ScopeDomains domains) {
        this.circuit = circuit;
        this.numbers = numbers;
        this.domains = domains;
    }

    /// Returns the wires that put a packet into the network, or an element into a collection.
    List<Integer> presences() {
        return presences;
    }

    static boolean isNetwork(String relation) {
        return relation.endsWith("!packet");
    }

    Optional<Relation> relationOf(Term application) {
        return relations.computeIfAbsent(
                application.name(),
                name ->
                        domains.columnsOf(name)
                                .map(columns -> {
                                    int ownerLength =
                                            application.arguments().size() - columns.size();
                                    var all =
                                            Values.concat(
                                                    Collections.nCopies(
                                                            ownerLength, List.<Long>of()),
                                                    columns);
                                    int keyLength = isNetwork(name) ? SENDER_COLUMNS : ownerLength;
                                    double tupleCount = 1;
                                    for (var column : all.subList(keyLength, all.size())) {
                                        tupleCount *=
                                                column.contains(ScopeDomains.CONTENT_ID)
                                                        ? Double.POSITIVE_INFINITY
                                                        : column.size();
                                    }
                                    int copies = application.isBoolean() ? 1 : 2;
                                    boolean hasOneOwner =
                                            isNetwork(name)
                                                    ? all.get(1).size() == 1
                                                    : ownerLength == 0;
                                    return tupleCount <= MAX_TUPLES_PER_OWNER
                                            ? new Relation(name, all, all.size(), 1, copies)
                                            : new Relation(
                                                    name,
                                                    all,
                                                    keyLength,
                                                    ROWS_PER_SENDER + (hasOneOwner ? 2 : 0),
                                                    copies);
                                }));
    }

    List<Row> rowsOf(Relation relation, List<Unary> key) {
        for (int i = 0; i < key.size(); i++) {
            if (!relation.domains.get(i).isEmpty()
                    && !relation.domains.get(i).contains(key.get(i).max())) {
                return List.of();
            }
        }
        return rowsByKey.computeIfAbsent(
                new Call(relation.name, key),
                _ ->
                        Stream.generate(() -> newRow(relation, key))
                                .limit(relation.rowCount)
                                .toList());
    }

    private Row newRow(Relation relation, List<Unary> key) {
        var count = numbers.unknown(ScopeDomains.range(relation.maxCopies + 1));
        Values.tail(count.values()).forEach(it -> presences.add(count.reaches(it)));
        long contentId = presences.size();
        var columns = new ArrayList<>(key);
        for (var domain : relation.domains.subList(key.size(), relation.domains.size())) {
            columns.add(
                    numbers.unknown(
                            Values.map(
                                    domain, it -> it == ScopeDomains.CONTENT_ID ? contentId : it)));
        }
        return new Row(count, columns);
    }

    int matches(Row row, List<Unary> tuple) {
        return circuit.and(row.count.reaches(1), numbers.equal(row.columns, tuple));
    }

    /// Returns the value of an application's function for these arguments.
    Unary apply(Term application, List<Unary> arguments) {
        var call = new Call(application.name(), arguments);
        var result = results.get(call);
        if (result == null) {
            result = compute(application, arguments);
            results.put(call, result);
        }
        return result;
    }

    private Unary compute(Term application, List<Unary> arguments) {
        var relation = relationOf(application);
        var key = arguments.subList(0, relation.map(Relation::keyLength).orElse(arguments.size()));
        int open = Iterables.indexOf(key, it -> !it.isConstant());
        if (open >= 0) {
            return numbers.split(
                    key.get(open),
                    it ->
                            apply(
                                    application,
                                    Values.replace(arguments, open, numbers.constant(it))));
        }
        if (relation.isPresent()) {
            var count = numbers.constant(0);
            for (var row : rowsOf(relation.get(), key).reversed()) {
                count =
                        relation.get().isEnumerated()
                                ? row.count
                                : numbers.choose(
                                        matches(row, arguments),
                                        application.isBoolean() ? numbers.constant(1) : row.count,
                                        count);
            }
            return count;
        }
        var tuple = Values.map(arguments, Unary::max);
        var function = computed.get(application.name());
        if (function != null) {
            return numbers.constant(function.applyAsLong(tuple));
        }
        var value = numbers.unknown(domains.valuesOf(application.name(), tuple));
        if (application.name().endsWith(StatePaths.length(""))
                && !application.name().startsWith(StatePaths.ofBound(""))) {
            Values.tail(value.values()).forEach(it -> presences.add(value.reaches(it)));
        }
        return value;
    }

    /// Returns the state in the circuit's assignment.
    Interpretation current() {
        var state =
                new Interpretation(
                        new Aggregates(),
                        computed,
                        (name, arguments) -> {
                            if (domains.columnsOf(name).isPresent()) {
                                return 0;
                            }
                            var known =
                                    results.get(
                                            new Call(
                                                    name,
                                                    Values.map(arguments, numbers::constant)));
                            if (known != null) {
                                return known.current();
                            }
                            var values = domains.valuesOf(name, arguments);
                            return name.startsWith(StatePaths.ofBound(""))
                                    ? values.getLast()
                                    : Collections.min(values);
                        });
        rowsByKey.forEach((key, rows) -> {
            for (var row : rows) {
                if (row.count.current() > 0) {
                    state.tableOf(key.name)
                            .putIfAbsent(
                                    Values.map(row.columns, Unary::current), row.count.current());
                }
            }
        });
        return state;
    }
}
