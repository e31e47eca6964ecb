package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Evaluates the constraints on a centre or on one host alone, which [Parts] makes possible.
/// Thread-safe.
final class Constraints {

    private final Monitor monitor;
    private final Parts parts;
    private final int[] admittedState;
    private final List<Map<Integer, List<Integer>>> resultsByPart;

    /// @param admittedState a state that satisfies all constraints, and supplies the other slots
    Constraints(Monitor monitor, Parts parts, int[] admittedState) {
        this.monitor = monitor;
        this.parts = parts;
        this.admittedState = admittedState;
        resultsByPart =
                Stream.<Map<Integer, List<Integer>>>generate(ConcurrentHashMap::new)
                        .limit(parts.count())
                        .toList();
    }

    /// Returns the indexes of the constraints that a state of a part violates.
    List<Integer> violatedByState(int part, int partState) {
        if (!monitor.constrains()) {
            return List.of();
        }
        var violated = resultsByPart.get(part).get(partState);
        if (violated == null) {
            var state = admittedState.clone();
            parts.write(state, part, partState);
            violated = violatedBy(state);
            resultsByPart.get(part).put(partState, violated);
        }
        return violated;
    }

    /// Returns the indexes of the constraints that a centre violates.
    List<Integer> violatedByCentre(IdVector centre) {
        if (!monitor.constrains()) {
            return List.of();
        }
        var state = centre.toArray(admittedState.length);
        for (int part = 0; part < parts.count(); part++) {
            parts.write(state, part, parts.stateIn(admittedState, part));
        }
        return violatedBy(state);
    }

    /// Returns the indexes of the constraints that a whole state violates.
    List<Integer> violatedBy(int[] state) {
        var arrival = Arrival.at(state);
        if (monitor.admits(arrival)) {
            return List.of();
        }
        var all = monitor.constraints();
        return all.size() == 1
                ? all
                : all.stream().filter(it -> monitor.breaks(it, arrival)).toList();
    }
}
