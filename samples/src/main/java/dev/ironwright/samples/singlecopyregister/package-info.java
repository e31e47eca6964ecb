/// An unreplicated register, checked for linearizability.
///
/// Its servers do not communicate, so it is linearizable with one server but not with two.
/// Start with the claim `OneCopy` in [SingleCopyRegister].
@NullMarked
package dev.ironwright.samples.singlecopyregister;

import org.jspecify.annotations.NullMarked;
