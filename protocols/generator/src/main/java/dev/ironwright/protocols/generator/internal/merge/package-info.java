/// Merges a user's edits of generated Java code with a later version of that code.
@NullMarked
package dev.ironwright.protocols.generator.internal.merge;

import org.jspecify.annotations.NullMarked;
