/// Renders a model and its results as a self-contained HTML page.
@NullMarked
package dev.ironwright.diagrams.page;

import org.jspecify.annotations.NullMarked;
