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

    Outcome outcome(Level level, Task.Claims task, Loaded submitted) {
        int bugs = task.bugs().size();
        if (submittedClaims(submitted).isEmpty()) {
            return Outcome.of(0, bugs, "The submission declares no claims.", "", List.of());
        }
        var correctModels = new ArrayList<>(List.of(submitted));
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
        var missed = new ArrayList<String>();
        for (var bug : bugs) {
            var detectingClaims = failingClaims(level, withVariant(bug));
            if (detectingClaims.isEmpty()) {
                missed.add(bug);
                detail.add("  missed   " + bug);
            } else {
                detail.add(
                        "  noticed  %s, by %s".formatted(bug, String.join(", ", detectingClaims)));
            }
        }
        int detected = bugs.size() - missed.size();
        return Outcome.of(
                detected,
                bugs.size(),
                "The claims detect %d of %d bugs.".formatted(detected, bugs.size()),
                level.hint(missed),
                level.hidden() || missed.isEmpty() ? List.of() : detail);
    }

    /// Returns the claims that fail in the first configuration in which any does.
    private List<String> failingClaims(Level level, Loaded model) {
        return level.configurations().stream()
                .map(bounds -> new Feedback(check(level, bounds, model), model.sources()).names())
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// Model-checks the submitted claims with the given bounds. Deadlock detection is off,
    /// because only those claims may earn points.
    private LivenessReport check(Level level, Map<String, String> bounds, Loaded model) {
        return new ModelCheck(
                        instantiate(level, bounds, model),
                        level.applyLimits(plan).withDeadlock(false))
                .run(new Control(), Progress.Listener.SILENT);
    }

    private Instance instantiate(Level level, Map<String, String> bounds, Loaded loaded) {
        var model = loaded.model();
        var claims = submittedClaims(loaded);
        try {
            return new Model(model.type(), model.bounds(), model.actions(), claims, model.limits())
                    .within(bounds, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw new LabException("level “%s”: %s".formatted(level.name(), e.getMessage()));
        }
    }

    /// Returns the claims that the submitted files declare.
    private List<ClaimType> submittedClaims(Loaded loaded) {
        var types = new ModelTypes(loaded);
        return loaded.model().claims().stream()
                .filter(claim -> lab.files().contains(types.fileOf(claim.record())))
                .toList();
    }

    /// Applies a seeded bug to the course's files only, and compiles them with the submission.
    private Loaded withVariant(String name) {
        var all = lab.sources(submission.files());
        var course = all.stream().filter(file -> !lab.files().contains(file.name())).toList();
        try {
            var changed = Loader.seeded(course, variant(name));
            return Loader.compile(
                    all.stream()
                            .map(file ->
                                    changed.stream()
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
            try (var all =
                    Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
                var result =
                        all.filter(each ->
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
