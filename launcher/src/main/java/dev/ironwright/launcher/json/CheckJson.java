package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Edge;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `check --format json`, and of any command that fails before it has a result.
///
/// @param doubts These are the known reasons why a successful verdict may be false. The key is
///     absent if the check did not start.
/// @param obstacles Each element explains why a goal was not reached.
/// @param boundedBy These constraints and clock bounds limited the search.
/// @param violations With `--keep-going`, this lists every violation.
/// @param suspects These are the suspect steps of the counterexample. The key requires
///     `--suspects on` and a safety violation, and is absent in a lab that turns suspects off.
/// @param undecided These liveness claims and goals were left undecided, because the check
///     ended early or was symbolic.
/// @param diagramNodes After a symbolic search, this is the size of its decision diagram. After
///     a search by host sets, it is the number of nodes.
/// @param symbolicTrial This is null unless a trial recommends symbolic search.
/// @param slowPaths These are the causes of a slow search. The key is present only if the
///     report names any.
/// @param error This describes the error. The key is present only if the verdict is `error`.
/// @param errors This lists every compilation or modelling error. The key is present only if
///     the model is invalid.
/// @param coverage This shows which actions and claims were exercised. It requires
///     `--coverage`.
public record CheckJson(
        SearchJson search,
        Optional<List<DoubtJson>> doubts,
        Optional<LivenessJson> liveness,
        Optional<StallsJson> stalls,
        Optional<List<ObstacleJson>> obstacles,
        PruningJson pruning,
        List<BoundJson> boundedBy,
        List<ViolationJson> violations,
        Optional<SuspectsJson> suspects,
        Optional<List<String>> undecided,
        @Nullable Long diagramNodes,
        @Nullable SymbolicTrialJson symbolicTrial,
        Optional<List<SlowPathJson>> slowPaths,
        Optional<ErrorJson> error,
        Optional<List<? extends ListedError>> errors,
        Optional<CoverageJson> coverage) {

    sealed interface ListedError permits ErrorJson, ErrorJson.CompilerError {}

    /// The traces of a check, in the Informal Trace Format.
    ///
    /// @param violations every violation, if the search continued after the first
    public record CheckTraces(
            Optional<JsonObject> counterexample,
            List<ObstacleJson> obstacles,
            List<ViolationJson> violations,
            Optional<SuspectsJson> suspects) {}

    /// Returns the output of a check that reached a verdict.
    ///
    /// @param modelName the model as named on the command line
    public static CheckJson of(
            String modelName,
            Loaded compiledModel,
            LivenessReport checkResult,
            CheckTraces traces,
            List<DoubtJson> doubts,
            boolean includesCoverage) {
        var report = checkResult.report();
        return new CheckJson(
                SearchJson.of(
                        modelName,
                        checkResult,
                        traces.counterexample(),
                        compiledModel.warnings(),
                        doubts),
                Optional.of(doubts),
                Optional.of(LivenessJson.of(checkResult)),
                StallsJson.of(modelName, compiledModel, report.instance(), checkResult.stalls()),
                Optional.of(traces.obstacles()),
                PruningJson.of(report.remarks().edge()),
                BoundJson.of(report.instance()),
                traces.violations(),
                traces.suspects(),
                Optional.of(checkResult.undecidedClaimNames()),
                report.census().symbolic().map(Census.Symbolic::nodes).orElse(null),
                checkResult.symbolicTrial().map(SymbolicTrialJson::of).orElse(null),
                SlowPathJson.of(report, compiledModel.sources()),
                ErrorJson.of(report.verdict(), compiledModel.sources()),
                /* errors= */ Optional.empty(),
                includesCoverage ? Optional.of(CoverageJson.of(report)) : Optional.empty());
    }

    /// Returns the output of a command that failed for a reason other than an invalid model.
    public static CheckJson ofFailure(
            Optional<String> modelName, String errorKind, String message) {
        return ofUnstartedCheck(modelName, ErrorJson.of(errorKind, message), Optional.empty());
    }

    /// Returns the output for a model that does not compile.
    public static CheckJson ofCompileErrors(
            Optional<String> modelName, List<Diagnostic> diagnostics) {
        return ofUnstartedCheck(
                modelName,
                ErrorJson.of(diagnostics.getFirst()),
                Optional.of(Json.mapToList(diagnostics, ErrorJson.CompilerError::of)));
    }

    /// Returns the output for a model that compiles but has modelling errors.
    public static CheckJson ofModelErrors(
            Optional<String> modelName, List<Mistake> modelErrors, Optional<Sources> sources) {
        var errors = Json.mapToList(modelErrors, error -> ErrorJson.of(error, sources));
        return ofUnstartedCheck(modelName, errors.getFirst(), Optional.of(errors));
    }

    private static CheckJson ofUnstartedCheck(
            Optional<String> modelName,
            ErrorJson error,
            Optional<List<? extends ListedError>> errors) {
        return new CheckJson(
                SearchJson.ofUnstartedSearch(modelName),
                /* doubts= */ Optional.empty(),
                /* liveness= */ Optional.empty(),
                /* stalls= */ Optional.empty(),
                /* obstacles= */ Optional.empty(),
                PruningJson.of(Edge.NONE),
                /* boundedBy= */ List.of(),
                /* violations= */ List.of(),
                /* suspects= */ Optional.empty(),
                /* undecided= */ Optional.empty(),
                /* diagramNodes= */ null,
                /* symbolicTrial= */ null,
                /* slowPaths= */ Optional.empty(),
                Optional.of(error),
                errors,
                /* coverage= */ Optional.empty());
    }
}
