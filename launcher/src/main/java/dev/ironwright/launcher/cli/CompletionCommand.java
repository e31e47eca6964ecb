package dev.ironwright.launcher.cli;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.ScenarioChoice;
import dev.ironwright.launcher.cli.trace.ScenarioChoice.BuiltInScenario;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.reports.options.OptionException;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The `completion` command, which prints a tab-completion script for bash, zsh or fish.
final class CompletionCommand implements Command {

    private static final List<String> SUPPORTED_SHELLS = List.of("bash", "zsh", "fish");

    /// Extends the generated script to seeded bug names, which bash would split at the colon,
    /// and to model files.
    private static final String BASH_COLON_SUPPORT_SCRIPT =
            """

            _complete_ironwright_with_colons() {
              local -a words=()
              local word n=-1 joins=
              for word in "${COMP_WORDS[@]:0:COMP_CWORD+1}"; do
                if [[ $n -ge 0 && $word == : ]]; then
                  words[n]+=: joins=1
                elif [[ $joins ]]; then
                  words[n]+=$word joins=
                else
                  n=$((n + 1)) words[n]=$word
                fi
              done
              local -a COMP_WORDS=("${words[@]}")
              local COMP_CWORD=$n current=${words[n]}
              _complete_ironwright
              if [[ $current == *:* ]]; then
                COMPREPLY=("${COMPREPLY[@]#"${current%:*}:"}")
              elif [[ ${#COMPREPLY[@]} -eq 0 && $current != -* ]]; then
                type compopt &>/dev/null && compopt -o default
              fi
            }

            complete -F _complete_ironwright_with_colons -o default ironwright
            """;

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Prints a shell completion script for commands, options and models.",
                List.of(),
                List.of(
                        "completion bash > ~/.local/share/bash-completion/completions/ironwright",
                        "completion fish > ~/.config/fish/completions/ironwright.fish"),
                PositionalParamSpec.builder()
                        .index("0")
                        .arity("1")
                        .type(String.class)
                        .paramLabel("bash|zsh|fish")
                        .completionCandidates(SUPPORTED_SHELLS)
                        .description("the shell; in zsh: source <(./ironwright completion zsh)")
                        .build());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var shell = parsedOptions.positionalArgument(0).orElseThrow();
        switch (shell) {
            case "bash" -> console.out().print(bashScript());
            case "zsh" -> console.print(new ZshCompletion(commandSpecsByName()).scriptLines());
            case "fish" -> console.print(new FishCompletion(commandSpecsByName()).scriptLines());
            default ->
                    throw OptionException.invalidValue(
                            "completion", shell, "one of " + SUPPORTED_SHELLS);
        }
        return ExitCode.OK;
    }

    private static String bashScript() {
        var rootCommand = CommandSpec.create().name("ironwright");
        commandSpecsByName()
                .forEach((commandName, commandSpec) ->
                        rootCommand.addSubcommand(commandName, commandSpec.name(commandName)));
        return AutoComplete.bash("ironwright", new CommandLine(rootCommand))
                + BASH_COLON_SUPPORT_SCRIPT;
    }

    private static Map<String, CommandSpec> commandSpecsByName() {
        var candidatesByLabel =
                Map.of(
                        OptionSpecs.MODEL_LABEL,
                        builtInModelNames(),
                        OptionSpecs.SCENARIO_LABEL,
                        ScenarioChoice.builtInScenarios().stream()
                                .map(BuiltInScenario::name)
                                .toList());
        var specsByName = ImmutableMap.<String, CommandSpec>builder();
        CommandDispatcher.commandNames()
                .forEach(commandName ->
                        specsByName.put(
                                commandName,
                                withCompletionCandidates(
                                        candidatesByLabel,
                                        CommandDispatcher.commandSpecOf(commandName))));
        return specsByName.buildOrThrow();
    }

    /// Sets the completion candidates of the positional parameters whose labels occur in the
    /// map.
    private static CommandSpec withCompletionCandidates(
            Map<String, List<String>> candidatesByLabel, CommandSpec commandSpec) {
        for (var parameter : List.copyOf(commandSpec.positionalParameters())) {
            var completionCandidates = candidatesByLabel.get(parameter.paramLabel());
            if (completionCandidates != null) {
                commandSpec.remove(parameter);
                commandSpec.addPositional(
                        parameter.toBuilder().completionCandidates(completionCandidates).build());
            }
        }
        return commandSpec;
    }

    /// Returns the names of the built-in models and their variants.
    private static List<String> builtInModelNames() {
        return Library.builtIn().entries().stream()
                .flatMap(libraryEntry ->
                        Stream.concat(
                                Stream.of(libraryEntry.name()),
                                libraryEntry.variants().stream()
                                        .map(variant ->
                                                libraryEntry.name() + ":" + variant.name())))
                .toList();
    }
}
