package dev.ironwright.launcher.grading;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Grades a student's claims by the number of seeded bugs that they detect. Claims that fail on
/// a correct protocol earn no points.
record ClaimsCheck(Lab lab, Submission submission, Plan plan) {

    Outcome outcome(Level level, Task.Claims task, Loaded submittedModel) {
        int bugs = task.bugs().size();
        if (submittedClaims(submittedModel).isEmpty()) {
            return Outcome.of(0, bugs, "The submission declares no claims.", "", List.of());
        }
        var correctModels = new ArrayList<>(List.of(submittedModel));
        task.right().forEach(name -> correctModels.add(withVariant(name)));
        for (var model : correctModels) {
            for (var bounds : level.configurations()) {
                var result = check(level, bounds, model);
                // An incomplete search does not show that the claims hold.
                if (!(result.report().verdict() instanceof Verdict.Holds)) {
                    var feedback = new Feedback(result, model.sources());
                    var outcome =
                            level.labelWithBounds(
                                    bounds,
                                    level.hidden()
                                            ? feedback.hidden(level)
                                            : feedback.withCounterexample(level));
                    return Outcome.of(
                            0,
                            bugs,
                            "The claims must hold for a correct protocol, but the result is: "
                                    + outcome.message(),
                            outcome.hint(),
                            outcome.detail());
                }
            }
        }
        return gradeBugDetection(level, task.bugs());
    }

    private Outcome gradeBugDetection(Level level, List<String> bugs) {
        var detail = new ArrayList<String>();
        var missedBugs = new ArrayList<String>();
        for (var bug : bugs) {
            var detectingClaims = failingClaims(level, withVariant(bug));
            if (detectingClaims.isEmpty()) {
                missedBugs.add(bug);
                detail.add("  missed   " + bug);
            } else {
                detail.add(
                        "  noticed  %s, by %s".formatted(bug, String.join(", ", detectingClaims)));
            }
        }
        int detectedCount = bugs.size() - missedBugs.size();
        return Outcome.of(
                detectedCount,
                bugs.size(),
                "The claims detect %d of %d bugs.".formatted(detectedCount, bugs.size()),
                level.hint(missedBugs),
                level.hidden() || missedBugs.isEmpty() ? List.of() : detail);
    }

    /// Checks the model with each of the level's sets of bounds in turn, until some claim
    /// fails. Returns the names of the claims that failed in that check, or an empty list if
    /// every check passes.
    private List<String> failingClaims(Level level, Loaded model) {
        return level.configurations().stream()
                .map(bounds -> new Feedback(check(level, bounds, model), model.sources()).names())
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// Model-checks the student's claims with the given bounds. Deadlock detection is off, so
    /// that a bug counts as detected only if one of those claims fails.
    private LivenessReport check(Level level, Map<String, String> bounds, Loaded model) {
        return new ModelCheck(
                        instantiate(level, bounds, model),
                        level.applyLimits(plan).withDeadlock(false))
                .run(new Control(), Progress.Listener.SILENT);
    }

    private Instance instantiate(Level level, Map<String, String> bounds, Loaded loadedModel) {
        var model = loadedModel.model();
        var claims = submittedClaims(loadedModel);
        try {
            return new Model(model.type(), model.bounds(), model.actions(), claims, model.limits())
                    .within(bounds, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw new LabException("level “%s”: %s".formatted(level.name(), e.getMessage()));
        }
    }

    /// Returns the claims that the submitted files declare.
    private List<ClaimType> submittedClaims(Loaded loadedModel) {
        var types = new ModelTypes(loadedModel);
        return loadedModel.model().claims().stream()
                .filter(claim -> lab.files().contains(types.fileOf(claim.record())))
                .toList();
    }

    /// Injects the named bug into the source files that the course provides, and compiles them
    /// together with the student's unchanged files.
    private Loaded withVariant(String name) {
        var allSources = lab.sources(submission.files());
        var courseFiles =
                allSources.stream().filter(file -> !lab.files().contains(file.name())).toList();
        try {
            var patchedFiles = Loader.seeded(courseFiles, variant(name));
            return Loader.compile(
                    allSources.stream()
                            .map(file ->
                                    patchedFiles.stream()
                                            .filter(each -> each.name().equals(file.name()))
                                            .findFirst()
                                            .orElse(file))
                            .toList());
        } catch (LoadException e) {
            throw new LabException(
                    "cannot apply the seeded bug %s: %s".formatted(name, e.getMessage()));
        }
    }

    private SourceFile variant(String name) {
        var file = name + ".variant";
        for (var folder : List.of("hidden", "handout")) {
            var directory = lab.folder().resolve(folder);
            try (var entries =
                    Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
                var result =
                        entries.filter(each ->
                                        Lab.nameOf(each).equals(file)
                                                || Lab.nameOf(each).endsWith("." + file))
                                .findFirst();
                if (result.isPresent()) {
                    return new SourceFile(Lab.nameOf(result.get()), TextFile.read(result.get()));
                }
            } catch (IOException e) {
                throw new LabException("a seeded bug cannot be read: " + e.getMessage());
            }
        }
        throw new LabException("a seeded bug listed in lab.json is missing; add hidden/" + file);
    }
}
