/// The facts of an exported project, and the sections of its README. Not a public API.
///
/// The stage that writes a class records its name in the `Export`, so that no later stage
/// searches generated text, which a user may have reformatted. `ExportJson` is a stored
/// format.
@NullMarked
package dev.ironwright.protocols.generator.internal.export;

import org.jspecify.annotations.NullMarked;
