/// Renders a model and its results as a self-contained HTML page.
@NullMarked
package dev.ironwright.invariants.report.page;

import org.jspecify.annotations.NullMarked;
