package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.json.InductionJson;
import dev.ironwright.launcher.text.HeaderText;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// The `induct` command, which checks that invariants are inductive and imply given properties.
public final class InductCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Checks whether invariants are inductive: preserved by every"
                                + " step from every type-correct state, reachable or not.",
                        Options.list(
                                Options.several(
                                        "--invariant",
                                        "NAME",
                                        "an invariant to include in the conjunction",
                                        "(may be repeated; default: all invariants)"),
                                Options.several(
                                        "--property",
                                        "NAME",
                                        "a claim that the invariants must imply (may"
                                                + " be repeated)"),
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 60s; unfinished checks"
                                                + " remain undecided",
                                        "(default: 10m)"),
                                Options.workers(),
                                Options.value(
                                        "--max-states",
                                        "N",
                                        "state limit for testing whether"
                                                + " counterexamples are reachable",
                                        "(default: 2000000)"),
                                Options.choice(
                                        "--expect",
                                        InductArguments.VERDICTS,
                                        "exits with status 0 if this is the verdict,"
                                                + " otherwise 19;",
                                        "not-inductive:NAME also specifies the invariant"),
                                Options.format()),
                        List.of(
                                "induct lock --invariant HolderIsLast --property MutualExclusion",
                                "induct lock --set hosts=2 --format json"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var control = new Control();
        Interruption.onFirst(control::stop);
        var request = InductArguments.of(options);
        var limit = new TimeLimit(request.limits().time(), control);
        boolean json = options.format() == Format.JSON;
        var ready = limit.wait("loading", () -> request.choice().load());
        if (ready.isEmpty()) {
            var why =
                    control.stopped()
                            ? "the check was interrupted before the model was loaded"
                            : "the time limit was reached before the model was loaded."
                                    + " Increase --max-time";
            var spec = request.choice().spec();
            console.say(
                    json
                            ? List.of(InductionJson.of(spec, why, limit.elapsed()).toString())
                            : new DocumentText(console.ink())
                                    .lines(InductionDocument.undecided(why)));
            return ending(request, "unknown", Set.of(), control.stopped(), console);
        }
        var report = decide(request, ready.get(), limit, control, console);
        console.say(
                json
                        ? List.of(InductionJson.of(ready.get().spec(), report).toString())
                        : new DocumentText(console.ink())
                                .lines(new InductionDocument(report).full()));
        return ending(request, report.verdict(), report.broken(), report.cancelled(), console);
    }

    private static InductionReport decide(
            InductArguments request,
            ModelChoice.Ready ready,
            TimeLimit limit,
            Control control,
            Console console) {
        var question = request.question(ready.instance(), limit.left());
        if (!request.json()) {
            console.say(
                    new HeaderText(console.ink())
                            .header(ready.spec(), ready.instance(), request.again()));
            console.say("");
            console.out().flush();
        }
        return TerminalRunner.run(
                console, control, line -> question.run(control, text -> line.say(() -> text)));
    }

    private static ExitCode ending(
            InductArguments request,
            String verdict,
            Set<String> broken,
            boolean cancelled,
            Console console) {
        if (cancelled) {
            return ExitCode.INTERRUPTED;
        }
        var expected = request.expected();
        if (expected.isEmpty()) {
            return switch (verdict) {
                case "inductive" -> ExitCode.OK;
                case "not-inductive" -> ExitCode.NOT_INDUCTIVE;
                default -> ExitCode.LIMIT;
            };
        }
        if (expected.get().isMetBy(verdict, broken)) {
            return ExitCode.OK;
        }
        console.note(
                LineWrapper.fold(
                        "Expected the verdict %s, but found %s.".formatted(expected.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
