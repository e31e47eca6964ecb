/// Machine-readable output for `--format json`. A command prints one object, even if it fails.
/// Each record declares the keys of one object, and [Json] serializes it.
///
/// The records are built from an operation's result and not from its report, so rewording a
/// report changes no key. Renaming a component does, and breaks users' scripts.
@NullMarked
package dev.ironwright.launcher.json;

import org.jspecify.annotations.NullMarked;
