package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.cells.Target;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// The result of testing generated code against its model. Each test case is a [Cell]: an
/// action evaluated on one host state and input that the model checker reached.
public sealed interface Conformance {

    /// The generated code matched the model in every test case. This is the only passing
    /// result.
    record Same(Counts counts) implements Conformance {}

    /// The generated code differed from the model in at least one test case.
    ///
    /// @param differing the number of mismatches
    /// @param first the first few mismatches
    record Different(Counts counts, long differing, List<Mismatch> first) implements Conformance {

        public Different {
            first = List.copyOf(first);
        }
    }

    /// The project could not be tested because it does not compile.
    record Uncompilable(List<String> errors) implements Conformance {

        public Uncompilable {
            errors = List.copyOf(errors);
        }
    }

    /// The number of comparisons that a conformance test made.
    ///
    /// @param starts hosts whose initial states were compared
    /// @param cells action evaluations that were compared
    /// @param messages distinct messages that were encoded and decoded
    record Counts(long starts, long cells, long messages) {

        Counts plus(Counts otherCounts) {
            return new Counts(
                    starts + otherCounts.starts,
                    cells + otherCounts.cells,
                    messages + otherCounts.messages);
        }
    }

    /// A test case in which the generated code and the model produced different outcomes.
    ///
    /// @param where the action, its parameters, the host, its state and the input
    /// @param expected the model's outcome
    /// @param got the generated code's outcome
    record Mismatch(String where, String expected, String got) {}

    /// Returns this result with the counts of earlier comparisons added.
    default Conformance after(Counts earlierCounts) {
        return switch (this) {
            case Same(var counts) -> new Same(counts.plus(earlierCounts));
            case Different(var counts, var mismatchCount, var firstMismatches) ->
                    new Different(counts.plus(earlierCounts), mismatchCount, firstMismatches);
            case Uncompilable _ -> this;
        };
    }

    /// Returns true if the generated code matched the model in every test case.
    default boolean passed() {
        return this instanceof Same;
    }

    /// Compiles the project in memory and tests it on every cell and every host's initial
    /// state.
    ///
    /// Each generated method must be disabled for the same reason as the model's action, or
    /// reach the same states and send the same packets. Packet order matters on ordered
    /// networks. Every message sent must also round-trip through the codec.
    static Conformance check(
            Loaded loadedModel,
            GeneratedProject project,
            Iterable<Cell> actionResults,
            Instance instance) {
        return check(loadedModel, project, List.of(new Reached(instance, actionResults)));
    }

    /// A model with fixed bounds, and the action evaluations recorded while checking it.
    record Reached(Instance instance, Iterable<Cell> cells) {}

    /// Compiles the project once and tests several instances, stopping at the first that fails.
    static Conformance check(
            Loaded loadedModel, GeneratedProject project, List<Reached> checkedInstances) {
        var compilation = InMemory.compile(project.sources());
        if (!compilation.errors().isEmpty()) {
            return new Uncompilable(
                    compilation.errors().stream().map(Compiled.Fault::toString).toList());
        }
        var loader =
                new MemoryLoader(
                        compilation.classes(), loadedModel.model().type().getClassLoader());
        return check(loadedModel, project.conformanceTarget(loader), checkedInstances);
    }

    /// Tests a project that is already compiled.
    /// For internal use; this member is not public API.
    static Conformance check(Loaded loadedModel, Target target, List<Reached> checkedInstances) {
        return check(loadedModel, target, checkedInstances, false);
    }

    /// Tests a compiled project, which may skip for other reasons if it was edited.
    /// For internal use; this member is not public API.
    static Conformance check(
            Loaded loadedModel, Target target, List<Reached> checkedInstances, boolean isEdited) {
        var totalCounts = new Counts(0, 0, 0);
        for (var checkedInstance : checkedInstances) {
            var comparison =
                    new Comparison(target, checkedInstance.instance()).ignoringReasonsIf(isEdited);
            try {
                comparison.compareStarts();
                checkedInstance.cells().forEach(comparison::compare);
            } catch (Ungeneratable e) {
                throw new GenerationException(
                        e.getMessage() + " (model " + loadedModel.name() + ")", e);
            }
            var instanceResult = of(comparison).after(totalCounts);
            if (!(instanceResult instanceof Same passingResult)) {
                return instanceResult;
            }
            totalCounts = passingResult.counts();
        }
        return new Same(totalCounts);
    }

    /// Returns the result of a comparison so far.
    /// For internal use; this member is not public API.
    static Conformance of(Comparison comparison) {
        var counts =
                new Counts(
                        comparison.initialStateCount(),
                        comparison.evaluationCount(),
                        comparison.messages());
        if (comparison.mismatchCount() == 0) {
            return new Same(counts);
        }
        var firstMismatches =
                comparison.reportedDifferences().stream()
                        .map(difference ->
                                new Mismatch(
                                        difference.where(),
                                        difference.expected(),
                                        difference.got()))
                        .toList();
        return new Different(counts, comparison.mismatchCount(), firstMismatches);
    }
}
