package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.lemmas.ProofGraph.Node;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.logic.Term;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Exchanges the premises of obligations, so that a proof becomes shorter, or easier for Z3.
final class PremiseChoice {
    private final ProofGraph graph;
    private final List<Scope> scopes;
    private final List<Term> assumptions;
    private final Set<Term> symmetricSizes;
    private final Set<Node> triedImplications = new HashSet<>();

    PremiseChoice(
            ProofGraph graph,
            List<Scope> scopes,
            List<Term> assumptions,
            Set<Term> symmetricSizes) {
        this.graph = graph;
        this.scopes = scopes;
        this.assumptions = assumptions;
        this.symmetricSizes = symmetricSizes;
    }

    PremiseSearch searchIn(Scope scope, Obligation obligation) {
        return new PremiseSearch(obligation, scope, assumptions, symmetricSizes);
    }

    /// The last scope is too large for arguments about quorums.
    boolean isTooHard(Obligation obligation, int scopeIndex) {
        return scopeIndex == scopes.size() - 1
                && (obligation.node.isGuess()
                        || obligation.keepsPremises()
                        || graph.candidates().stream().anyMatch(Node::counts));
    }

    /// Z3 compares quorums more easily in one state than across a step.
    void preferImplications() {
        for (var goal :
                Values.filter(
                        graph.neededCandidates(),
                        it ->
                                it.lemma.isEmpty()
                                        && !it.isGuess()
                                        && it.declaredPremises.isEmpty()
                                        && !it.isImplied())) {
            boolean impliesAnother =
                    graph.candidates().stream()
                            .anyMatch(it -> it.isImplied() && it.premises().contains(goal));
            if (!impliesAnother
                    && triedImplications.add(goal)
                    && goal.premises().stream().anyMatch(Node::counts)) {
                var implication = goal.implication();
                implication.forbidChains();
                searchIn(scopes.getFirst(), implication)
                        .among(List.of(), graph.neededCandidates())
                        .ifPresent(premises -> {
                            implication.passScopeWith(premises);
                            goal.useOnly(implication);
                        });
            }
        }
    }

    /// Drops each lemma that the other needed ones can replace.
    void prune() {

        for (var lemma :
                Values.filter(graph.neededCandidates(), it -> it.lemma.isPresent()).reversed()) {
            var users =
                    ProofGraph.obligationsOf(graph.needed())
                            .filter(it -> it.premises().contains(lemma))
                            .toList();
            if (users.stream().noneMatch(it -> it.keepsPremises())) {
                var replacements = replacementsFor(lemma, users, graph.neededCandidates());
                if (replacements.entrySet().stream()
                        .allMatch(it ->
                                countingCount(it.getValue())
                                        <= countingCount(it.getKey().premises()))) {
                    replacements.forEach(Obligation::exchangePremises);
                }
            } else if (isLocal(lemma)) {
                replaceIfImplied(lemma, users);
            }
        }
    }

    private static boolean isLocal(Node node) {
        return !node.counts()
                && node.lemma.filter(it -> Condition.all(it.conditions()).isLocal()).isPresent();
    }

    /// An implication in one state is easy to decide even if the obligations of the users are not.
    private void replaceIfImplied(Node lemma, List<Obligation> users) {
        var candidates = Values.filter(graph.neededCandidates(), it -> it.isGuess() || isLocal(it));
        var implication = lemma.implication();
        var premises = Optional.of(List.<Node>of());
        for (var scope : scopes.subList(0, scopes.size() - 1)) {
            premises = premises.flatMap(it -> searchIn(scope, implication).among(it, candidates));
        }
        if (premises.isPresent()) {
            for (var user : users) {
                var all = new LinkedHashSet<>(user.premises());
                all.addAll(Values.filter(premises.get(), user::mayAssume));
                all.remove(lemma);
                user.exchangePremises(List.copyOf(all));
            }
        }
    }

    /// Z3 finds one argument about quorums quickly, but rarely two at once.
    private static long countingCount(List<Node> premises) {
        return premises.stream().filter(Node::counts).count();
    }

    /// Returns other premises for all of the obligations, or for none.
    Map<Obligation, List<Node>> replacementsFor(
            Node lemma, List<Obligation> users, List<Node> candidates) {
        var others = Values.filter(candidates, it -> !it.equals(lemma));
        var replacements = new LinkedHashMap<Obligation, List<Node>>();
        users.forEach(
                user -> replacements.put(user, Values.filter(user.premises(), others::contains)));
        int count =
                users.stream()
                        .mapToInt(it ->
                                it.passedCount() - (isTooHard(it, it.passedCount() - 1) ? 1 : 0))
                        .max()
                        .orElse(0);
        for (var scope : scopes.subList(0, count)) {
            for (var entry : replacements.entrySet()) {
                var premises = searchIn(scope, entry.getKey()).among(entry.getValue(), others);
                if (premises.isEmpty()) {
                    return Map.of();
                }
                entry.setValue(premises.get());
            }
        }
        return replacements;
    }
}
