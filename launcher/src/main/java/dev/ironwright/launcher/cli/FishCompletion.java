package dev.ironwright.launcher.cli;

import static java.util.stream.Collectors.joining;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Generates the completion script for the fish shell, which picocli does not support.
record FishCompletion(Map<String, CommandSpec> commandSpecsByName) {

    List<String> scriptLines() {
        var lines = new ArrayList<String>();
        commandSpecsByName.forEach((commandName, commandSpec) -> {
            var summary = quoted(commandSpec.usageMessage().description()[0]);
            lines.add(completeStatement("__fish_use_subcommand", "-f -a " + commandName, summary));
        });
        commandSpecsByName.forEach((commandName, commandSpec) ->
                lines.addAll(commandCompletionLines(commandName, commandSpec)));
        return lines;
    }

    private static List<String> commandCompletionLines(
            String commandName, CommandSpec commandSpec) {
        var fishCondition = quoted("__fish_seen_subcommand_from " + commandName);
        var lines = new ArrayList<String>();
        for (var option : commandSpec.options()) {
            if (!option.hidden()) {
                var description = quoted(String.join(" ", option.description()));
                lines.add(completeStatement(fishCondition, optionArguments(option), description));
            }
        }
        for (var parameter : commandSpec.positionalParameters()) {
            if (parameter.completionCandidates() != null) {
                var candidatesOption = "-a " + quoteList(parameter.completionCandidates());
                lines.add(
                        completeStatement(
                                fishCondition, candidatesOption, quoted(parameter.paramLabel())));
            }
        }
        return lines;
    }

    private static String optionArguments(OptionSpec option) {
        var optionFlag = "-l " + option.longestName().substring(2);
        if (option.arity().max() == 0) {
            return optionFlag;
        }
        return option.completionCandidates() == null
                ? optionFlag + " -r"
                : optionFlag + " -x -a " + quoteList(option.completionCandidates());
    }

    private static String quoteList(Iterable<String> candidates) {
        var candidateList = new ArrayList<String>();
        candidates.forEach(candidateList::add);
        return candidateList.stream().collect(joining(" ", "'", "'"));
    }

    private static String completeStatement(
            String fishCondition, String arguments, String description) {
        return "complete -c ironwright -n %s %s -d %s"
                .formatted(fishCondition, arguments, description);
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
