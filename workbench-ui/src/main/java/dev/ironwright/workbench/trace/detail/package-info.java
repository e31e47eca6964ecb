/// Panes for the selected step: state, packets, source code, proof chains and disabled actions.
@NullMarked
package dev.ironwright.workbench.trace.detail;

import org.jspecify.annotations.NullMarked;
