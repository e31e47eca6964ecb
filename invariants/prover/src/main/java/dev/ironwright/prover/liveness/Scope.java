package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.equal;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Some of the conditions of a [FairStep]. The selection does not change in the suffix.
///
/// @param restrictions phrases such as `to server`; a scope includes those that have more
/// @param requires the facts that keep the selection constant
record Scope(
        FairStep fairStep,
        List<String> restrictions,
        List<Fact> requires,
        Function<Value, Term> selects) {

    /// An integer that has stopped changing.
    record Constant(String name, Term value, List<Fact> requires) {}

    String name() {
        return String.join(" ", Values.prepend(fairStep.name(), restrictions));
    }

    /// Returns a value that is equal for equal scopes.
    Object key() {
        return List.of(fairStep, restrictions);
    }

    boolean includes(Scope other) {
        return fairStep.equals(other.fairStep) && other.restrictions.containsAll(restrictions);
    }

    private Scope narrowed(String restriction, List<Fact> facts, Function<Value, Term> test) {
        return new Scope(
                fairStep,
                Values.append(restrictions, restriction),
                Values.concat(requires, facts),
                it -> and(selects.apply(it), test.apply(it)));
    }

    /// Guesses sets of helpful hosts or packets, widest first.
    ///
    /// @param constants the numbers with which the fields of a message are compared
    static List<Scope> candidatesFor(
            FairStep fairStep, TemporalClaim claim, List<Constant> constants) {
        var scopes =
                new ArrayList<>(
                        List.of(new Scope(fairStep, List.of(), List.of(), _ -> Terms.TRUE)));
        var hosts = Maps.filterValues(claim.hosts(), it -> !Role.indexOf(it).isNumber());
        if (fairStep.kind() == FairStep.Kind.HOST) {
            narrow(scopes, "at ", hosts, Equality::of);
            fairStep.call().keys().stream()
                    .limit(1)
                    .forEach(key ->
                            narrow(
                                    scopes,
                                    "for ",
                                    claim.constants(),
                                    (_, value) -> identifies(key, value)));
            return scopes;
        }
        narrow(scopes, "from ", hosts, (packet, host) -> Equality.of(packet.field(0), host));
        narrow(scopes, "to ", hosts, (packet, host) -> Equality.of(packet.field(1), host));
        scopes.removeIf(it ->
                hosts.keySet().stream()
                        .anyMatch(name ->
                                it.restrictions.equals(List.of("from " + name, "to " + name))));
        if (fairStep.kind() == FairStep.Kind.PACKET) {
            Values.filter(scopes, it -> it.restrictions.size() == Math.min(2, hosts.size()))
                    .forEach(it -> scopes.addAll(it.byField(constants)));
            var packets =
                    Maps.filterValues(
                            claim.constants(),
                            it ->
                                    it instanceof Value.Composite value
                                            && value.type() == Packet.class);
            packets.forEach((name, packet) ->
                    scopes.add(
                            scopes.getFirst()
                                    .narrowed(
                                            "as " + name,
                                            List.of(),
                                            it -> Equality.of(it, packet))));
        }
        return scopes;
    }

    private static void narrow(
            List<Scope> scopes,
            String preposition,
            Map<String, Value> values,
            BiFunction<Value, Value, Term> test) {
        for (var scope : List.copyOf(scopes)) {
            values.forEach((name, value) ->
                    scopes.add(
                            scope.narrowed(
                                    preposition + name, List.of(), it -> test.apply(it, value))));
        }
    }

    /// Compares the element of a loop in the setup with a value, or with the index of a host.
    private static Term identifies(Value key, Value value) {
        var compared =
                key instanceof Value.Scalar
                                && value instanceof Value.Composite it
                                && it.type() == HostId.class
                        ? value.field(1)
                        : value;
        boolean haveSameType =
                key instanceof Value.Scalar first
                        ? compared instanceof Value.Scalar second && first.type() == second.type()
                        : key instanceof Value.Composite && compared instanceof Value.Composite;
        return haveSameType ? Equality.of(key, compared) : Terms.FALSE;
    }

    private List<Scope> byField(List<Constant> constants) {
        var scopes = new ArrayList<Scope>();
        var fields = Records.components(fairStep.message());
        for (var field :
                Values.filter(
                        fields, it -> it.getType() == int.class || it.getType() == long.class)) {
            for (var constant : constants) {
                for (int offset : List.of(0, 1)) {
                    var value = Terms.plus(constant.value, Term.number(offset));
                    var text =
                            "with "
                                    + field.getName()
                                    + " = "
                                    + constant.name
                                    + (offset == 0 ? "" : " + 1");
                    scopes.add(
                            narrowed(
                                    text,
                                    constant.requires,
                                    it ->
                                            equal(
                                                    it.field(2).field(fields.indexOf(field)).term(),
                                                    value)));
                }
            }
        }
        return scopes;
    }
}
