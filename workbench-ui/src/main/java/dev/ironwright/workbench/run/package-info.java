/// The Search page and status banner, which show a search's progress, verdict and coverage.
@NullMarked
package dev.ironwright.workbench.run;

import org.jspecify.annotations.NullMarked;
