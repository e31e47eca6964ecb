/// Implementation classes of the modelling language. Not part of the public API.
///
/// It also has the small helpers that all modules share, such as `ModelArgument` for a model's
/// name and `Shell` for printed commands. They hide the differences between platforms.
@NullMarked
package dev.ironwright.protocols.internal;

import org.jspecify.annotations.NullMarked;
