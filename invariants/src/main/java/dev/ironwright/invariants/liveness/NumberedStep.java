package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.rows.Event;

/// An edge of the state graph, with its source and target given as state indices.
record NumberedStep(int from, Event event, int to) {}
