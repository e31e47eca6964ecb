/// Explains a step or a claim by evaluating it again in an instrumented copy of the model.
@NullMarked
package dev.ironwright.reports.explain;

import org.jspecify.annotations.NullMarked;
