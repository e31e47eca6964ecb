package dev.ironwright.grader;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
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
record ClaimsGrader(CourseLab lab, Submission submission, Plan searchPlan) {

    LevelOutcome gradeLevel(LabLevel level, StudentTask.ClaimsTask task, Loaded submittedModel) {
        int bugCount = task.bugNames().size();
        if (submittedClaims(submittedModel).isEmpty()) {
            return LevelOutcome.withPartialCredit(
                    0, bugCount, "The submission declares no claims.", "", List.of());
        }
        var correctModels = new ArrayList<>(List.of(submittedModel));
        task.correctVariants()
                .forEach(variantName -> correctModels.add(compileWithVariant(variantName)));
        for (var model : correctModels) {
            for (var bounds : level.boundConfigurations()) {
                var checkResult = checkClaims(level, bounds, model);
                // An incomplete search does not show that the claims hold.
                if (!(checkResult.report().verdict() instanceof Verdict.Holds)) {
                    var feedback = new StudentFeedback(checkResult, model.sources());
                    var outcome =
                            level.labelWithBounds(
                                    bounds,
                                    level.usesHiddenClaims()
                                            ? feedback.withNamesOnly(level)
                                            : feedback.withCounterexample(level));
                    return LevelOutcome.withPartialCredit(
                                    0,
                                    bugCount,
                                    "The claims must hold for a correct protocol, but the result"
                                            + " is: "
                                            + outcome.message(),
                                    outcome.hint(),
                                    outcome.detail())
                            .withCounterexample(
                                    model.equals(submittedModel) ? outcome.counterexample() : null)
                            .withCompletion(outcome.completion());
                }
            }
        }
        return gradeBugDetection(level, task.bugNames());
    }

    private LevelOutcome gradeBugDetection(LabLevel level, List<String> bugNames) {
        var detailLines = new ArrayList<String>();
        var missedBugs = new ArrayList<String>();
        for (var bugName : bugNames) {
            var failure = firstFailure(level, compileWithVariant(bugName));
            if (failure.filter(it -> it.failedClaimNames().isEmpty()).isPresent()) {
                return failure.get().withNamesOnly(level);
            }
            var detectingClaims = failure.map(StudentFeedback::failedClaimNames).orElse(List.of());
            if (detectingClaims.isEmpty()) {
                missedBugs.add(bugName);
                detailLines.add("  missed   " + bugName);
            } else {
                detailLines.add(
                        "  noticed  %s, by %s"
                                .formatted(bugName, String.join(", ", detectingClaims)));
            }
        }
        int detectedCount = bugNames.size() - missedBugs.size();
        return LevelOutcome.withPartialCredit(
                detectedCount,
                bugNames.size(),
                "The claims detect %s of %s bugs.".formatted(detectedCount, bugNames.size()),
                level.firstHintFor(missedBugs),
                level.usesHiddenClaims() || missedBugs.isEmpty() ? List.of() : detailLines);
    }

    /// Returns the first check in which a claim fails, or else one that ran out of time or memory.
    private Optional<StudentFeedback> firstFailure(LabLevel level, Loaded model) {
        var ungraded = Optional.<StudentFeedback>empty();
        for (var bounds : level.boundConfigurations()) {
            var feedback = new StudentFeedback(checkClaims(level, bounds, model), model.sources());
            if (!feedback.failedClaimNames().isEmpty()) {
                return Optional.of(feedback);
            }
            if (feedback.isUngraded()) {
                ungraded = Optional.of(feedback);
            }
        }
        return ungraded;
    }

    /// Checks the student's claims against the model with the given bounds. Deadlock detection
    /// is off, so that the student gets credit for finding a seeded bug only if one of the
    /// claims fails.
    private LivenessReport checkClaims(LabLevel level, Map<String, String> bounds, Loaded model) {
        return new ModelCheck(
                        instantiate(level, bounds, model),
                        level.applyLimits(searchPlan).withDeadlock(false))
                .run(new Control(), Progress.Listener.SILENT);
    }

    private Instance instantiate(LabLevel level, Map<String, String> bounds, Loaded loadedModel) {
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
        var modelTypes = new ModelTypes(loadedModel);
        return loadedModel.model().claims().stream()
                .filter(claim ->
                        lab.requiredFileNames()
                                .contains(modelTypes.declaringFileName(claim.record())))
                .toList();
    }

    /// Injects the named bug into the source files that the course provides, and compiles them
    /// together with the student's unchanged files.
    private Loaded compileWithVariant(String variantName) {
        var allSources = lab.sourcesWithSubmission(submission.textsByFileName());
        var courseFiles =
                allSources.stream()
                        .filter(file -> !lab.requiredFileNames().contains(file.name()))
                        .toList();
        try {
            var patchedFiles = Loader.seeded(courseFiles, readVariantFile(variantName));
            return Loader.compile(
                    allSources.stream()
                            .map(file ->
                                    patchedFiles.stream()
                                            .filter(patchedFile ->
                                                    patchedFile.name().equals(file.name()))
                                            .findFirst()
                                            .orElse(file))
                            .toList());
        } catch (LoadException e) {
            throw new LabException(
                    "cannot apply the seeded bug %s: %s".formatted(variantName, e.getMessage()));
        }
    }

    private SourceFile readVariantFile(String variantName) {
        var variantFileName = variantName + ".variant";
        for (var folderName : List.of("hidden", "handout")) {
            var directory = lab.folder().resolve(folderName);
            try (var entries =
                    Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
                var variantFile =
                        entries.filter(path ->
                                        SourceReader.isVariantNamed(
                                                CourseLab.fileNameOf(path), variantName))
                                .findFirst();
                if (variantFile.isPresent()) {
                    return new SourceFile(
                            CourseLab.fileNameOf(variantFile.get()),
                            TextFile.read(variantFile.get()));
                }
            } catch (IOException e) {
                throw new LabException("a seeded bug cannot be read: " + e.getMessage());
            }
        }
        throw new LabException(
                "a seeded bug listed in lab.json is missing; add hidden/" + variantFileName);
    }
}
