/// Suggests how to reduce a model's state space, ranked by effect. See [StateSpaceSizeReport].
@NullMarked
package dev.ironwright.reports.advice;

import org.jspecify.annotations.NullMarked;
