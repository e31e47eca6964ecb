/// Renders a model and its results as a self-contained HTML page.
///
/// `ModelPage` assembles the page from its sections. A model's text must appear only as
/// escaped content, so fragments are built with `Html`. Each source file is stored once, and
/// the page's script copies excerpts from it. `EmbeddedScenario` stores the scenario from which
/// the window reopens a page.
@NullMarked
package dev.ironwright.diagrams.page;

import org.jspecify.annotations.NullMarked;
