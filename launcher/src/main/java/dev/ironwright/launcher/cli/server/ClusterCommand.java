package dev.ironwright.launcher.cli.server;

import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterCommands;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// `cluster`: runs the [ClusterCommands] with a model's generated code.
public final class ClusterCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        var options = new ArrayList<OptionSpec>();
        for (var option : ClusterCommands.OPTIONS) {
            options.add(
                    option.name().equals("--format")
                            ? OptionSpecs.formatOption()
                            : OptionSpecs.valueOption(
                                    option.name(), option.arguments(), option.description()));
        }
        options.add(
                OptionSpecs.valueOption("--app", "FILE", "the state machine that the servers run"));
        var commandDescriptions =
                ClusterCommands.COMMANDS.stream()
                        .map(it ->
                                (it.name() + " " + it.arguments()).strip()
                                        + ": "
                                        + it.description())
                        .toArray(String[]::new);
        return OptionSpecs.commandSpec(
                "Operates a running cluster: requests, status, benchmarks, backups and members.",
                options,
                List.of(
                        "cluster iron-rsl status --config cluster.conf",
                        "cluster raft-service request put x 1",
                        "cluster iron-kv backup monday.backup",
                        "cluster iron-rsl replace replica2"),
                OptionSpecs.modelParameter(),
                OptionSpecs.positionalParameter(1, "1", "COMMAND", commandDescriptions),
                PositionalParamSpec.builder()
                        .index("2..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel("ARGUMENT")
                        .description("the command's arguments")
                        .build());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        var arguments = new ArrayList<String>();
        for (var option : ClusterCommands.OPTIONS) {
            parsedOptions
                    .stringValue(option.name())
                    .ifPresent(value -> arguments.add(option.name() + "=" + value));
        }
        arguments.addAll(List.of("--", parsedOptions.positionalArgument(1).orElseThrow()));
        arguments.addAll(parsedOptions.positionalArguments(2));
        var hostCode =
                RunCommand.compileServers(
                                RunCommand.loadModel(parsedOptions), parsedOptions, console)
                        .code();
        try {
            return ClusterCommands.run(hostCode, arguments, console.out())
                    ? ExitCode.OK
                    : ExitCode.SYSTEM;
        } catch (BadConfigurationException | IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw CommandFailure.systemError(CommandFailure.messageOf(e), e);
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
    }
}
