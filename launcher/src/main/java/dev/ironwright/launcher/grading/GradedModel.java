package dev.ironwright.launcher.grading;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.ModelCheck;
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
/// @param broken one message for each violation of the [SubmissionRules]
record GradedModel(Lab lab, Loaded handout, Loaded submitted, List<String> broken) {

    GradedModel {
        broken = List.copyOf(broken);
    }

    /// Compiles the handout and the submission.
    ///
    /// @throws LabException if the handout is not a valid model
    /// @throws LoadException if the submission does not compile
    /// @throws MistakeException if the submission has a modelling error
    static GradedModel of(Lab lab, Map<String, String> texts) {
        var handout = handout(lab.sources(Map.of()));
        var submittedModel = Loader.compile(lab.sources(texts));
        var rules = new SubmissionRules(Set.copyOf(lab.files()), handout);
        return new GradedModel(lab, handout, submittedModel, rules.violations(submittedModel));
    }

    private static Loaded handout(List<SourceFile> sources) {
        try {
            return Loader.compile(sources);
        } catch (LoadException | MistakeException e) {
            throw new LabException("the handout is not a valid model: " + e.getMessage());
        }
    }

    /// The outcome of a level.
    ///
    /// @param hangs whether a step did not return, so that checking further levels is pointless
    record Checked(Outcome outcome, boolean hangs) {}

    /// Checks the submission in each of the level's configurations, up to the first that fails.
    Checked check(Level level, Plan plan) {
        // Invalid bounds are reported even if the submission fails before they are used.
        level.configurations().forEach(bounds -> validate(level, bounds));
        int count = level.configurations().size();
        for (var bounds : level.configurations()) {
            var result =
                    new ModelCheck(instantiate(level, bounds), level.applyLimits(plan))
                            .run(new Control(), Progress.Listener.SILENT);
            var feedback = new Feedback(result, submitted.sources());
            var outcome =
                    level.hidden() ? feedback.hidden(level) : feedback.withCounterexample(level);
            if (!outcome.passed() || count == 1) {
                boolean hangs =
                        result.report().verdict() instanceof Verdict.Failed(var error, var _)
                                && error.kind() == Mistake.Kind.STEP_HANGS;
                return new Checked(level.labelWithBounds(bounds, outcome), hangs);
            }
        }
        var message = "Holds in all %d configurations.".formatted(count);
        return new Checked(Outcome.of(Outcome.HOLDS, message), false);
    }

    private void validate(Level level, Map<String, String> bounds) {
        try {
            var _ = handout.model().within(bounds, Optional.empty());
        } catch (IllegalArgumentException | MistakeException e) {
            throw new LabException("level “%s”: %s".formatted(level.name(), e.getMessage()));
        }
    }

    /// Instantiates the submitted model with only the claims that the course provides. Claims
    /// that the student added do not affect the grade.
    private Instance instantiate(Level level, Map<String, String> bounds) {
        var types = new ModelTypes(submitted);
        var model = submitted.model();
        var claims =
                model.claims().stream()
                        .filter(claim -> isGradedClaimFile(types.fileOf(claim.record()), level))
                        .toList();
        return new Model(model.type(), model.bounds(), model.actions(), claims, model.limits())
                .within(bounds, Optional.empty());
    }

    private boolean isGradedClaimFile(String file, Level level) {
        return !lab.files().contains(file) && (level.hidden() || !lab.isHidden(file));
    }
}
