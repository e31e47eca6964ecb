package dev.ironwright.workbench.trace.model;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.AbstractRun.Attempt;
import dev.ironwright.protocols.Action;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Adds the specification's steps and states to the display of a refinement counterexample.
public final class SpecificationLane {

    private static final String NOT_ALLOWED_LABEL = "not allowed";
    private static final String STUTTER_LABEL = "stuttering step";

    private final AbstractRun specificationRun;

    public SpecificationLane(AbstractRun specificationRun) {
        this.specificationRun = specificationRun;
    }

    /// Returns the diagram with an additional lane for the specification.
    public SequenceDiagram addTo(SequenceDiagram diagram) {
        var lanes = new ArrayList<>(diagram.lanes());
        int roleCount = lanes.stream().mapToInt(Lane::roleIndex).max().orElse(-1) + 1;
        lanes.add(new Lane("specification", roleCount));
        var rows = new ArrayList<DiagramRow>();
        int lastStateIndex = specificationRun.states().size() - 1;
        for (int i = 1; i <= lastStateIndex; i++) {
            var title = i == lastStateIndex ? NOT_ALLOWED_LABEL : describeActions(i - 1);
            boolean stutters =
                    i > specificationRun.steps().size()
                            || specificationRun.steps().get(i - 1).isEmpty();
            if (i == lastStateIndex || !stutters) {
                rows.add(new DiagramRow(i, lanes.size() - 1, title));
            }
        }
        return new SequenceDiagram(
                lanes,
                diagram.rows(),
                diagram.arrows(),
                rows,
                diagram.loopStartRow(),
                diagram.events());
    }

    /// Returns the card of the abstract state at this index. The last state also gets cards
    /// for the closest steps that the specification allows.
    public List<StateCard> stateCardsAt(int stateIndex) {
        if (stateIndex >= specificationRun.states().size()) {
            return List.of();
        }
        var stateBefore =
                stateIndex == 0
                        ? Optional.<Object>empty()
                        : Optional.of(specificationRun.states().get(stateIndex - 1));
        var cards = new ArrayList<StateCard>();
        cards.add(
                StateCard.ofVariables(
                        "specification", stateBefore, specificationRun.states().get(stateIndex)));
        if (stateIndex == specificationRun.states().size() - 1) {
            specificationRun
                    .nearest()
                    .forEach(nearestAttempt -> cards.add(allowedStepCard(nearestAttempt)));
        }
        return cards;
    }

    private StateCard allowedStepCard(Attempt nearestAttempt) {
        var cardName =
                specificationRun.beginsWrong()
                        ? "allowed initial state"
                        : "allowed instead: " + describeActions(nearestAttempt.actions());
        var fields =
                nearestAttempt.differences().stream()
                        .map(it ->
                                new FieldDiff(
                                        0,
                                        it.field(),
                                        it.allowed(),
                                        Optional.of(it.found()),
                                        FieldDiff.ChangeKind.CHANGED))
                        .toList();
        return new StateCard(cardName, -1, fields);
    }

    private String describeActions(int stepIndex) {
        return stepIndex < specificationRun.steps().size()
                ? describeActions(specificationRun.steps().get(stepIndex))
                : STUTTER_LABEL;
    }

    private static String describeActions(List<Action<?>> actions) {
        return actions.isEmpty()
                ? STUTTER_LABEL
                : actions.stream()
                        .map(ValueText::formatAsCall)
                        .collect(Collectors.joining(", then "));
    }
}
