package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.rows.Event;

/// An edge of the state graph, with its source and target given as state indices.
record StateGraphEdge(int sourceIndex, Event event, int targetIndex) {}
