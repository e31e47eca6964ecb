/// Converts between exploration trees and scenario files, and asks a scenario's quiz questions.
@NullMarked
package dev.ironwright.workbench.explore.scenario;

import org.jspecify.annotations.NullMarked;
