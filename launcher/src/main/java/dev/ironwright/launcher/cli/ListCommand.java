package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ListJson;
import dev.ironwright.launcher.text.ProtocolListText;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;

import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.List;

/// The `list` command, which lists the built-in protocols or those in a source folder.
final class ListCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Lists the built-in protocols with their bounds, claims, seeded bugs and"
                        + " configurations.",
                List.of(OptionSpecs.formatOption()),
                List.of("list", "list --format json", "list src/main/java"),
                OptionSpecs.positionalParameter(
                        0, "0..1", "DIR", "lists the protocols in this source folder instead"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        if (options.positionalArgument(0).isPresent()) {
            var discoveredModels =
                    Loader.discover(
                            Path.of(options.positionalArgument(0).get()),
                            ClassPathOption.parseEntries(options));
            switch (options.outputFormat()) {
                case TEXT -> discoveredModels.forEach(console::print);
                default ->
                        console.print(
                                Json.serialize(new ListJson.FolderProtocols(discoveredModels)));
            }
            return ExitCode.OK;
        }
        var libraryEntries = Library.builtIn().entries();
        switch (options.outputFormat()) {
            case TEXT ->
                    console.print(new ProtocolListText(console.outStyle()).lines(libraryEntries));
            default -> console.print(Json.serialize(ListJson.of(libraryEntries)));
        }
        return ExitCode.OK;
    }
}
