/// Invokes model code, detects calls that hang, and reports failures with their source
/// location. Start at [ModelInvoker].
@NullMarked
package dev.ironwright.explorer.steps;

import org.jspecify.annotations.NullMarked;
