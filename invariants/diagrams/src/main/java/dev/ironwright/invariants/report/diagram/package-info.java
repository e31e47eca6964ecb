/// Sequence diagrams of executions, and the files that others can look at: pages, pictures and text.
@NullMarked
package dev.ironwright.invariants.report.diagram;

import org.jspecify.annotations.NullMarked;
