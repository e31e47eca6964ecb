package dev.ironwright.prover.contract;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.source.Methods;
import dev.ironwright.prover.source.SourceIndex;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.lang.model.element.Element;

/// The [Proof] annotation of a contract.
///
/// @param isRequired whether there is one, so that the contract must not be assumed
/// @param hiddenNames the methods that the proof does not unfold
public record ContractPlan(
        Class<?> type,
        boolean isRequired,
        List<Class<?>> lemmas,
        boolean isByInduction,
        List<String> hiddenNames) {
    /// Reads the annotation.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if it is malformed
    public static ContractPlan of(Class<?> type) {
        var proofs =
                Values.filter(
                        List.of(type.getAnnotationsByType(Proof.class)), it -> isPlan(it, type));
        if (proofs.isEmpty()) {
            return new ContractPlan(type, false, List.of(), false, List.of());
        }
        var proof = proofs.getFirst();
        if (proofs.size() > 1
                || proof.during() != void.class
                || proof.uses().length + proof.followsFrom().length + proof.set().length > 0) {
            throw Mistake.malformed(
                    type,
                    "the @Proof of " + type.getSimpleName() + " does not fit a contract",
                    "Write one annotation, with only contracts, byInduction and hides.");
        }
        var lemmas = new LinkedHashSet<Class<?>>();
        for (var named : proof.contracts()) {
            if (contractsIn(named).isEmpty()) {
                throw Mistake.malformed(
                        type,
                        named.getSimpleName() + " is not a contract",
                        "The proof of a contract can use only other contracts.");
            }
            lemmas.addAll(contractsIn(named));
        }
        return new ContractPlan(
                type, true, List.copyOf(lemmas), proof.byInduction(), List.of(proof.hides()));
    }

    /// Returns true if an annotation concerns a contract, and not a claim or an action.
    public static boolean isPlan(Proof proof, Class<?> owner) {
        return Contract.class.isAssignableFrom(owner) && proof.of() == void.class;
    }

    /// Returns a contract, or those that a type contains.
    public static List<Class<?>> contractsIn(Class<?> type) {
        return Values.prepend(type, List.of(type.getDeclaredClasses())).stream()
                .filter(it -> Contract.class.isAssignableFrom(it) && !it.isInterface())
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /// Returns the contracts and their lemmas, each after the ones that its proof names.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if they form a cycle
    public static Set<Class<?>> withLemmas(Collection<Class<?>> types) {
        var ordered = new LinkedHashSet<Class<?>>();
        types.forEach(it -> addWithLemmas(it, List.of(), ordered));
        return ordered;
    }

    private static void addWithLemmas(Class<?> type, List<Class<?>> users, Set<Class<?>> ordered) {
        var path = Values.append(users, type);
        if (users.contains(type)) {
            var names = String.join(" follows from ", Values.map(path, Class::getSimpleName));
            throw Mistake.malformed(
                    type,
                    "the argument is circular: " + names,
                    "Remove one of these contracts, or merge them and use byInduction.");
        }
        if (!ordered.contains(type)) {
            of(type).lemmas.forEach(it -> addWithLemmas(it, path, ordered));
            ordered.add(type);
        }
    }

    boolean hides(Object code) {
        return code instanceof Element member
                && hiddenNames.stream().anyMatch(it -> Methods.isNamed(member, it));
    }

    void requireKnownNames(SourceIndex sources) {
        for (var name : hiddenNames) {
            if (!sources.methods().declares(name)) {
                throw Mistake.malformed(
                        type,
                        "the @Proof of "
                                + type.getSimpleName()
                                + " hides "
                                + name
                                + ", which is not a method",
                        "Name an opaque method, as in hides = \"put\" or hides = \"Store.put\".");
            }
        }
    }
}
