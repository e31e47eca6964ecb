/// Draws the sequence diagram and the strip of a trace.
///
/// The module `diagrams` computes the layout, as it does for exported images.
/// `SequenceDiagramView` draws only its `Viewport`, through a `CanvasPen`, so the canvas does
/// not grow with the trace.
@NullMarked
package dev.ironwright.workbench.trace.sequence;

import org.jspecify.annotations.NullMarked;
