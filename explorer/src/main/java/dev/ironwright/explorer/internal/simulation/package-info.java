/// Checks claims on random executions instead of searching exhaustively. Start at
/// [RandomSearch].
///
/// A `Walker` takes steps and checks the claims. `PlainWalker` starts every walk in an initial
/// state. `RestartingWalker` continues from the states that `SituationArchive` has rarely
/// seen, and draws new `StepWeights` for each walk. `FieldReader` and `Situations` abstract
/// states for that count, and need no annotations.
///
/// Two rules keep these heuristics harmless:
///
/// - They only choose among enabled steps, and a counterexample is replayed through the
///   ordinary tables. A poor choice can miss a bug, but cannot invent one.
/// - A `Round` has its own seed, tables and archive, and `RoundRunner` combines rounds in
///   their order. The result therefore does not depend on the workers, unless time runs out.
///
/// Other modules take their walks through `RandomSteps`, so that they cannot disagree with a
/// search about what a step does.
@NullMarked
package dev.ironwright.explorer.internal.simulation;

import org.jspecify.annotations.NullMarked;
