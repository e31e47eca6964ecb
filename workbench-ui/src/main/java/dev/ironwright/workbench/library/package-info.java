/// The library sidebar, which lists built-in protocols and recently opened files.
///
/// `LibraryViewModel` loads and filters the `LibraryItem`s, and `LibraryView` shows them as a
/// tree.
@NullMarked
package dev.ironwright.workbench.library;

import org.jspecify.annotations.NullMarked;
