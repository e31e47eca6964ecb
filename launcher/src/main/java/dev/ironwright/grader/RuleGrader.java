package dev.ironwright.grader;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.TextFormat;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/// Runs a level's [RuleCheck]s on a submission. Every submission gets the same seed, so a grade
/// is reproducible.
final class RuleGrader {

    private static final long SEED = 1;

    /// The number of failed trials from which the smallest is shown.
    private static final int MAX_COMPARED_FAILURES = 100;

    /// The total length of the compared descriptions. Formatting long logs takes time.
    private static final int MAX_COMPARED_LENGTH = 2_000_000;

    private final LabLevel level;
    private final Model submittedActionsModel;
    private final Map<String, RuleCheck> checksByName = new LinkedHashMap<>();
    private final Map<Record, Instance> instancesByBounds = new HashMap<>();
    private volatile @Nullable RecordedTrial currentTrial;

    private record FailedTrial(int eventCount, LevelOutcome outcome) {

        static final Comparator<FailedTrial> BY_SIZE =
                Comparator.comparingInt(FailedTrial::eventCount)
                        .thenComparingInt(FailedTrial::detailLength);

        int detailLength() {
            return outcome.detail().stream().mapToInt(String::length).sum();
        }
    }

    /// @throws LabException if the lab's files do not declare one of the checks
    RuleGrader(CourseLab lab, LabLevel level, List<String> ruleNames, Loaded submittedModel) {
        this.level = level;
        var types = new ModelTypes(submittedModel);
        var model = submittedModel.model();
        var submittedActions =
                model.actions().stream()
                        .filter(action ->
                                lab.requiredFileNames()
                                        .contains(types.declaringFileName(action.record())))
                        .toList();
        submittedActionsModel =
                new Model(model.type(), model.bounds(), submittedActions, List.of());
        var courseFileNames =
                submittedModel.sources().files().stream()
                        .map(SourceFile::name)
                        .filter(fileName -> !lab.requiredFileNames().contains(fileName))
                        .collect(Collectors.toSet());
        var courseTypes = types.typesDeclaredIn(courseFileNames);
        for (var ruleName : ruleNames) {
            var checkType =
                    courseTypes.stream()
                            .filter(type -> type.getSimpleName().equals(ruleName))
                            .filter(type ->
                                    type.isRecord() && type.getRecordComponents().length == 0)
                            .filter(RuleCheck.class::isAssignableFrom)
                            .findFirst()
                            .orElseThrow(() -> missingCheckError(level, ruleName));
            checksByName.put(ruleName, Records.construct(checkType.asSubclass(RuleCheck.class)));
        }
    }

    private static LabException missingCheckError(LabLevel level, String ruleName) {
        return new LabException(
                ("level “%s”: there is no rule check named %s; declare `record %2$s() implements"
                                + " RuleCheck` in a file in hidden/")
                        .formatted(level.name(), ruleName));
    }

    /// Runs the checks in order, and returns the outcome of the first that fails.
    Optional<LevelOutcome> findFailure() {
        for (var namedCheck : checksByName.entrySet()) {
            var failure = runWithinTimeLimit(namedCheck.getKey(), namedCheck.getValue());
            if (failure.isPresent()) {
                return failure.map(RuleGrader::abbreviateDetail);
            }
        }
        return Optional.empty();
    }

    private static LevelOutcome abbreviateDetail(LevelOutcome failure) {
        var lines = failure.detail().stream().map(RecordedTrial::abbreviateRuns).toList();
        return new LevelOutcome(failure.verdict(), failure.message(), failure.hint(), lines)
                .withCompletion(failure.completion());
    }

    private Optional<LevelOutcome> runWithinTimeLimit(String ruleName, RuleCheck check) {
        var trials = new FutureTask<>(() -> runTrials(ruleName, check));
        // A step that never returns must not keep the process alive.
        Thread.ofPlatform().daemon().name("rule-check").start(trials);
        try {
            return Uninterruptibles.getUninterruptibly(trials, level.maxSearchTime());
        } catch (TimeoutException _) {
            trials.cancel(true);
            var trial = currentTrial;
            return Optional.of(
                    failure(
                                    ruleName,
                                    "holds-within",
                                    "%s did not finish within %s."
                                            .formatted(
                                                    ruleName,
                                                    TextFormat.formatDuration(
                                                            level.maxSearchTime())),
                                    trial == null ? List.of() : trial.describePendingEvaluation())
                            .withCompletion(LevelOutcome.Completion.OUT_OF_TIME));
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot run the rule check " + ruleName, e.getCause());
        }
    }

    private Optional<LevelOutcome> runTrials(String ruleName, RuleCheck check) {
        var defaultInstance = submittedActionsModel.within(Map.of(), Optional.empty());
        var random = new SplittableRandom(SEED);
        var failures = new ArrayList<FailedTrial>();
        boolean hasSubmittedResult = false;
        for (int i = 0;
                i < check.trialCount()
                        && failures.size() < MAX_COMPARED_FAILURES
                        && failures.stream().mapToLong(FailedTrial::detailLength).sum()
                                < MAX_COMPARED_LENGTH
                        && !Thread.currentThread().isInterrupted();
                i++) {
            var trial = new RecordedTrial(defaultInstance, this::instanceFor, random.split());
            currentTrial = trial;
            runTrial(ruleName, check, trial)
                    .ifPresent(
                            outcome -> failures.add(new FailedTrial(trial.eventCount(), outcome)));
            hasSubmittedResult |= trial.hasSubmittedResult();
        }
        if (failures.isEmpty() && !hasSubmittedResult) {
            var message =
                    "Not reached: no submitted action is enabled for any input of %s."
                            .formatted(ruleName);
            return Optional.of(failure(ruleName, "unreached", message, List.of()));
        }
        return failures.stream().min(FailedTrial.BY_SIZE).map(FailedTrial::outcome);
    }

    private Optional<LevelOutcome> runTrial(String ruleName, RuleCheck check, RecordedTrial trial) {
        try {
            check.check(trial);
            return Optional.empty();
        } catch (RecordedTrial.RequirementException e) {
            var message = "Violated: %s. %s".formatted(ruleName, e.getMessage());
            return Optional.of(failure(ruleName, "violated", message, trial.describe()));
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            // A malformed result can make the check itself throw, so this is not a lab error.
            var thrower = trial.describePendingEvaluation().isEmpty() ? "check" : "submitted code";
            var message = "Error: in %s, the %s threw %s.".formatted(ruleName, thrower, e);
            return Optional.of(failure(ruleName, "error", message, trial.describe()));
        }
    }

    private Instance instanceFor(Record bounds) {
        return instancesByBounds.computeIfAbsent(bounds, submittedActionsModel::within);
    }

    private LevelOutcome failure(
            String ruleName, String verdict, String message, List<String> detailLines) {
        return new LevelOutcome(
                verdict, message, level.firstHintFor(List.of(ruleName, verdict)), detailLines);
    }
}
