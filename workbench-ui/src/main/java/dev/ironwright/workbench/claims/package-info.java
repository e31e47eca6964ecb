/// The Claims page, which checks a model's properties and explains each verdict.
@NullMarked
package dev.ironwright.workbench.claims;

import org.jspecify.annotations.NullMarked;
