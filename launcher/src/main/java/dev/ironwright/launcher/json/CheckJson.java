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
public record CheckJson(
        SearchJson search,
        Optional<LivenessJson> liveness,
        Optional<List<ObstacleJson>> obstacles,
        PruningJson pruning,
        List<BoundJson> boundedBy,
        List<ViolationJson> violations,
        Optional<List<String>> undecided,
        @Nullable Long diagramNodes,
        @Nullable SymbolicTrialJson symbolicTrial,
        Optional<ErrorJson> error,
        Optional<List<? extends Record>> errors,
        Optional<CoverageJson> coverage) {

    /// The traces of a check, in the Informal Trace Format.
    ///
    /// @param violations every violation, if the search continued after the first
    public record Traces(
            Optional<JsonObject> counterexample,
            List<ObstacleJson> obstacles,
            List<ViolationJson> violations) {}

    /// Returns the output of a check that reached a verdict.
    ///
    /// @param model the model as named on the command line
    public static CheckJson of(
            String model,
            Loaded loadedModel,
            LivenessReport result,
            Traces traces,
            boolean coverage) {
        var report = result.report();
        return new CheckJson(
                SearchJson.of(model, report, traces.counterexample(), loadedModel.warnings()),
                Optional.of(LivenessJson.of(result)),
                Optional.of(traces.obstacles()),
                PruningJson.of(report.remarks().edge()),
                BoundJson.of(report.instance()),
                traces.violations(),
                Optional.of(result.undecided()),
                report.census().symbolic().map(Census.Symbolic::nodes).orElse(null),
                result.symbolic().map(SymbolicTrialJson::of).orElse(null),
                ErrorJson.of(report.verdict(), loadedModel.sources()),
                /* errors= */ Optional.empty(),
                coverage ? Optional.of(CoverageJson.of(report)) : Optional.empty());
    }

    /// Returns the output of a command that failed for a reason other than an invalid model.
    public static CheckJson failed(Optional<String> model, String kind, String message) {
        return notStarted(model, ErrorJson.of(kind, message), Optional.empty());
    }

    /// Returns the output for a model that does not compile.
    public static CheckJson uncompilable(Optional<String> model, List<Diagnostic> diagnostics) {
        return notStarted(
                model,
                ErrorJson.of(diagnostics.getFirst()),
                Optional.of(Json.list(diagnostics, ErrorJson.CompilerError::of)));
    }

    /// Returns the output for a model that compiles but has modelling errors.
    public static CheckJson malformed(
            Optional<String> model, List<Mistake> mistakes, Optional<Sources> sources) {
        var errors = Json.list(mistakes, error -> ErrorJson.of(error, sources));
        return notStarted(model, errors.getFirst(), Optional.of(errors));
    }

    private static CheckJson notStarted(
            Optional<String> model, ErrorJson error, Optional<List<? extends Record>> errors) {
        return new CheckJson(
                SearchJson.notStarted(model),
                /* liveness= */ Optional.empty(),
                /* obstacles= */ Optional.empty(),
                PruningJson.of(Edge.NONE),
                /* boundedBy= */ List.of(),
                /* violations= */ List.of(),
                /* undecided= */ Optional.empty(),
                /* diagramNodes= */ null,
                /* symbolicTrial= */ null,
                Optional.of(error),
                errors,
                /* coverage= */ Optional.empty());
    }
}
