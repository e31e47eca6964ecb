package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.LemmaSource;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.prover.lemmas.ProofGraph.Node;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.system.SymbolicClaim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// The lemmas on which some nodes rest, as records whose `@Proof` annotations name their premises.
/// The first record also has the annotations of the model's own claims.
public final class ProofSource {
    private static final int WIDTH = 92;
    private static final int MAX_COMMON_PREMISES = 4;

    private final LemmaProblem problem;
    private final List<Node> nodes;
    private final Map<Node, String> names = new HashMap<>();

    /// Each printed lemma, with the nodes that were merged into it.
    private final Map<List<Node>, Lemma> groups = new LinkedHashMap<>();

    ProofSource(LemmaProblem problem, List<Node> roots) {
        this.problem = problem;
        nodes = ProofGraph.withPremises(roots);
        for (var node : nodes) {
            node.lemma.ifPresent(it -> addToGroup(node, it));
            if (node.property.orElse(null) instanceof SymbolicClaim claim) {
                names.put(node, problem.formatter().typeName(claim.type().record()));
            }
        }
        var takenNames = new HashSet<>(problem.takenNames());
        groups.forEach((group, lemma) -> {
            var name =
                    new LemmaSource(lemma, problem.formatter())
                            .reserveName(claimThatNeeds(group.getFirst()), takenNames);
            group.forEach(it -> names.put(it, name));
        });
    }

    /// Names the first required claim that rests on a lemma, or else the first of all.
    private String claimThatNeeds(Node lemma) {
        var required =
                problem.claims().stream()
                        .filter(LemmaProblem.KnownClaim::isRequired)
                        .map(LemmaProblem.KnownClaim::claim)
                        .toList();
        return nodes.stream()
                .filter(it -> it.property.filter(required::contains).isPresent())
                .filter(it -> ProofGraph.withPremises(List.of(it)).contains(lemma))
                .map(Node::toString)
                .findFirst()
                .orElse(required.isEmpty() ? "" : required.getFirst().name());
    }

    private void addToGroup(Node node, Lemma lemma) {
        for (var group : List.copyOf(groups.keySet())) {
            var merged = Objects.requireNonNull(groups.get(group)).mergedWith(lemma);
            if (merged.isPresent()) {
                groups.remove(group);
                groups.put(Values.append(group, node), merged.get());
                return;
            }
        }
        groups.put(List.of(node), lemma);
    }

    public boolean hasLemmas() {
        return !groups.isEmpty();
    }

    /// Returns the records, those that are nearest to the claims first.
    public List<InferredLemma> lemmas() {
        var lemmas = new ArrayList<InferredLemma>();
        groups.forEach((group, lemma) -> {
            var annotations = new ArrayList<String>();
            if (lemmas.isEmpty()) {
                for (var claim :
                        Values.filter(nodes, it -> it.lemma.isEmpty() && names.containsKey(it))) {
                    annotations.addAll(
                            annotationsOf(
                                    List.of(claim), List.of("of = " + nameOf(claim) + ".class")));
                }
                annotations.addAll(annotationsOfActions());
            }
            annotations.addAll(annotationsOf(group, List.of()));
            var source = new LemmaSource(lemma, problem.formatter());
            var name = nameOf(group.getFirst());
            lemmas.add(
                    new InferredLemma(
                            name,
                            source.comment(),
                            source.record(name, annotations),
                            Optional.empty()));
        });
        return lemmas;
    }

    boolean contains(Node node) {
        return nodes.contains(node);
    }

    /// Returns the comment of the found lemma that has this name.
    public Optional<String> meaningOf(String name) {
        return lemmas().stream()
                .filter(it -> it.name().equals(name))
                .map(InferredLemma::comment)
                .findFirst();
    }

    /// Keeps everything that rests on an obligation out of a partial result.
    public void abandon(ObligationName open) {
        obligationsOf(open).forEach(Obligation::abandon);
    }

    List<Obligation> obligationsOf(ObligationName open) {
        var subjects =
                Values.filter(
                        nodes,
                        node ->
                                node.property
                                        .map(it ->
                                                node.lemma.isPresent() ? nameOf(node) : it.name())
                                        .equals(open.claimName()));
        return ProofGraph.obligationsOf(subjects)
                .filter(it -> it.step.equals(open.actionName().orElse(ProofGraph.INITIALLY)))
                .toList();
    }

    private String nameOf(Node node) {
        return Objects.requireNonNull(names.get(node));
    }

    private static List<Node> premisesOf(List<Node> subjects, Predicate<String> isSelectedStep) {
        return ProofGraph.obligationsOf(subjects)
                .filter(it -> isSelectedStep.test(it.step))
                .flatMap(it -> it.premises().stream())
                .filter(it -> !it.isGuess() && !subjects.contains(it))
                .distinct()
                .toList();
    }

    private List<String> annotationsOf(List<Node> subjects, List<String> target) {
        var all = premisesOf(subjects, _ -> true);
        if (subjects.getFirst().isImplied()) {
            return all.isEmpty() ? List.of() : List.of(annotation(target, "followsFrom", all));
        }
        var model = problem.system().model();
        boolean isByAction =
                all.size() > MAX_COMMON_PREMISES
                        || Values.concat(subjects, all).stream().anyMatch(Node::counts);
        var annotations = new ArrayList<String>();
        for (var action : model.actions()) {
            var premises = premisesOf(subjects, action.name()::equals);
            if (isByAction && !premises.isEmpty()) {
                annotations.add(
                        annotation(
                                Values.append(target, "during = " + classOf(action)),
                                "uses",
                                premises));
            }
        }
        var common = premisesOf(subjects, it -> !isByAction || model.action(it).isEmpty());
        if (!common.isEmpty()
                || annotations.isEmpty() && subjects.getFirst().declaredPremises.isEmpty()) {
            annotations.add(annotation(target, "uses", common));
        }
        return annotations;
    }

    /// The lemmas of all actions together keep them from throwing, and serve the guesses.
    private List<String> annotationsOfActions() {
        var subjects = Values.filter(nodes, it -> !names.containsKey(it));
        var model = problem.system().model();
        var annotations = new ArrayList<String>();
        for (var action : model.actions()) {
            var premises =
                    premisesOf(
                            subjects,
                            it ->
                                    model.action(it)
                                            .orElse(model.actions().getFirst())
                                            .equals(action));
            if (!premises.isEmpty()) {
                annotations.add(annotation(List.of("of = " + classOf(action)), "uses", premises));
            }
        }
        return annotations;
    }

    private String classOf(ActionType action) {
        return problem.formatter().typeName(action.record()) + ".class";
    }

    private String annotation(List<String> elements, String key, List<Node> premises) {
        var name = "@" + problem.formatter().apiTypeName(Proof.class);
        if (premises.isEmpty()) {
            return elements.isEmpty() ? name : name + "(" + String.join(", ", elements) + ")";
        }
        var classes = premises.stream().map(it -> nameOf(it) + ".class").distinct().toList();
        return LemmaSource.list(
                name + "(" + String.join(", ", Values.append(elements, key + " = {")),
                classes,
                "})",
                WIDTH);
    }
}
