/// The `simulate`, `estimate`, `induct`, `mutate` and `states` commands.
@NullMarked
package dev.ironwright.launcher.cli.analysis;

import org.jspecify.annotations.NullMarked;
