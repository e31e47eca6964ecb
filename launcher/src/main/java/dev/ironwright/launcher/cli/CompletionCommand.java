package dev.ironwright.launcher.cli;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.ScenarioChoice;
import dev.ironwright.launcher.cli.trace.ScenarioChoice.BuiltIn;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.loader.Library;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The `completion` command, which prints a tab-completion script for bash, zsh or fish.
final class CompletionCommand implements Command {

    private static final List<String> SHELLS = List.of("bash", "zsh", "fish");

    /// Extends the generated script to seeded bug names, which bash would split at the colon,
    /// and to model files.
    private static final String COLON_SUPPORT =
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
    public CommandSpec spec() {
        return Options.spec(
                        "Prints a shell completion script for commands, options and models.",
                        List.of(),
                        List.of(
                                "completion bash >"
                                        + " ~/.local/share/bash-completion/completions/ironwright",
                                "completion fish > ~/.config/fish/completions/ironwright.fish"))
                .addPositional(
                        PositionalParamSpec.builder()
                                .index("0")
                                .arity("1")
                                .type(String.class)
                                .paramLabel("bash|zsh|fish")
                                .completionCandidates(SHELLS)
                                .description(
                                        "the shell; in zsh: source <(./ironwright completion zsh)")
                                .build());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        var shell = parsedOptions.parameter(0).orElseThrow();
        switch (shell) {
            case "bash" -> console.out().print(bash());
            case "zsh" -> console.print(new ZshCompletion(commands()).lines());
            case "fish" -> console.print(new FishCompletion(commands()).lines());
            default -> throw OptionException.noSuchValue("completion", shell, "one of " + SHELLS);
        }
        return ExitCode.OK;
    }

    private static String bash() {
        var rootCommand = CommandSpec.create().name("ironwright");
        commands().forEach((name, spec) -> rootCommand.addSubcommand(name, spec.name(name)));
        return AutoComplete.bash("ironwright", new CommandLine(rootCommand)) + COLON_SUPPORT;
    }

    private static Map<String, CommandSpec> commands() {
        var candidatesByLabel =
                Map.of(
                        Options.MODEL,
                        models(),
                        Options.SCENARIO,
                        ScenarioChoice.builtIn().stream().map(BuiltIn::name).toList());
        var commands = ImmutableMap.<String, CommandSpec>builder();
        Commands.names()
                .forEach(name ->
                        commands.put(
                                name, withCandidates(candidatesByLabel, Commands.specOf(name))));
        return commands.buildOrThrow();
    }

    /// Sets the completion candidates of the positional parameters whose labels occur in the
    /// map.
    private static CommandSpec withCandidates(
            Map<String, List<String>> candidatesByLabel, CommandSpec spec) {
        for (var parameter : List.copyOf(spec.positionalParameters())) {
            var candidates = candidatesByLabel.get(parameter.paramLabel());
            if (candidates != null) {
                spec.remove(parameter);
                spec.addPositional(parameter.toBuilder().completionCandidates(candidates).build());
            }
        }
        return spec;
    }

    /// Returns the names of the built-in models and their variants.
    private static List<String> models() {
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        Stream.concat(
                                Stream.of(entry.name()),
                                entry.variants().stream()
                                        .map(bug -> entry.name() + ":" + bug.name())))
                .toList();
    }
}
