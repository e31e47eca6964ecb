/// The ABD replicated atomic register, by Attiya, Bar-Noy and Dolev.
///
/// Clients read and write through majorities, and a reader writes its result back before it
/// returns. Start with the actions of [AbdRegister], and then read the claim `Atomic`.
@NullMarked
package dev.ironwright.samples.abdregister;

import org.jspecify.annotations.NullMarked;
