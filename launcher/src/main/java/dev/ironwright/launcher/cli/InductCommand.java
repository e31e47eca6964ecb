package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.json.InductionJson;
import dev.ironwright.launcher.text.CheckText;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// `induct`: asks whether invariants are inductive, and whether they imply a property.
final class InductCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Decides whether invariants are inductive: whether steps keep them from"
                                + " every type-correct state, reached or not.",
                        Options.list(
                                Options.several(
                                        "--invariant",
                                        "NAME",
                                        "one of the invariants that are to be inductive together",
                                        "(may be repeated; default: all that the model has)"),
                                Options.several(
                                        "--property",
                                        "NAME",
                                        "a claim that they are to imply (may be repeated)"),
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "leaves undecided what is not decided after 60s, 5m or 1h",
                                        "(default: 10m)"),
                                Options.workers(),
                                Options.value(
                                        "--max-states",
                                        "N",
                                        "explores N states at most to see what is reachable",
                                        "(default: 2000000)"),
                                Options.choice(
                                        "--expect",
                                        InductRequest.VERDICTS,
                                        "ends with 0 when this is the verdict (not-inductive:NAME",
                                        "names the invariant too), and with 19 when it is not"),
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
        var request = InductRequest.of(options);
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
            InductRequest request,
            ModelChoice.Ready ready,
            TimeLimit limit,
            Control control,
            Console console) {
        var question = request.question(ready.instance(), limit.left());
        if (!request.json()) {
            console.say(
                    new CheckText(console.ink())
                            .header(ready.spec(), ready.instance(), request.again()));
            console.say("");
            console.out().flush();
        }
        return Search.run(
                console, control, line -> question.run(control, text -> line.say(() -> text)));
    }

    private static ExitCode ending(
            InductRequest request,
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
                        "Not the expected verdict: expected=%s found=%s"
                                .formatted(expected.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
