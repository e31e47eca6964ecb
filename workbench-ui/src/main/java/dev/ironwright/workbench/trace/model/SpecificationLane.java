package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.AbstractRun.Attempt;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Lane;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.protocols.Action;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Adds the specification's steps and states to the display of a refinement counterexample.
public final class SpecificationLane {

    private static final String NOT_ALLOWED = "not allowed";
    private static final String STUTTER = "stuttering step";

    private final AbstractRun run;

    public SpecificationLane(AbstractRun run) {
        this.run = run;
    }

    /// Returns the diagram with an additional lane for the specification.
    public Sequence addTo(Sequence diagram) {
        var lanes = new ArrayList<>(diagram.lanes());
        int roles = lanes.stream().mapToInt(Lane::role).max().orElse(-1) + 1;
        lanes.add(new Lane("specification", roles));
        var rows = new ArrayList<Row>();
        int last = run.states().size() - 1;
        for (int i = 1; i <= last; i++) {
            var title = i == last ? NOT_ALLOWED : describeActions(i - 1);
            if (!title.equals(STUTTER)) {
                rows.add(new Row(i, lanes.size() - 1, title));
            }
        }
        return new Sequence(lanes, diagram.rows(), diagram.arrows(), rows, diagram.loop());
    }

    /// Returns the card of the abstract state at this index. The last state also gets cards
    /// for the closest steps that the specification allows.
    public List<StateCard> cards(int index) {
        if (index >= run.states().size()) {
            return List.of();
        }
        var before =
                index == 0 ? Optional.<Object>empty() : Optional.of(run.states().get(index - 1));
        var cards = new ArrayList<StateCard>();
        cards.add(StateCard.ofVariables("specification", before, run.states().get(index)));
        if (index == run.states().size() - 1) {
            run.nearest().forEach(instantiator -> cards.add(allowedCard(instantiator)));
        }
        return cards;
    }

    private StateCard allowedCard(Attempt instantiator) {
        var name =
                run.beginsWrong()
                        ? "allowed initial state"
                        : "allowed instead: " + describeActions(instantiator.actions());
        var fields =
                instantiator.differences().stream()
                        .map(it ->
                                new Field(
                                        0,
                                        it.field(),
                                        it.allowed(),
                                        Optional.of(it.found()),
                                        Field.Kind.CHANGED))
                        .toList();
        return new StateCard(name, -1, fields);
    }

    private String describeActions(int step) {
        return step < run.steps().size() ? describeActions(run.steps().get(step)) : STUTTER;
    }

    private static String describeActions(List<Action<?>> actions) {
        return actions.isEmpty()
                ? STUTTER
                : actions.stream().map(ValueText::call).collect(Collectors.joining(", then "));
    }
}
