package dev.ironwright.launcher.cli.trace;

import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.itf.ItfReplay;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.ReplayText;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.internal.source.InputFile;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `trace` command, which prints a saved trace and replays it against a model.
public final class TraceCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Prints a saved trace and checks that the model allows each"
                                + " of its steps.",
                        Options.list(
                                Options.set(),
                                Options.network(),
                                Options.flag(
                                        "--no-replay",
                                        "prints the trace without checking it against a model"),
                                SaveAs.option(),
                                SaveAs.pictureOption(),
                                SaveAs.historyOption(),
                                OutputFile.forceOption()),
                        List.of(
                                "trace bug.itf.json",
                                "trace bug.itf.json paxos",
                                "trace bug.itf.json --save-as bug.html",
                                "trace bug.itf.json --picture 4 --save-as state4.svg",
                                "trace bug.itf.json MyProtocol.java --set acceptors=3"))
                .addPositional(
                        Options.parameter(
                                0, "1", "FILE.itf.json", "a trace that check --trace wrote"))
                .addPositional(
                        Options.parameter(
                                1,
                                "0..1",
                                Options.MODEL,
                                "the model (default: the one named in the trace)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var path = options.parameter(0).orElseThrow();
        var target = SaveAs.of(options);
        var file = ItfFile.read(read(path));
        console.print(header(path, file));
        console.print(new TraceText(console.style()).lines(file.story()));
        file.loop().ifPresent(loopStart -> console.print(describeLoop(loopStart, file.story())));
        console.print("");
        console.out().flush();
        var modelName = options.parameter(1).or(() -> modelOf(path, file));
        if (options.has("--no-replay")) {
            return ExitCode.OK;
        }
        if (modelName.isEmpty()) {
            console.print(
                    "Not replayed: the file names no model. Specify one after the file name.");
            return target.isPresent() ? ExitCode.OPTIONS : ExitCode.OK;
        }
        return replay(choice(modelName.get(), file, options), file, target, console);
    }

    /// Reads a stored trace or event log.
    static String read(String path) {
        try {
            return InputFile.TRACE.read(Path.of(path));
        } catch (NoSuchFileException _) {
            throw Failure.refused(
                    "no such file: " + path,
                    "Create a trace with ./ironwright check MODEL --trace" + " FILE.itf.json.");
        } catch (IOException e) {
            throw Failure.refused("cannot read %s: %s".formatted(path, e.getMessage()));
        }
    }

    /// Describes the cycle of a lasso-shaped trace.
    private static String describeLoop(int loopStart, TraceTree trace) {
        var loopStartState =
                loopStart == 0 ? trace.initial() : trace.later().get(loopStart - 1).after();
        var lastState = trace.later().isEmpty() ? trace.initial() : trace.later().getLast().after();
        boolean endsAtLoopStart =
                lastState.equals(loopStartState) && loopStart < trace.length() - 1;
        return "The trace loops forever: %s state %d%s."
                .formatted(
                        endsAtLoopStart ? "the last state is" : "after the last state comes",
                        loopStart + 1,
                        endsAtLoopStart ? " again" : "");
    }

    private static List<String> header(String path, ItfFile file) {
        var details = new ArrayList<String>();
        file.model().ifPresent(details::add);
        file.settings().forEach((name, value) -> details.add(name + "=" + value));
        file.verdict().ifPresent(details::add);
        details.add(Words.count(file.story().length(), "state"));
        return LineWrapper.fold(path + ": ", " · ", details);
    }

    /// Returns the model that a trace names, which may be relative to the trace file.
    static Optional<String> modelOf(String path, ItfFile file) {
        return file.model().map(spec -> ModelPlace.beside(Path.of(path), spec));
    }

    public static ModelChoice choice(String modelName, ItfFile file, ParsedOptions options) {
        return new ModelChoice(
                modelName,
                options.settings("--set"),
                file.settings(),
                List.of(),
                options.network("--network").or(() -> file.foundOver()),
                options.has(ClassPathOption.NAME) ? ClassPathOption.of(options) : file.classPath());
    }

    private static ExitCode replay(
            ModelChoice choice, ItfFile file, Optional<SaveAs> target, Console console)
            throws IOException {
        var loadedModel = choice.load();
        var result = new ItfReplay(loadedModel.instance()).follow(file.story());
        console.print(
                new ReplayText(choice.spec(), loadedModel.instance(), console.style())
                        .lines(result));
        if (result instanceof ItfReplay.Answer.Accepted(var trace)) {
            if (target.isPresent()) {
                target.get().write(file, trace, loadedModel.instance(), console);
            }
            return ExitCode.OK;
        }
        return ExitCode.DIFFERS;
    }
}
