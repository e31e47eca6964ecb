package dev.ironwright.invariants.induction.lemma;

import com.google.common.primitives.Ints;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// A number of hosts that a lemma can require: a majority, or a size that the bounds define.
///
/// @param textTemplate the comparison in Java, with `{n}` for the count, and the quorum in English
/// @param countedRole the role whose size the Java code reads; otherwise it reads the bounds
record Quorum(
        Term.ExpressionText textTemplate,
        ToIntFunction<Instance> size,
        Optional<VariableSort> countedRole) {

    /// Returns the quorums of the role that a sort's hosts, or its packets' senders, belong to.
    ///
    /// @param boundTerms the numeric terms that read only the bounds from `binding`
    static List<Quorum> candidates(
            VariableSort sort, List<Term> boundTerms, VariableBinding binding, ModelTraits traits) {
        var roles =
                sort.axis(traits.domainFacts()).values().stream()
                        .map(it -> voter(it).role())
                        .distinct()
                        .toList();
        if (roles.size() != 1 || traits.roleSize(roles.getFirst()) < 2) {
            return List.of();
        }
        ToIntFunction<Instance> roleSize =
                instance -> ModelTraits.roleSize(instance, roles.getFirst());
        ToIntFunction<Instance> majority = instance -> roleSize.applyAsInt(instance) / 2 + 1;
        var role = traits.roleSort(roles.getFirst());
        var ofRole = " of the " + role.noun() + "s";
        var quorums = new ArrayList<Quorum>();
        for (var term : boundTerms) {
            ToIntFunction<Instance> value =
                    instance -> {
                        binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, instance.bounds());
                        return term.evaluate(binding) instanceof Number it
                                ? Ints.saturatedCast(it.longValue())
                                : 0;
                    };
            if (traits.alwaysAgree(value, roleSize)) {
                quorums.add(
                        of(
                                "2 * {n} > {0}",
                                "a majority" + ofRole, term, it -> value.applyAsInt(it) / 2 + 1));
            } else if (term.kind().isSameAs(traits.numberKinds().count())) {
                quorums.addFirst(of("{n} >= {0}", "at least {0}" + ofRole, term, value));
            }
        }
        if (quorums.stream().noneMatch(it -> traits.alwaysAgree(it.size, majority))) {
            quorums.add(
                    new Quorum(
                            new Term.ExpressionText(
                                    "2 * {n} > " + role.pluralName() + ".size()",
                                    "a majority" + ofRole),
                            majority,
                            Optional.of(role)));
        }
        return quorums;
    }

    private static Quorum of(
            String javaCode, String comment, Term bound, ToIntFunction<Instance> size) {
        return new Quorum(
                new Term.ExpressionText(javaCode, comment).substitute(List.of(bound)),
                size,
                Optional.empty());
    }

    /// Returns the host that a fact counts for: the host itself, or the sender of a packet.
    static HostId voter(Object fact) {
        return fact instanceof Packet<?> packet ? packet.source() : ((At<?>) fact).id();
    }
}
