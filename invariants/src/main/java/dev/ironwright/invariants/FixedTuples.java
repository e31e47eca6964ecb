package dev.ironwright.invariants;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuple.Asked;
import dev.ironwright.invariants.FixedTuple.Part;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.refinement.Abstractions;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;

/// Enumerates all bindings of the quantified variables of a temporal claim.
public final class FixedTuples {

    private final Tables tables;
    private final ObservedParts observedParts;

    public FixedTuples(Tables tables) {
        this.tables = tables;
        observedParts = new Abstractions(tables).parts();
    }

    /// Returns one tuple for each combination of hosts, values and packets that were ever sent.
    /// Call this after the search, when all packets are known.
    ///
    /// @param evaluationFactory supplies the evaluation function of each tuple
    public List<FixedTuple> of(ClaimType type, Supplier<Asked> evaluationFactory) {
        synchronized (tables) {
            var evaluator = new ClaimEvaluator(tables, type);
            var ranges = new ArrayList<List<Part>>();
            for (var component : type.components()) {
                ranges.add(bindings(evaluator, component, ranges.size()));
            }
            return Lists.cartesianProduct(ranges).stream()
                    .map(bindingList ->
                            new FixedTuple(tables, evaluator, bindingList, evaluationFactory.get()))
                    .toList();
        }
    }

    private List<Part> bindings(ClaimEvaluator evaluator, Component component, int index) {
        return switch (component) {
            case Component.TheBounds _, Component.Values _ ->
                    evaluator.domain(index).stream().<Part>map(Part.Value::new).toList();
            case Component.Packets(var message) -> packetBindings(component, message);
            case Component.OfState _ ->
                    observedParts.of(component).stream().<Part>map(Part.Observed::new).toList();
        };
    }

    private List<Part> packetBindings(Component component, Class<?> message) {
        var bindingList = new LinkedHashSet<Part>();
        for (var part : observedParts.of(component)) {
            ((ObservedPart.Packets) part)
                    .everSent(message)
                    .forEach(element -> bindingList.add(new Part.InFlight(part, element)));
        }
        return List.copyOf(bindingList);
    }
}
