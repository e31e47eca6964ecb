/// The start page, and the guides of its examples.
///
/// Each `Instruction` of `Guides` has a condition on the window's state, and `GuideViewModel`
/// shows the one after the last that is met. No progress is stored, so undoing a step moves
/// the guide back.
@NullMarked
package dev.ironwright.workbench.start;

import org.jspecify.annotations.NullMarked;
