package dev.ironwright.prover.lemmas;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.Cases;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The claims, guesses and lemmas of a search, with the premises of each of their obligations.
final class ProofGraph {
    /// Stands for the step in the obligation about the initial states.
    static final String INITIALLY = "";

    /// The burden of a count or of an alternation of quantifiers: between two and three literals.
    private static final int HARD_FORM = 25;

    /// A claim, a guess or a lemma; or, without a property, the absence of errors.
    final class Node {
        final Optional<Property> property;
        final Optional<Lemma> lemma;
        final Term formula;
        final List<Obligation> obligations = new ArrayList<>();

        /// The lemmas that the model's own annotations name, if it has any.
        Optional<List<Node>> declaredPremises = Optional.empty();

        /// Premises that count, or that alternate quantifiers, are harder for Z3.
        final int burden;

        private final Map<Scope, Integer> wires = new HashMap<>();

        Node(Optional<Property> property) {
            this.property = property;
            lemma =
                    property.filter(LemmaFormula.class::isInstance)
                            .map(it -> ((LemmaFormula) it).lemma());
            formula =
                    property.filter(Property::isStateInvariant)
                            .map(it -> it.holdsIn(state))
                            .orElse(Terms.TRUE);
            int ownCost =
                    lemma.map(it ->
                                    it.cost()
                                            + (Condition.all(it.conditions()).isLocal()
                                                    ? 0
                                                    : HARD_FORM))
                            .orElse(1);
            burden = isGuess() ? 0 : ownCost + (counts() ? HARD_FORM : 0);
            useInduction();
        }

        void useInduction() {
            obligations.clear();
            property.ifPresent(_ -> obligations.add(new Obligation(this, INITIALLY)));
            problem.system().stepNames().forEach(it -> obligations.add(new Obligation(this, it)));
            property.filter(it -> !it.isStateInvariant())
                    .ifPresent(_ ->
                            obligations.add(new Obligation(this, EnvironmentSteps.STUTTERING)));
        }

        Obligation implication() {
            return new Obligation(this, ObligationName.IMPLICATION);
        }

        void useOnly(Obligation implication) {
            obligations.clear();
            obligations.add(implication);
        }

        boolean isImplied() {
            return obligations.size() == 1 && obligations.getFirst().isImplication();
        }

        boolean isGuess() {
            return property.filter(GuessedInvariant.class::isInstance).isPresent();
        }

        boolean statesRole() {
            return property.orElse(null) instanceof GuessedInvariant guess
                    && guess.role().isPresent();
        }

        boolean mayUseLemmas() {
            return !(property.orElse(null) instanceof GuessedInvariant guess)
                    || guess.mayNeedLemmas();
        }

        boolean canFormChain() {
            return lemma.filter(Lemma::canFormChain).isPresent();
        }

        boolean counts() {
            return Aggregates.occurIn(formula);
        }

        int wireIn(Scope scope) {
            return wires.computeIfAbsent(scope, _ -> scope.wire(formula));
        }

        List<Node> premises() {
            var premises = new LinkedHashSet<>(declaredPremises.orElse(List.of()));
            obligations.forEach(it -> premises.addAll(it.premises));
            return List.copyOf(premises);
        }

        @Override
        public String toString() {
            return property.map(Property::name).orElse("the absence of errors");
        }
    }

    /// That a step preserves a node, that it holds initially, or that other nodes imply it.
    final class Obligation {
        final Node node;
        final String step;
        private List<Node> premises = List.of();

        /// The number of scopes, from the smallest, that need no further attempt: the premises
        /// suffice in them, or they were skipped.
        private int passedCount;

        private boolean isAbandoned;
        private boolean keepsPremises;
        private boolean avoidsChains;

        /// Implies [#keepsPremises].
        private boolean isRepaired;

        private final Map<Scope, Integer> wires = new HashMap<>();
        private final Supplier<Term> violation =
                Suppliers.memoize(() -> Failures.attempt(this::translate).result());

        private Obligation(Node node, String step) {
            this.node = node;
            this.step = step;
        }

        List<Node> premises() {
            return premises;
        }

        int passedCount() {
            return passedCount;
        }

        /// Returns true if the search has given up on it.
        boolean isAbandoned() {
            return isAbandoned;
        }

        /// Returns true if it is too hard for its premises to be exchanged only to save a lemma.
        boolean keepsPremises() {
            return keepsPremises;
        }

        /// Returns true if it may not assume lemmas that can form a chain.
        boolean avoidsChains() {
            return avoidsChains;
        }

        /// Returns true if Z3 has failed on it.
        boolean isRepaired() {
            return isRepaired;
        }

        /// Records premises that suffice in the next scope.
        void passScopeWith(List<Node> sufficient) {
            premises = sufficient;
            passedCount++;
        }

        void skipScope() {
            passedCount++;
        }

        void skipSmallestScope() {
            passedCount = Math.max(1, passedCount);
        }

        /// Replaces the premises by others that suffice wherever they did.
        void exchangePremises(List<Node> others) {
            premises = others;
        }

        /// Starts again in the smallest scope, from these premises.
        void reopenWith(List<Node> remaining) {
            premises = remaining;
            passedCount = 0;
        }

        void abandon() {
            isAbandoned = true;
        }

        void abandonUnlessPassed(int scopeCount) {
            isAbandoned = passedCount < scopeCount;
        }

        void markHard() {
            keepsPremises = true;
        }

        void markRepaired() {
            isRepaired = true;
            markHard();
        }

        void forbidChains() {
            avoidsChains = true;
        }

        void allowChains() {
            avoidsChains = false;
        }

        boolean isImplication() {
            return step.equals(ObligationName.IMPLICATION);
        }

        boolean isInitiation() {
            return step.equals(INITIALLY);
        }

        boolean assumesOwnNode() {
            return !isImplication() && !isInitiation();
        }

        /// Implications must not form a cycle, and the prover gives most guesses no lemmas.
        boolean mayAssume(Node premise) {
            boolean isDeclared =
                    node.declaredPremises.filter(it -> it.contains(premise)).isPresent();
            return !isInitiation()
                    && !(avoidsChains && premise.canFormChain())
                    && !premise.equals(node)
                    && (premise.isGuess() || node.mayUseLemmas())
                    && (isDeclared || !(isImplication() && premise.isImplied()));
        }

        Term violation() {
            return violation.get();
        }

        private Term translate() {
            Work.QUERY_EVALUATION.charge(20);
            if (node.property.isEmpty()) {
                return problem.model().stepFails(state, step);
            }
            var property = node.property.get();
            if (isImplication() || step.equals(EnvironmentSteps.STUTTERING)) {
                return Terms.not(property.holdsIn(state));
            }
            if (isInitiation()) {
                return problem.system()
                        .anyInitialState(it -> Terms.not(property.holdsInitially(it)));
            }
            return successorsOf(step)
                    .anyMatch(next -> {
                        var holds = property.holdsForStep(state, next);
                        return holds.isRenamingOf(node.formula) ? Terms.FALSE : Terms.not(holds);
                    });
        }

        int wireIn(Scope scope, Set<Term> symmetricSizes) {
            return wires.computeIfAbsent(
                    scope,
                    _ ->
                            scope.goal(
                                    violation(),
                                    assumesOwnNode() ? node.formula : Terms.TRUE,
                                    isInitiation() ? Set.of() : symmetricSizes));
        }
    }

    private final LemmaProblem problem;
    private final SymbolicState state;
    private final Set<String> refutedGuesses;
    private final Map<String, Role> roles;
    private final Map<String, Cases<SymbolicState>> successors = new HashMap<>();
    private final List<Node> goals = new ArrayList<>();
    private final List<Node> candidates = new ArrayList<>();
    private final List<Node> withdrawnClaims = new ArrayList<>();

    /// @param refutedGuesses the names of the guesses to leave out; the graph adds to them
    ProofGraph(LemmaProblem problem, Set<String> refutedGuesses) {
        this.problem = problem;
        this.refutedGuesses = refutedGuesses;
        var guesses =
                problem.guesses().stream()
                        .flatMap(group ->
                                group.stream()
                                        .filter(it -> !refutedGuesses.contains(it.name()))
                                        .limit(1))
                        .toList();
        roles = GuessedInvariant.rolesByPath(guesses);
        state = problem.system().arbitraryState("", roles);
        guesses.forEach(this::add);
        var nodes = new HashMap<ClaimType, Node>();
        problem.claims().forEach(it -> nodes.put(it.claim().type(), add(it.claim())));
        for (var known : problem.claims()) {
            var node = Objects.requireNonNull(nodes.get(known.claim().type()));
            node.declaredPremises =
                    known.declaredLemmas()
                            .map(types ->
                                    types.stream()
                                            .flatMap(it -> Stream.ofNullable(nodes.get(it)))
                                            .toList());
            if (known.isDeclaredImplied()) {
                node.useOnly(node.implication());
            }
            if (known.isRequired()) {
                goals.add(node);
            }
        }
        goals.add(new Node(Optional.empty()));
    }

    SymbolicState state() {
        return state;
    }

    /// Returns the required claims, and last the absence of errors.
    List<Node> goals() {
        return goals;
    }

    /// Returns everything that may be assumed and has not been withdrawn.
    List<Node> candidates() {
        return List.copyOf(candidates);
    }

    Node add(Property property) {
        var node = new Node(Optional.of(property));
        if (property.isStateInvariant()) {
            candidates.add(node);
        }
        return node;
    }

    /// Removes a candidate, and reopens the obligations that assume it.
    void withdraw(Node node) {
        assert !goals.contains(node);
        if (candidates.remove(node) && node.property.orElseThrow() instanceof SymbolicClaim) {
            withdrawnClaims.add(node);
        }
        for (var user : Values.concat(candidates, goals)) {
            for (var obligation :
                    Values.filter(user.obligations, it -> it.premises.contains(node))) {
                obligation.reopenWith(Values.filter(obligation.premises, it -> !it.equals(node)));
            }
            if (candidates.contains(user)
                    && user.declaredPremises.filter(it -> it.contains(node)).isPresent()) {
                withdraw(user);
            }
        }
        if (node.property.orElseThrow() instanceof GuessedInvariant guess) {
            if (!guess.mayNeedLemmas()) {
                refutedGuesses.add(guess.name());
            }
            problem.guesses()
                    .forEach(group ->
                            group.stream()
                                    .dropWhile(it -> !it.equals(guess))
                                    .skip(1)
                                    .findFirst()
                                    .ifPresent(this::add));
        }
    }

    /// Gives the model's withdrawn lemmas another chance.
    void restoreClaims() {
        for (var node : withdrawnClaims) {
            node.obligations.replaceAll(it -> new Obligation(node, it.step));
        }
        candidates.addAll(withdrawnClaims);
        withdrawnClaims.clear();
    }

    /// Returns the goals and everything on which they rest, nearest first.
    List<Node> needed() {
        return withPremises(goals);
    }

    /// Returns the candidates on which the goals rest, and the settled guesses, best first.
    List<Node> neededCandidates() {
        var needed = needed();
        return candidates.stream()
                .filter(it -> needed.contains(it) || !it.mayUseLemmas())
                .sorted(Comparator.comparingInt(it -> it.burden))
                .toList();
    }

    /// Adds the premises of some nodes, transitively.
    static List<Node> withPremises(List<Node> roots) {
        var seen = new LinkedHashSet<>(roots);
        var nodes = new ArrayList<>(seen);
        for (int i = 0; i < nodes.size(); i++) {
            nodes.addAll(Values.filter(nodes.get(i).premises(), seen::add));
        }
        return nodes;
    }

    static Stream<Obligation> obligationsOf(List<Node> nodes) {
        return nodes.stream().flatMap(it -> it.obligations.stream());
    }

    /// Returns the formulas of the model's claims and steps.
    List<Term> modelFormulas() {
        var other = problem.system().arbitraryState("other!", roles);
        var formulas = new ArrayList<>(Values.map(candidates, it -> it.formula));
        for (var step : problem.system().stepNames()) {
            formulas.add(
                    Failures.ignored(() ->
                            successorsOf(step)
                                    .anyMatch(it -> problem.system().areEqual(it, other))));
        }
        return formulas;
    }

    private Cases<SymbolicState> successorsOf(String step) {
        return successors.computeIfAbsent(step, _ -> problem.system().successorsOf(state, step));
    }
}
