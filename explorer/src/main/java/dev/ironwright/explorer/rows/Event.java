package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.Step;

import java.util.Optional;

/// A [Step] with an id, shared by all global states in which the same local transition occurs.
///
/// @param id a dense id, used to cache ghost-variable updates
/// @param action the index of the action type in the model, or -1 for an environment step
/// @param step the step as it appears in traces
/// @param moved the state of the acting host, or the shared variables, before the step
/// @param next the state of the acting host after the step, if a ghost reads it
public record Event(int id, int action, Step step, Optional<Object> moved, Optional<Object> next) {

    public Event(int eventId, int actionIndex, Step step, Optional<Object> moved) {
        this(eventId, actionIndex, step, moved, Optional.empty());
    }

    public Event(int eventId, int actionIndex, Step step) {
        this(eventId, actionIndex, step, Optional.empty());
    }
}
