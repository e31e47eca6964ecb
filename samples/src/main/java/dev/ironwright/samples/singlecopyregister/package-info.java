/// An unreplicated register, checked for linearizability.
@NullMarked
package dev.ironwright.samples.singlecopyregister;

import org.jspecify.annotations.NullMarked;
