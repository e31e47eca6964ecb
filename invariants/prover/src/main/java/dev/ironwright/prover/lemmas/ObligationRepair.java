package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.lemmas.ProofGraph.Node;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.ObligationSolver;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Works on the obligations that have no small counterexample, but that Z3 does not prove.
///
/// @param assumptions the conditions on the bounds
public record ObligationRepair(
        LemmaSearch search, ObligationSolver solver, ModelFinder finder, List<Term> assumptions) {
    private static final int MAX_COUNTEREXAMPLES = 6;

    /// Changes the search so that it proposes another proof. Returns false if it cannot.
    public boolean repair(ProofSource proof, ObligationName open) {
        boolean hasChanged = false;
        for (var obligation : proof.obligationsOf(open)) {
            boolean isCurrent =
                    obligation.passedCount() > 0
                            && ProofGraph.obligationsOf(search.graph().needed())
                                    .anyMatch(obligation::equals);
            hasChanged |=
                    !isCurrent
                            || excludeCounterexamples(obligation)
                            || proof.hasLemmas()
                                    && (breakChains(obligation)
                                            || changePremises(obligation)
                                            || avoid(obligation));
            obligation.markRepaired();
        }
        return hasChanged;
    }

    private List<Term> formulasOf(Obligation obligation, List<Node> premises) {
        var nodes =
                new LinkedHashSet<>(
                        Values.filter(
                                search.graph().neededCandidates(),
                                it -> it.isGuess() && obligation.mayAssume(it)));
        nodes.addAll(
                obligation.assumesOwnNode() ? Values.append(premises, obligation.node) : premises);
        return Values.concat(assumptions, nodes.stream().map(it -> it.formula).toList());
    }

    /// Z3's counterexamples may have any numbers, and thus lie outside of all scopes.
    private boolean excludeCounterexamples(Obligation obligation) {
        var answers = new ArrayList<Optional<Node>>();
        for (int i = 0;
                i < MAX_COUNTEREXAMPLES
                        && answers.size() == i
                        && !answers.contains(Optional.<Node>empty());
                i++) {
            Work.QUERY_EVALUATION.charge(2_000);
            var query =
                    Terms.and(
                            Values.append(
                                    formulasOf(obligation, obligation.premises()),
                                    obligation.violation()));
            finder.visitSmallModel(
                    query,
                    solution -> {
                        answers.add(
                                search.sampleBoundsOf(solution)
                                        ? Optional.empty()
                                        : premiseAgainst(obligation, solution));
                        answers.getLast()
                                .ifPresent(it ->
                                        obligation.exchangePremises(
                                                Values.append(obligation.premises(), it)));
                    });
        }
        return !answers.isEmpty();
    }

    private Optional<Node> premiseAgainst(Obligation obligation, Interpretation solution) {
        return Values.concat(search.graph().neededCandidates(), search.graph().candidates())
                .stream()
                .filter(it -> obligation.mayAssume(it) && !solution.satisfies(it.formula))
                .findFirst()
                .or(() -> search.learnFrom(obligation, solution));
    }

    private static boolean breakChains(Obligation obligation) {
        if (obligation.isRepaired()
                || obligation.premises().stream().noneMatch(Node::canFormChain)
                || obligation.node.counts()) {
            return false;
        }
        obligation.forbidChains();
        obligation.reopenWith(List.of());
        return true;
    }

    /// Tries to add simple premises, and to replace each one that counts by some that do not.
    private boolean changePremises(Obligation obligation) {
        if (obligation.isRepaired()) {
            return false;
        }
        var candidates =
                search.graph().candidates().stream()
                        .filter(it -> !it.counts() || obligation.premises().contains(it))
                        .sorted(Comparator.comparingInt(it -> it.burden))
                        .toList();
        var alternatives = new ArrayList<List<Node>>();
        for (var premise : Values.filter(obligation.premises(), Node::counts)) {
            alternatives.addAll(
                    search.choice()
                            .replacementsFor(premise, List.of(obligation), candidates)
                            .values());
        }

        // A simple fact about one host or packet can spare Z3 a detour.
        var simple =
                Values.filter(
                        search.graph().neededCandidates(),
                        node ->
                                obligation.mayAssume(node)
                                        && !obligation.premises().contains(node)
                                        && node.lemma
                                                .filter(it ->
                                                        it.variables().size() == 1
                                                                && Condition.all(it.conditions())
                                                                        .isLocal())
                                                .isPresent());
        if (!simple.isEmpty()) {
            alternatives.addFirst(Values.concat(obligation.premises(), simple));
        }
        var proved = alternatives.stream().filter(it -> isProved(obligation, it)).findFirst();
        proved.ifPresent(obligation::exchangePremises);
        return proved.isPresent();
    }

    private boolean isProved(Obligation obligation, List<Node> premises) {
        HangGuard.checkDeadline();
        int queryCount = solver.queryCount();
        var formulas =
                Values.map(
                        formulasOf(obligation, premises),
                        it -> new ObligationSolver.Premise("a candidate", it));
        var result =
                solver.refute(
                        obligation.step,
                        formulas,
                        obligation.violation(),
                        ObligationSolver.Effort.FULL);
        Work.QUERY_EVALUATION.charge(2_000L * (solver.queryCount() - queryCount));
        return result.isProved();
    }

    /// Sets a hard lemma aside. Those that count are usually indispensable, and thus come last.
    private boolean avoid(Obligation obligation) {
        var node = obligation.node;
        boolean isAtFault =
                LemmaSearch.isImpliedBySearch(node)
                        || node.lemma.isPresent() && (obligation.isRepaired() || !node.counts());
        var lemmas =
                Values.filter(
                        Values.prepend(node, obligation.premises()), it -> it.lemma.isPresent());
        var hardestWithoutCount =
                lemmas.stream()
                        .filter(it -> !it.counts())
                        .max(Comparator.comparingInt(it -> it.burden));
        var hardest =
                isAtFault
                        ? Optional.of(node)
                        : hardestWithoutCount.or(() -> lemmas.stream().findFirst());
        hardest.ifPresent(search::setAside);
        return hardest.isPresent();
    }
}
