package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Inserts notes and assertions between the steps of a scenario that is being saved.
final class Annotations {

    private Annotations() {}

    /// The remarks to the states of a way, with an assertion where a claim is first false: a scenario that does
    /// not say so is not so.
    ///
    /// @param remarks of each state
    static List<List<Line>> announced(
            ExplorationSession session, List<ExplorationNode> way, List<List<Line>> remarks) {
        var said = new HashSet<String>();
        var all = new ArrayList<List<Line>>();
        for (int i = 0; i < way.size(); i++) {
            var node = way.get(i);
            var lines = new ArrayList<>(remarks.get(i));
            lines.forEach(line -> {
                if (line instanceof Line.Check(var _, Assertion.Violates(var claim))) {
                    said.add(claim);
                }
            });
            var standing =
                    node.standing()
                            .orElseGet(() -> session.exploration().standing(node.lastStep()));
            standing.broken().stream()
                    .map(StateClaims.Violation::property)
                    .filter(said::add)
                    .forEach(claim -> lines.add(new Line.Check(0, new Assertion.Violates(claim))));
            all.add(lines);
        }
        return all;
    }

    /// The lines of a scenario, with each state's remarks after the step that leads to it.
    ///
    /// @param remarks of the initial state, then of the state after each step
    static List<Line> among(List<Line> lines, List<List<Line>> remarks) {
        var all = new ArrayList<Line>();
        int state = 0;
        boolean begun = false;
        for (var line : lines) {
            if (line instanceof Line.Play && !begun) {
                begun = true;
                all.addAll(remarks.getFirst());
            }
            all.add(line);
            if (line instanceof Line.Play) {
                state++;
                all.addAll(remarks.get(state));
            }
        }
        if (!begun) {
            all.addAll(remarks.getFirst());
        }
        return all;
    }
}
