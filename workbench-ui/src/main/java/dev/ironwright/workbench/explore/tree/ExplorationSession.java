package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Exploration.ClaimResults;

import java.util.List;

/// One interactive exploration: the model instance, its initial states and the visited states.
public record ExplorationSession(
        Subject subject, ExploredModel model, List<GlobalState> initial, ExplorationTree tree) {

    public ExplorationSession {
        initial = List.copyOf(initial);
    }

    /// Evaluates the claims in a visited state. Runs model code.
    public ClaimResults evaluateClaims(ExplorationNode node) {
        return model.exploration(node.outOfBounds()).evaluateClaims(node.lastStep());
    }

    /// Returns the subject of a search from the current state, with the bounds that apply there.
    public Subject searchFromCurrent(Plan plan) {
        var current = tree.current();
        var loadedModel = subject.model();
        var labelledModel =
                current.outOfBounds()
                        ? new Loaded(
                                loadedModel.name() + " (outside its bounds)",
                                loadedModel.model(),
                                loadedModel.sources(),
                                loadedModel.variant(),
                                loadedModel.warnings())
                        : loadedModel;
        return new Subject(
                        subject.modelNameOrPath(),
                        labelledModel,
                        model.instance(current.outOfBounds()),
                        plan,
                        "")
                .continuingFrom(
                        current.trace(),
                        current.outOfBounds() ? ExploredModel.withStateLimit(plan) : plan);
    }

    /// Returns true if the traces of a search belong in this tree.
    public boolean includes(Subject search) {
        return subject.equals(search)
                || subject.model().model().equals(search.model().model())
                        && search.prefix().filter(tree::contains).isPresent();
    }

    public boolean hasSameTree(ExplorationSession other) {
        return tree == other.tree;
    }
}
