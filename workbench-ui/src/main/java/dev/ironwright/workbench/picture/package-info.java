/// Per-state trace diagrams: model-defined pictures, client histories and state machines. The
/// entry point is [dev.ironwright.workbench.picture.ExecutionDiagrams].
@NullMarked
package dev.ironwright.workbench.picture;

import org.jspecify.annotations.NullMarked;
