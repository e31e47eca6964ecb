/// What the author of a protocol draws of a state: its [dev.ironwright.protocols.Picture] records, asked
/// about one. Start at [StatePictures].
@NullMarked
package dev.ironwright.invariants.report.picture;

import org.jspecify.annotations.NullMarked;
