/// Lays out sequence diagrams, state machines, client timelines and state pictures, and exports
/// them as SVG, PNG, PDF, HTML, Mermaid or PlantUML.
@NullMarked
package dev.ironwright.diagrams;

import org.jspecify.annotations.NullMarked;
