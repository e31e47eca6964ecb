package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.DatumTable;
import dev.ironwright.invariants.induction.learner.Expression;
import dev.ironwright.invariants.induction.learner.Operation;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.learner.Variable;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Evaluates terms over shared variables that are split into [SharedPart]s. Such a term has
/// *cases*: its possible values, each with a condition on the facts. In no case, it is undefined.
final class SplitVariables {
    private static final Set<Operation> LOOKUPS =
            Set.of(Operation.LOOKUP, Operation.LOOKUP_OR_DEFAULT);
    private static final Set<Operation> READ_ONLY_KEYS =
            Set.of(Operation.SIZE, Operation.IS_EMPTY, Operation.CONTAINS);

    private record Cell(String field, Datum key) {}

    private final Sort sort;
    private final State context;
    private final Datum noKey;

    /// Stands for the record where only the keys of its collections matter, which never change.
    private final Datum initialValue;

    private final Set<String> keyedFields = new HashSet<>();
    private final Map<Cell, Map<Datum, BitSet>> factsByCell = new HashMap<>();

    private SplitVariables(Sort sort, Object shared, LearnerStates.Table table, DatumTable data) {
        this.sort = sort;
        context = table.context();
        noKey = data.of(SharedPart.NO_KEY);
        initialValue = data.of(shared);
        for (int i = 0; i < table.parts().size(); i++) {
            var part = (SharedPart) table.parts().values().get(i);
            for (int position = 0; position < part.values().size(); position++) {
                var field = part.group().components().get(position).getName();
                if (part.group().isKeyed()) {
                    keyedFields.add(field);
                }
                factsByCell
                        .computeIfAbsent(
                                new Cell(field, data.of(part.key())), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(data.of(part.values().get(position)), _ -> new BitSet())
                        .set(table.parts().factIdAt(i));
            }
        }
    }

    /// Returns nothing unless a table splits the shared variables.
    static Optional<SplitVariables> of(FactTable facts, LearnerStates states) {
        var table = states.tableOf(facts);
        return facts.instance().setup().shared().stream()
                .findFirst()
                .filter(_ -> table.parts().size() > 0)
                .flatMap(shared ->
                        states.sortOf(shared)
                                .map(it -> new SplitVariables(it, shared, table, states.data())));
    }

    boolean isRecord(Variable variable) {
        return variable.isComponent() && variable.sort().equals(sort);
    }

    private boolean isRecord(Expression term) {
        return term.detail() instanceof Variable variable && isRecord(variable);
    }

    boolean occursIn(Expression term) {
        return isRecord(term) || term.operands().stream().anyMatch(this::occursIn);
    }

    private boolean isField(Expression term) {
        return term.is(Operation.FIELD) && isRecord(term.operand(0));
    }

    private boolean isKeyed(Expression term) {
        return isField(term) && keyedFields.contains(term.fieldName());
    }

    /// Returns false if an expression needs the record, or a split collection, as a whole.
    boolean canEncode(Expression term) {
        if (isRecord(term) || isField(term)) {
            return isField(term) && !isKeyed(term);
        }
        boolean selects =
                (LOOKUPS.contains(term.operation()) || READ_ONLY_KEYS.contains(term.operation()))
                        && isKeyed(term.operand(0));
        return term.operands().stream().skip(selects ? 1 : 0).allMatch(this::canEncode);
    }

    Formula formulaOf(Atom atom, Datum[] tuple) {
        if (!canEncode(atom.predicate())) {
            throw new InductionException(
                    "the lemmas read the shared variables in parts that these bounds do not have."
                            + " Infer the lemmas at these bounds.");
        }
        var test = new Atom(atom.predicate().onSlots(sort), atom.truth());
        var conditions = new ArrayList<Formula>();
        for (var operands : operandCases(atom.predicate(), tuple)) {
            if (test.holds(valuesOf(operands), context)) {
                conditions.add(conditionOf(operands));
            }
        }
        return anyOf(conditions);
    }

    Map<Datum, Formula> casesOf(Expression term, Datum[] tuple) {
        if (!occursIn(term)) {
            var value = term.valueIn(tuple, context);
            return value == null ? Map.of() : Map.of(value, Formula.TRUE);
        }
        if (isRecord(term)) {
            return Map.of(initialValue, Formula.TRUE);
        }
        var operation = term.onSlots(sort);
        var cases = new LinkedHashMap<Datum, List<Formula>>();
        for (var operands : operandCases(term, tuple)) {
            var values = valuesOf(operands);
            var condition = conditionOf(operands);
            var cell = cellOf(term, values).map(factsByCell::get);
            if (cell.isPresent()) {
                cell.get()
                        .forEach((value, facts) ->
                                cases.computeIfAbsent(value, _ -> new ArrayList<>())
                                        .add(Formula.and(condition, Formula.anyFactOf(facts))));
            } else {
                Optional.ofNullable(operation.valueIn(values, context))
                        .ifPresent(value ->
                                cases.computeIfAbsent(value, _ -> new ArrayList<>())
                                        .add(condition));
            }
        }
        return new LinkedHashMap<>(Maps.transformValues(cases, SplitVariables::anyOf));
    }

    private Optional<Cell> cellOf(Expression term, Datum[] operands) {
        if (LOOKUPS.contains(term.operation()) && isKeyed(term.operand(0))) {
            return Optional.of(new Cell(term.operand(0).fieldName(), operands[1]));
        }
        return isField(term) && !isKeyed(term)
                ? Optional.of(new Cell(term.fieldName(), noKey))
                : Optional.empty();
    }

    private List<List<Map.Entry<Datum, Formula>>> operandCases(Expression term, Datum[] tuple) {
        return Lists.cartesianProduct(
                Values.map(term.operands(), it -> List.copyOf(casesOf(it, tuple).entrySet())));
    }

    private static Datum[] valuesOf(List<Map.Entry<Datum, Formula>> operands) {
        HangGuard.checkDeadline();
        return operands.stream().map(Map.Entry::getKey).toArray(Datum[]::new);
    }

    private static Formula conditionOf(List<Map.Entry<Datum, Formula>> operands) {
        return Formula.and(Values.map(operands, Map.Entry::getValue));
    }

    /// Returns a disjunction, in which the sets of facts are merged.
    static Formula anyOf(List<Formula> conditions) {
        var facts = new BitSet();
        conditions.forEach(it -> it.factIds().forEach(facts::set));
        return Formula.or(
                Values.append(
                        Values.filter(conditions, it -> it.operator() != Formula.Operator.ANY),
                        Formula.anyFactOf(facts)));
    }
}
