package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Exploration.Standing;

import java.util.List;

/// One interactive exploration: the model instance, its initial states and the visited states.
public record ExplorationSession(
        Subject subject, ExploredModel model, List<GlobalState> initial, ExplorationTree visits) {

    public ExplorationSession {
        initial = List.copyOf(initial);
    }

    /// Evaluates the claims in a visited state. Runs model code.
    public Standing standing(ExplorationNode node) {
        return model.exploration(node.beyond()).standing(node.lastStep());
    }

    /// Returns the subject of a search from the current state, with the bounds that apply there.
    public Subject searchFromCurrent(Plan plan) {
        var here = visits.current();
        var loaded = subject.model();
        var named =
                here.beyond()
                        ? new Loaded(
                                loaded.name() + " (outside its bounds)",
                                loaded.model(),
                                loaded.sources(),
                                loaded.variant(),
                                loaded.warnings())
                        : loaded;
        return new Subject(subject.spec(), named, model.instance(here.beyond()), plan, "")
                .onward(here.trace(), here.beyond() ? ExploredModel.limited(plan) : plan);
    }

    /// Returns true if the traces of a search belong in this tree.
    public boolean includes(Subject search) {
        return subject.equals(search)
                || subject.model().model().equals(search.model().model())
                        && search.after().filter(visits::contains).isPresent();
    }

    public boolean is(ExplorationSession other) {
        return visits == other.visits;
    }
}
