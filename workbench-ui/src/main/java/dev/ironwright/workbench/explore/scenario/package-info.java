/// Converts between exploration trees and scenario files, and asks a scenario's quiz questions.
///
/// `ScenarioTreeWriter` writes the current path as an ordinary scenario, and the other
/// branches as comments, so every command can open the file. `ScenarioTreeReader` rebuilds the
/// tree by replaying them. `Lecture` keeps the path that paging follows apart from the detours.
@NullMarked
package dev.ironwright.workbench.explore.scenario;

import org.jspecify.annotations.NullMarked;
