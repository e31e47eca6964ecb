/// The ABD replicated atomic register, by Attiya, Bar-Noy and Dolev.
@NullMarked
package dev.ironwright.samples.abdregister;

import org.jspecify.annotations.NullMarked;
