/// The `check` and `liveness` commands and their output formats.
///
/// Start at `CheckCommand`. It parses `CheckArguments`, runs a `ModelCheck`, and passes the
/// result to the `CheckOutput` for the requested format. `ModelWatcher` repeats that after
/// each edit, and `ClusterProcess` runs it in a JVM that has Spark.
@NullMarked
package dev.ironwright.launcher.cli.check;

import org.jspecify.annotations.NullMarked;
