package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.HelperMethod;
import dev.ironwright.invariants.induction.learner.Learner;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.learner.Vocabulary;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.prover.lemmas.ProofGraph.Node;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Grows a graph of lemmas backwards from the claims, until no obligation has a small
/// counterexample. Nothing here is trusted: the result is source code, which the prover checks.
public final class LemmaSearch {
    private static final int MAX_FORMULA_SIZE = 300_000;
    private static final int WALKS_PER_FALSE_LEMMA = 200;

    /// The extended forms offer ever more lemmas, so a false claim would use up the whole budget.
    private static final int MAX_EXTENDED_COUNTEREXAMPLES = 150;

    /// Makes a lemma that the proof does not need yet a worse premise than any that it does.
    private static final int NOVELTY_BURDEN = 100;

    private final LemmaProblem problem;
    private final Consumer<String> progressListener;
    private final ProofGraph graph;
    private final LemmaSampler sampler;
    private final List<Scope> scopes;
    private final PremiseChoice choice;
    private final Learner learner;
    private final Set<String> refutedGuesses = new HashSet<>();
    private final Set<State> assumedStates = new HashSet<>();
    private final SolutionReader reader;
    private Backtracking backtracking = new Backtracking();
    private Optional<Obstacle> obstacle = Optional.empty();
    private int counterexampleCount;

    /// The obstacle that made the search extend its forms, and the counterexamples since.
    private Optional<Obstacle> firstObstacle = Optional.empty();

    private int extendedCount;

    /// Samples the model. Like the other methods, it may throw a [SearchFailedException].
    ///
    /// @param onViolation receives the bounds at which a random execution violates a claim
    public LemmaSearch(
            LemmaProblem problem,
            Consumer<String> progressListener,
            Consumer<SizedInstance> onViolation) {
        this.problem = problem;
        this.progressListener = progressListener;
        progressListener.accept("searching for lemmas: sampling states");
        if (new ProofGraph(problem, refutedGuesses)
                        .modelFormulas().stream().mapToLong(Term::size).sum()
                > MAX_FORMULA_SIZE) {
            throw new SearchFailedException("the model is too large for the search");
        }
        sampler = new LemmaSampler(problem, onViolation);
        scopes = sampler.scopes();
        graph = graphWithTrueRoles(problem, scopes.getFirst(), refutedGuesses);
        var formulas = graph.modelFormulas();
        var system = problem.system();
        var vocabulary =
                new Vocabulary(
                        system.model(),
                        problem.formatter(),
                        sampler.table().sorts(),
                        sampler.walks().samples());
        var analysis =
                new CodeAnalysis(system.layout().roles(), vocabulary, scopes.getFirst(), formulas);
        choice =
                new PremiseChoice(
                        graph, scopes, problem.model().assumptions(), analysis.symmetricSizes());
        var hints =
                analysis.hints(
                        sampler.table(),
                        sampler.walks().steps(),
                        sampler.initialStates(),
                        problem.guesses().stream().flatMap(List::stream).toList());
        for (var known : problem.claims()) {
            for (var component : known.claim().type().components()) {
                if (component instanceof Component.AllPackets(var type)
                        && known.claim().countsElements()) {
                    hints.countedMessages()
                            .addAll(
                                    Values.filter(
                                            sampler.table().sorts(), it -> it.type() == type));
                }
            }
        }
        learner = new Learner(vocabulary, hints, sampler::sampleNear);
        ProofGraph.obligationsOf(graph.goals())
                .filter(it -> it.node.property.isPresent() && learner.hasBallots())
                .forEach(Obligation::forbidChains);
        var counterexamples =
                new CounterexampleReader(
                        problem.model(), problem.sizes(), graph.state(), List.of(), Set.of());
        reader = new SolutionReader(counterexamples, sampler.table());
    }

    /// The symbolic state depends on the guessed roles, so they are settled first.
    private static ProofGraph graphWithTrueRoles(
            LemmaProblem problem, Scope scope, Set<String> refuted) {
        while (true) {
            var graph = new ProofGraph(problem, refuted);
            var roles = Values.filter(graph.candidates(), Node::statesRole);
            var failed =
                    ProofGraph.obligationsOf(roles)
                            .filter(it ->
                                    new PremiseSearch(
                                                    it,
                                                    scope,
                                                    problem.model().assumptions(),
                                                    Set.of())
                                            .among(List.of(), graph.candidates())
                                            .isEmpty());
            if (!refuted.addAll(failed.map(it -> it.node.toString()).toList())) {
                roles.forEach(it -> it.obligations.clear());
                return graph;
            }
        }
    }

    /// Returns the names of the guesses that are not inductive, which the prover need not attempt.
    public Set<String> refutedGuesses() {
        return Set.copyOf(refutedGuesses);
    }

    /// Returns a step that breaks a claim from a state that no lemma excludes, once one is known.
    public Optional<Obstacle> obstacle() {
        return obstacle;
    }

    /// Returns lemmas with which no obligation has a small counterexample.
    public ProofSource complete() {
        settleGuesses();
        close(1);
        progressListener.accept(
                "searching for lemmas: simplifying them, and trying larger instances");
        choice.preferImplications();
        choice.prune();
        close(scopes.size());
        choice.prune();
        return new ProofSource(problem, graph.goals());
    }

    /// After a failure, works on the obligations that have not been abandoned.
    public void completeTheRest() {
        ProofGraph.obligationsOf(graph.goals())
                .forEach(it -> it.abandonUnlessPassed(scopes.size()));
        close(scopes.size());
    }

    /// Returns the lemmas that rest on no open obligation.
    public ProofSource settledLemmas() {
        Predicate<Node> isSettled =
                node ->
                        ProofGraph.obligationsOf(ProofGraph.withPremises(List.of(node)))
                                .allMatch(it ->
                                        it.passedCount() == scopes.size() && !it.isAbandoned());
        var roots =
                Values.filter(
                        graph.needed(),
                        it ->
                                (it.lemma.isPresent() || it.property.isEmpty())
                                        && isSettled.test(it));
        return new ProofSource(problem, roots);
    }

    /// States the lemmas that have not been withdrawn or proved, those in use first.
    public List<String> statementsBesides(Optional<ProofSource> proved) {
        return Values.concat(graph.needed(), graph.candidates()).stream()
                .filter(it -> it.lemma.isPresent())
                .filter(it -> proved.filter(source -> source.contains(it)).isEmpty())
                .distinct()
                .map(Node::toString)
                .toList();
    }

    PremiseChoice choice() {
        return choice;
    }

    ProofGraph graph() {
        return graph;
    }

    /// Withdraws the guesses that the prover would drop, before anything rests on them.
    private void settleGuesses() {
        while (true) {
            var next =
                    nextOpen(
                            Values.filter(graph.candidates(), it -> !it.mayUseLemmas()),
                            scopes.size());
            if (next.isEmpty()) {
                return;
            }
            next.get().skipSmallestScope();
            advance(next.get(), graph.candidates());
        }
    }

    private static Optional<Obligation> nextOpen(List<Node> nodes, int scopeCount) {
        return ProofGraph.obligationsOf(nodes)
                .filter(it -> it.passedCount() < scopeCount && !it.isAbandoned())
                .min(Comparator.comparingInt(it -> it.passedCount()));
    }

    private void close(int scopeCount) {
        while (true) {
            var needed = graph.needed();
            var next = nextOpen(needed, scopeCount);
            if (next.isEmpty()) {
                return;
            }
            var candidates = new ArrayList<>(graph.candidates());
            candidates.sort(
                    Comparator.comparingInt(it ->
                            it.burden
                                    + (it.lemma.isEmpty() || needed.contains(it)
                                            ? 0
                                            : NOVELTY_BURDEN)));
            advance(next.get(), candidates);
        }
    }

    private void advance(Obligation obligation, List<Node> candidates) {
        if (choice.isTooHard(obligation, obligation.passedCount())) {
            obligation.skipScope();
            return;
        }
        var search = choice.searchIn(scopes.get(obligation.passedCount()), obligation);
        var premises =
                search.find(
                        obligation.premises(),
                        candidates,
                        Optional.of(it -> learnFrom(obligation, it)));
        if (premises.isPresent() && !withdrawFalse(premises.get(), learner::holdsInAllStates)) {
            obligation.passScopeWith(premises.get());
        }
    }

    /// Withdraws the lemmas that fail a test, and returns true if there are any.
    private boolean withdrawFalse(List<Node> nodes, Predicate<Lemma> test) {
        var refuted = Values.filter(nodes, it -> it.lemma.filter(test.negate()).isPresent());
        refuted.forEach(graph::withdraw);
        // A false lemma shows that this model needs more samples.
        sampler.sampleMore(refuted.isEmpty() ? 0 : WALKS_PER_FALSE_LEMMA);
        return !refuted.isEmpty();
    }

    /// Samples the bounds of a counterexample, and returns true if that refutes a lemma.
    boolean sampleBoundsOf(Interpretation solution) {
        reader.sizeOf(solution)
                .ifPresent(size ->
                        IntStream.range(0, WALKS_PER_FALSE_LEMMA / 5)
                                .forEach(_ -> sampler.sample(size)));
        return withdrawFalse(graph.needed(), learner::holdsInAllStates);
    }

    /// Returns a new lemma that excludes a counterexample. Otherwise it gives up the obligation, or
    /// changes the candidates for its premises.
    Optional<Node> learnFrom(Obligation obligation, Interpretation solution) {
        if (learner.hasExtendedForms() && ++extendedCount == MAX_EXTENDED_COUNTEREXAMPLES) {
            obstacle = firstObstacle;
            throw noLemmaFound();
        }
        var node = obligation.node;
        var size = node.mayUseLemmas() ? reader.sizeOf(solution) : Optional.<SizedInstance>empty();
        var state =
                size.filter(_ -> !obligation.isInitiation())
                        .flatMap(it -> reader.decode(it, solution));
        var lemma =
                state.map(it -> reader.withResultsOf(solution, it))
                        .flatMap(it -> exclude(it, obligation.avoidsChains()));
        if (obligation.avoidsChains() && lemma.isEmpty()) {
            obligation.allowChains();
            return Optional.empty();
        }
        if (lemma.isPresent()
                && node.lemma.isPresent()
                && backtracking.retreatsFrom(node.lemma.get(), lemma.get().lemma.orElseThrow())) {
            giveUp(node);
            return Optional.empty();
        }
        if (lemma.isPresent()) {
            return lemma;
        }
        if (graph.goals().contains(node) && !isImpliedBySearch(node)) {
            if (state.isPresent() && !learner.hasExtendedForms()) {
                firstObstacle = Optional.of(reader.obstacleOf(obligation, solution));
                extendForms();
                return Optional.empty();
            }
            obstacle = Optional.of(reader.obstacleOf(obligation, solution));
            throw noLemmaFound();
        }
        if (size.isPresent() && !node.isImplied()) {
            state.ifPresent(assumedStates::add);
            assumeReachable(
                    state.orElseGet(() -> sampler.walks().steps().initialState(size.get())));
        }
        giveUp(node);
        return Optional.empty();
    }

    private SearchFailedException noLemmaFound() {
        boolean hasOpaqueCode = !problem.system().opaqueNames().isEmpty();
        return new SearchFailedException(
                "it found no inductive lemma that excludes a counterexample to induction"
                        + (hasOpaqueCode
                                ? ", perhaps because the solver does not know the results of opaque"
                                        + " code"
                                : ""));
    }

    /// Goes on with more forms of lemmas, which may exclude the states that were assumed reachable.
    private void extendForms() {
        Predicate<State> isSpurious = it -> assumedStates.contains(it.first());
        sampler.walks().samples().removeIf(isSpurious);
        // Costly lemmas were last resorts. They are found again unless a new form is cheaper.
        graph.candidates().stream()
                .filter(node ->
                        node.lemma.filter(it -> it.cost() > Backtracking.ORDINARY_COST).isPresent())
                .forEach(graph::withdraw);
        var inUse =
                graph.candidates().stream()
                        .flatMap(it -> it.lemma.stream())
                        .collect(Collectors.toSet());
        var domains = sampler.table().domainsOf(problem.sizes().base().instance());
        learner.extendForms(domains, isSpurious, inUse);
        backtracking = new Backtracking();
        graph.restoreClaims();
    }

    /// Unless an obstacle is known, looks for one that these proved lemmas do not exclude.
    public void findObstacleDespite(ProofSource proved) {
        var premises =
                Values.filter(graph.candidates(), it -> it.lemma.isEmpty() || proved.contains(it));
        Values.filter(graph.goals(), LemmaSearch::isImpliedBySearch).forEach(Node::useInduction);
        for (var obligation : ProofGraph.obligationsOf(graph.goals()).toList()) {
            if (obstacle.isEmpty()) {
                obligation.allowChains();
                choice.searchIn(scopes.getFirst(), obligation)
                        .find(
                                List.of(),
                                premises,
                                Optional.of(it -> {
                                    obstacle = Optional.of(reader.obstacleOf(obligation, it));
                                    return Optional.empty();
                                }));
            }
        }
    }

    private Optional<Node> exclude(State state, boolean avoidsChains) {
        long count = graph.needed().stream().filter(it -> it.lemma.isPresent()).count();
        progressListener.accept(
                "searching for lemmas: %s in use, counterexample %s"
                        .formatted(count, ++counterexampleCount));
        while (true) {
            var fresh = avoidsChains ? learner.excludeDirectly(state) : learner.exclude(state);
            if (fresh.isPresent() && !learner.holdsInAllStates(fresh.get())) {
                continue;
            }
            var lemma =
                    backtracking
                            .takeAgainst(state, fresh, learner::holdsInAllStates)
                            .or(() -> fresh);
            try {
                // The solver's result is unknown for an opaque call with a collection.
                if (lemma.isEmpty()
                        || graph.candidates().stream().noneMatch(it -> it.lemma.equals(lemma))) {
                    return lemma.map(it -> graph.add(new LemmaFormula(it, problem.system())));
                }
            } catch (UnsupportedConstructException _) {
                lemma.orElseThrow().violation().helperMethods().forEach(HelperMethod::reject);
            }
            learner.forbid(lemma.orElseThrow());
        }
    }

    /// Every inductive invariant of the supported forms admits this state, and its successors.
    private void assumeReachable(State state) {
        learner.assumeReachable(state);
        for (var successor : sampler.walks().successorsOf(state)) {
            learner.assumeReachable(successor);
            IntStream.range(0, 5).forEach(_ -> sampler.walks().walk(successor, 15));
        }
        withdrawFalse(graph.candidates(), learner::holdsInRareStates);
    }

    static boolean isImpliedBySearch(Node node) {
        return node.isImplied() && node.declaredPremises.isEmpty();
    }

    void setAside(Node node) {
        node.lemma.ifPresent(backtracking::setAside);
        giveUp(node);
    }

    /// Tries induction instead of an implication, or else withdraws a candidate for good.
    void giveUp(Node node) {
        if (isImpliedBySearch(node)) {
            node.useInduction();
        } else if (graph.candidates().contains(node)) {
            node.lemma.ifPresent(learner::forbid);
            graph.withdraw(node);
        }
    }
}
