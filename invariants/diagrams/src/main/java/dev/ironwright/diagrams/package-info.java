/// Lays out sequence diagrams, state machines, client timelines and state pictures, and exports
/// them as SVG, PNG, PDF, HTML, Mermaid or PlantUML.
///
/// Each diagram has three stages. A builder derives its content from a trace
/// (`SequenceDiagram`), a layout computes coordinates (`SequenceLayout`), and a `Drawing`
/// renders them with a `Pen`. The window and every image format supply only a pen, so they all
/// show the same geometry.
///
/// Sequence diagrams avoid overlaps by construction: `PacketRoutes` assigns each arrow a
/// track, and `LabelPlacer` wraps text into the gaps between them. Start at `ExportableTrace`
/// for exports.
@NullMarked
package dev.ironwright.diagrams;

import org.jspecify.annotations.NullMarked;
