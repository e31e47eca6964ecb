/// Loads a model from a built-in name, Java file, folder or jar, and scans it for modelling
/// errors without running any step. The entry points are [Loader] and [Library].
@NullMarked
package dev.ironwright.protocols.loader;

import org.jspecify.annotations.NullMarked;
