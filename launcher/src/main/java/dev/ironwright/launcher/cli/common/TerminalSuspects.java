package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.grader.LabFolder;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.console.ProcessEnvironment.StandardStream;
import dev.ironwright.launcher.json.SuspectsJson;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.reports.overview.TraceOverview.Subject;
import dev.ironwright.reports.suspects.Suspects;
import dev.ironwright.reports.text.OverviewText;

import picocli.CommandLine.Model.OptionSpec;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;

/// Searches for the suspects of a safety violation, if the command wants them. The search never
/// changes the command's result: an interrupt, the time limit or a failure only omits the suspects.
///
/// @param timeLimit the limit of the whole command
public record TerminalSuspects(
        boolean isWanted, LoadedModel model, TimeLimit timeLimit, Console console) {

    private static final String OPTION = "--suspects";
    private static final List<String> CHOICES = List.of("on", "off");

    public static OptionSpec option() {
        return OptionSpecs.optionalChoiceOption(
                OPTION,
                CHOICES,
                "marks up to three suspect steps of a safety violation;",
                "default: on for a text report, unless a script is likely to read it");
    }

    /// Returns the search of `check` or `simulate`. By default, it runs only for a person: a script
    /// that reads JSON or expects a verdict would have to wait for it.
    public static TerminalSuspects of(
            ParsedOptions options, LoadedModel model, TimeLimit timeLimit, Console console) {
        var format = options.outputFormat();
        boolean isWanted =
                isWanted(
                        options,
                        format == OutputFormat.TEXT && !options.hasOption("--expect"),
                        console);
        if (isWanted && format.isCiReport()) {
            throw CommandFailure.usageError(
                    OPTION + " on does not support CI reports; use --format text or json");
        }
        return new TerminalSuspects(isWanted, model, timeLimit, console);
    }

    /// Returns the option's value. Without it, `IRONWRIGHT_NO_EXPLAIN` overrides the default.
    public static boolean isWanted(ParsedOptions options, boolean isDefault, Console console) {
        return options.hasOption(OPTION)
                ? options.choiceValue(OPTION, CHOICES).equals("on")
                : isDefault && console.processEnvironment().explainsViolations();
    }

    /// Prints the suspects of a verdict below its report.
    public void print(Verdict verdict) {
        subjectOf(verdict).map(this::addTo).ifPresent(this::print);
    }

    /// Prints the suspects that [#addTo] has found, if it has searched for any.
    public void print(Subject subject) {
        console.print(new OverviewText(console.outStyle()).formatSuspects(subject));
    }

    public Optional<SuspectsJson> toJson(Verdict verdict) {
        return subjectOf(verdict).map(this::addTo).flatMap(SuspectsJson::of);
    }

    private Optional<Subject> subjectOf(Verdict verdict) {
        return verdict instanceof Verdict.Violated it
                ? Optional.of(
                        new Subject(
                                model.instance(),
                                it.trace(),
                                Optional.of(it.property()),
                                OptionalInt.empty()))
                : Optional.empty();
    }

    /// Returns a counterexample with its suspects, or unchanged if there is no search for them.
    public Subject addTo(Subject violation) {
        if (!isWanted || violation.safetyClaimName().isEmpty() || !isAllowedByLab()) {
            return violation;
        }
        console.out().flush();
        if (console.processEnvironment().hasTerminal(StandardStream.ERR)) {
            console.printErr(
                    console.errStyle().dim("Searching for suspects. Press Ctrl-C to stop."));
        }
        return violation.withSuspects(search(violation));
    }

    private boolean isAllowedByLab() {
        // A built-in protocol takes precedence over a lab folder of the same name.
        return ModelPlace.isBuiltIn(model.modelName())
                || ModelArgument.parse(model.modelName())
                        .path()
                        .flatMap(LabFolder::containing)
                        .map(LabFolder::allowsSuspects)
                        .orElse(true);
    }

    private Suspects search(Subject violation) {
        var control = new Control();
        InterruptHandler.onFirstInterrupt(control::stop);
        var claimName = violation.safetyClaimName().orElseThrow();
        try {
            return new TimeLimit(timeLimit.timeLeft(), control)
                    .runWithinLimit(
                            "suspects",
                            () ->
                                    Suspects.find(
                                            model.instance(),
                                            violation.trace(),
                                            claimName,
                                            control))
                    .orElse(none(Suspects.Basis.CANCELLED));
        } catch (CancellationException _) {
            // Under --watch, a file was saved. The check itself is complete.
            return none(Suspects.Basis.CANCELLED);
        } catch (RuntimeException | VirtualMachineError e) {
            if (console.processEnvironment().isDebugEnabled()) {
                e.printStackTrace(console.err());
            }
            return none(Suspects.Basis.UNAVAILABLE);
        } finally {
            // An abandoned search must not compete with the next check.
            control.stop();
        }
    }

    private static Suspects none(Suspects.Basis reason) {
        return new Suspects(List.of(), reason, 0);
    }
}
