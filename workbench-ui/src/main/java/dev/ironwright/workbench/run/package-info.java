/// The Search page and status banner, which show a search's progress, verdict and coverage.
///
/// `RunViewModel` runs one `ConfiguredModel` at a time, which later edits do not affect.
/// `BannerViewModel` derives the banner from its `RunState`, and a `SearchSummary` keeps the
/// result in a form that can be stored.
@NullMarked
package dev.ironwright.workbench.run;

import org.jspecify.annotations.NullMarked;
