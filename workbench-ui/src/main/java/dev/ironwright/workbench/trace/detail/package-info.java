/// Panes for the selected step: state, packets, source code, proof chains and disabled actions.
///
/// Explanations and disabled actions need model code or the compiler, so their view models
/// compute them in the background, and only while the pane is visible. Start at
/// `StepCodeViewModel`.
@NullMarked
package dev.ironwright.workbench.trace.detail;

import org.jspecify.annotations.NullMarked;
