/// The Explore page: interactive stepping through a model, shortest-path searches and scenario
/// files.
@NullMarked
package dev.ironwright.workbench.explore;

import org.jspecify.annotations.NullMarked;
