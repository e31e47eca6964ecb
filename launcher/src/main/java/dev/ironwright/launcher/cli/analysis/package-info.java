/// The `simulate`, `estimate`, `induct`, `infer`, `prove`, `mutate` and `states` commands.
///
/// Each parses its arguments into a request of the module `operations`, and prints the result
/// as text or JSON. Only the files that a command saves, such as lemmas and mutants, are
/// written here.
@NullMarked
package dev.ironwright.launcher.cli.analysis;

import org.jspecify.annotations.NullMarked;
