package dev.ironwright.invariants;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuple.Asked;
import dev.ironwright.invariants.FixedTuple.VariableValue;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.refinement.AbstractionRegistry;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;

/// Enumerates all bindings of the quantified variables of a temporal claim.
public final class FixedTuples {

    private final Tables transitionTables;
    private final ObservedParts observedParts;

    public FixedTuples(Tables transitionTables) {
        this.transitionTables = transitionTables;
        observedParts = new AbstractionRegistry(transitionTables).observedParts();
    }

    /// Returns one tuple for each combination of hosts, values and packets that were ever sent.
    /// Call this after the search, when all packets are known.
    ///
    /// @param evaluationFactory supplies the evaluation function of each tuple
    public List<FixedTuple> of(ClaimType claimType, Supplier<Asked> evaluationFactory) {
        synchronized (transitionTables) {
            var evaluator = new ClaimEvaluator(transitionTables, claimType);
            var bindingsByComponent = new ArrayList<List<VariableValue>>();
            for (var component : claimType.components()) {
                bindingsByComponent.add(
                        possibleBindings(evaluator, component, bindingsByComponent.size()));
            }
            return Lists.cartesianProduct(bindingsByComponent).stream()
                    .map(bindingList ->
                            new FixedTuple(
                                    transitionTables,
                                    evaluator,
                                    bindingList,
                                    evaluationFactory.get()))
                    .toList();
        }
    }

    private List<VariableValue> possibleBindings(
            ClaimEvaluator evaluator, Component component, int componentIndex) {
        return switch (component) {
            case Component.TheBounds _, Component.Values _ ->
                    evaluator.domain(componentIndex).stream()
                            .<VariableValue>map(VariableValue.ConstantValue::new)
                            .toList();
            case Component.Packets(var messageType) -> packetBindings(component, messageType);
            case Component.OfState _ ->
                    observedParts.partsOf(component).stream()
                            .<VariableValue>map(VariableValue.StateDependentValue::new)
                            .toList();
        };
    }

    private List<VariableValue> packetBindings(Component component, Class<?> messageType) {
        var bindingList = new LinkedHashSet<VariableValue>();
        for (var observedPart : observedParts.partsOf(component)) {
            ((ObservedPart.ChannelPackets) observedPart)
                    .everSentMessageIds(messageType)
                    .forEach(packetId ->
                            bindingList.add(new VariableValue.PacketValue(observedPart, packetId)));
        }
        return List.copyOf(bindingList);
    }
}
