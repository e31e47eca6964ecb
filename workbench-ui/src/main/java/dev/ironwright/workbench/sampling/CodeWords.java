package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.internal.generate.Generation;
import dev.ironwright.invariants.liveness.Liveness;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.claims.Reason;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Runs `generate` for the window and styles its result.
final class CodeWords {

    private CodeWords() {}

    /// @param folder where the project is written if it agrees with the model
    /// @param command the equivalent command line
    static List<Reason> of(
            Subject subject,
            Path folder,
            String command,
            Control control,
            Consumer<String> progress) {
        var output = new Generation.Output(folder, false, false, command);
        var generation =
                new Generation(
                        subject.spec(),
                        subject.model(),
                        subject.instance(),
                        Set.of(),
                        Optional.empty(),
                        output);
        var plan = subject.plan().withDeadlock(false);
        var result = generation.run(instance -> check(instance, plan, control, progress), control);
        var lines = new ArrayList<Reason>();
        // The verdict comes first, where it is visible without scrolling.
        result.conclusion().reversed().forEach(sentence -> lines.add(styled(sentence)));
        result.details().forEach(sentence -> lines.add(styled(sentence)));
        lines.add(Reason.of(Reason.Style.HEADING, "The same on the command line"));
        lines.add(Reason.of(Reason.Style.CODE, command));
        return lines;
    }

    private static Report check(
            Instance instance, Plan plan, Control control, Consumer<String> progress) {
        var listener =
                BackgroundJob.snapshots(news ->
                        progress.accept(
                                "Exploring: " + Words.count(news.census().distinct(), "state")));
        var report = Liveness.check(instance, plan, control, listener).report();
        progress.accept("Comparing the code with the model");
        return report;
    }

    private static Reason styled(Sentence sentence) {
        var style =
                switch (sentence.mood()) {
                    case GOOD -> Reason.Style.GOOD;
                    case BAD -> Reason.Style.BAD;
                    case CAUTION -> Reason.Style.CAUTION;
                    case NEUTRAL, WORKING, WAITING -> Reason.Style.TEXT;
                };
        return Reason.of(style, sentence.toString());
    }
}
