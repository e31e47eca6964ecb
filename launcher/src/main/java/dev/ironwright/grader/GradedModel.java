package dev.ironwright.grader;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A lab's model compiled twice: as handed out, and with the student's files substituted.
///
/// @param ruleViolations one message for each violation of the [SubmissionRules]
record GradedModel(
        CourseLab lab, Loaded handoutModel, Loaded submittedModel, List<String> ruleViolations) {

    GradedModel {
        ruleViolations = List.copyOf(ruleViolations);
    }

    /// Compiles the handout and the submission.
    ///
    /// @throws LabException if the handout is not a valid model
    /// @throws LoadException if the submission does not compile
    /// @throws MistakeException if the submission has a modelling error
    static GradedModel compile(CourseLab lab, Map<String, String> submittedTexts) {
        var handoutModel = compileHandout(lab.sourcesWithSubmission(Map.of()));
        var submittedModel = Loader.compile(lab.sourcesWithSubmission(submittedTexts));
        var rules = new SubmissionRules(Set.copyOf(lab.requiredFileNames()), handoutModel);
        return new GradedModel(lab, handoutModel, submittedModel, rules.violations(submittedModel));
    }

    private static Loaded compileHandout(List<SourceFile> sources) {
        try {
            return Loader.compile(sources);
        } catch (LoadException | MistakeException e) {
            throw new LabException("the handout is not a valid model: " + e.getMessage());
        }
    }

    /// The outcome of a level.
    ///
    /// @param hasHangingStep whether a step did not return, so that checking further levels is
    ///     pointless
    record LevelCheckResult(LevelOutcome outcome, boolean hasHangingStep) {}

    /// Runs the level's searches, walks and rule checks, up to the first that fails.
    LevelCheckResult checkLevel(LabLevel level, Plan searchPlan) {
        var task = (StudentTask.ModelTask) level.task();
        // An invalid level is reported even if the submission fails before that part is used.
        level.boundConfigurations().forEach(bounds -> validateBounds(level, bounds));
        task.walks().forEach(walks -> validateBounds(level, walks.bounds()));
        var ruleGrader = new RuleGrader(lab, level, task.ruleNames(), submittedModel);
        var searchResult = searchConfigurations(level, searchPlan);
        if (!searchResult.outcome().hasPassed()) {
            return searchResult;
        }
        return findWalkFailure(level, task.walks())
                .or(() ->
                        ruleGrader
                                .findFailure()
                                .map(failure -> new LevelCheckResult(failure, false)))
                .orElse(searchResult);
    }

    /// Takes the walks, and returns the result of the first that fails or runs out of time.
    Optional<LevelCheckResult> findWalkFailure(LabLevel level, List<LevelWalks> allWalks) {
        for (var walks : allWalks) {
            var instance = instantiate(level, walks.bounds());
            var walkReport = walks.run(instance, level.maxSearchTime());
            if (walkReport.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                    && limit == Verdict.Limit.DEPTH) {
                continue;
            }
            var outcome =
                    StudentFeedback.ofFailedWalks(
                            level,
                            new SimulationDocument(instance, submittedModel.sources(), walkReport));
            var message = outcome.message() + " This comes from random walks with larger bounds.";
            return Optional.of(
                    new LevelCheckResult(
                            LabLevel.prefixWithBounds(walks.bounds(), outcome.withMessage(message)),
                            isHangingStep(walkReport.verdict())));
        }
        return Optional.empty();
    }

    private static boolean isHangingStep(Verdict verdict) {
        return verdict instanceof Verdict.Failed(var error, var _)
                && error.kind() == Mistake.Kind.STEP_HANGS;
    }

    /// Model-checks the submission with each set of bounds that this level of the lab
    /// specifies, and returns the result. Stops at the first check that fails.
    private LevelCheckResult searchConfigurations(LabLevel level, Plan searchPlan) {
        int configurationCount = level.boundConfigurations().size();
        for (var bounds : level.boundConfigurations()) {
            var checkResult =
                    new ModelCheck(instantiate(level, bounds), level.applyLimits(searchPlan))
                            .run(new Control(), Progress.Listener.SILENT);
            var feedback = new StudentFeedback(checkResult, submittedModel.sources());
            var outcome =
                    level.usesHiddenClaims()
                            ? feedback.withNamesOnly(level)
                            : feedback.withCounterexample(level);
            if (!outcome.hasPassed() || configurationCount == 1) {
                boolean hasHangingStep = isHangingStep(checkResult.report().verdict());
                return new LevelCheckResult(level.labelWithBounds(bounds, outcome), hasHangingStep);
            }
        }
        var message = "Holds in all %s configurations.".formatted(configurationCount);
        return new LevelCheckResult(LevelOutcome.of(LevelOutcome.VERDICT_HOLDS, message), false);
    }

    private void validateBounds(LabLevel level, Map<String, String> bounds) {
        try {
            var _ = handoutModel.model().within(bounds, Optional.empty());
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException("level “%s”: %s".formatted(level.name(), e.getMessage()));
        }
    }

    /// Instantiates the submitted model with only the claims that the course provides. Claims
    /// that the student added do not affect the grade, and neither does [Setup#mayStop].
    private Instance instantiate(LabLevel level, Map<String, String> bounds) {
        var modelTypes = new ModelTypes(submittedModel);
        var model = submittedModel.model();
        var claims =
                model.claims().stream()
                        .filter(claim ->
                                isGradedClaimFile(
                                        modelTypes.declaringFileName(claim.record()), level))
                        .toList();
        var instance =
                new Model(model.type(), model.bounds(), model.actions(), claims, model.limits())
                        .within(bounds, Optional.empty());
        return instance.setup().allowsStopping()
                        && !handoutModel
                                .model()
                                .within(bounds, Optional.empty())
                                .setup()
                                .allowsStopping()
                ? withoutMayStop(instance)
                : instance;
    }

    private static Instance withoutMayStop(Instance instance) {
        return instance.withoutAssumptions(Setup.MayStop.class::isInstance);
    }

    private boolean isGradedClaimFile(String fileName, LabLevel level) {
        return !lab.requiredFileNames().contains(fileName)
                && (level.usesHiddenClaims() || !lab.isHiddenFile(fileName));
    }
}
