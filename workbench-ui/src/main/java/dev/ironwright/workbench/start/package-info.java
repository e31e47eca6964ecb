/// The start page, and the guides of its examples.
@NullMarked
package dev.ironwright.workbench.start;

import org.jspecify.annotations.NullMarked;
