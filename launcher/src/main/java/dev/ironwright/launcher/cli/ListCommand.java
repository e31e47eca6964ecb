package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ListJson;
import dev.ironwright.launcher.text.ListText;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;

import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.List;

/// The `list` command, which lists the built-in protocols or those in a source folder.
final class ListCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Lists the built-in protocols with their bounds, claims, seeded bugs and"
                                + " configurations.",
                        List.of(Options.format()),
                        List.of("list", "list --format json", "list src/main/java"))
                .addPositional(
                        Options.parameter(
                                0,
                                "0..1",
                                "DIR",
                                "lists the protocols in this source folder instead"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        if (options.parameter(0).isPresent()) {
            var discoveredModels =
                    Loader.discover(
                            Path.of(options.parameter(0).get()), ClassPathOption.of(options));
            switch (options.format()) {
                case TEXT -> discoveredModels.forEach(console::print);
                default -> console.print(Json.write(new ListJson.Protocols(discoveredModels)));
            }
            return ExitCode.OK;
        }
        var entries = Library.builtIn().entries();
        switch (options.format()) {
            case TEXT -> console.print(new ListText(console.style()).lines(entries));
            default -> console.print(Json.write(ListJson.of(entries)));
        }
        return ExitCode.OK;
    }
}
