package dev.ironwright.launcher.cli.server;

import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Options;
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
    public CommandSpec spec() {
        var options = new ArrayList<OptionSpec>();
        for (var option : ClusterCommands.OPTIONS) {
            options.add(
                    option.name().equals("--format")
                            ? Options.format()
                            : Options.value(
                                    option.name(), option.arguments(), option.description()));
        }
        options.add(Options.value("--app", "FILE", "the state machine that the servers run"));
        var commands =
                ClusterCommands.COMMANDS.stream()
                        .map(it ->
                                (it.name() + " " + it.arguments()).strip()
                                        + ": "
                                        + it.description())
                        .toArray(String[]::new);
        return Options.spec(
                        "Operates a running cluster: requests, status, benchmarks, backups and"
                                + " members.",
                        options,
                        List.of(
                                "cluster iron-rsl status --config cluster.conf",
                                "cluster raft-service request put x 1",
                                "cluster iron-kv backup monday.backup",
                                "cluster iron-rsl replace replica2"))
                .addPositional(Options.model())
                .addPositional(Options.parameter(1, "1", "COMMAND", commands))
                .addPositional(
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
                    .text(option.name())
                    .ifPresent(value -> arguments.add(option.name() + "=" + value));
        }
        arguments.addAll(List.of("--", parsedOptions.parameter(1).orElseThrow()));
        arguments.addAll(parsedOptions.parameters(2));
        var code =
                RunCommand.servers(RunCommand.model(parsedOptions), parsedOptions, console).code();
        try {
            return ClusterCommands.run(code, arguments, console.out())
                    ? ExitCode.OK
                    : ExitCode.SYSTEM;
        } catch (BadConfigurationException | IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Failure.system(Failure.message(e), e);
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
    }
}
