package dev.ironwright.launcher.cli;

import static java.util.stream.Collectors.joining;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Generates the completion script for zsh, which cannot run picocli's bash script.
record ZshCompletion(Map<String, CommandSpec> commandSpecsByName) {

    private static final List<String> SCRIPT_FOOTER =
            List.of(
                    "  esac",
                    "}",
                    "if [[ ${funcstack[1]-} == _ironwright ]]; then",
                    "  _ironwright \"$@\"",
                    "else",
                    "  (( ${+functions[compdef]} )) || { autoload -Uz compinit && compinit }",
                    "  compdef _ironwright ironwright",
                    "fi");

    List<String> scriptLines() {
        var lines = new ArrayList<>(List.of("#compdef ironwright", "_ironwright() {"));
        lines.add("  local -a commands=(");
        commandSpecsByName.forEach((commandName, commandSpec) ->
                lines.add(
                        "    "
                                + quoted(
                                        commandName
                                                + ":"
                                                + commandSpec.usageMessage().description()[0])));
        lines.add("  )");
        lines.add("  if (( CURRENT == 2 )); then _describe command commands; return; fi");
        lines.add("  shift words; (( CURRENT-- ))");
        lines.add("  case $words[1] in");
        commandSpecsByName.forEach((commandName, commandSpec) -> {
            lines.add("  " + commandName + ") _arguments " + argumentRules(commandSpec) + " ;;");
        });
        lines.addAll(SCRIPT_FOOTER);
        return lines;
    }

    private static String argumentRules(CommandSpec commandSpec) {
        var argumentRules = new ArrayList<String>();
        for (var option : commandSpec.options()) {
            if (!option.hidden()) {
                argumentRules.add(optionRule(option));
            }
        }
        commandSpec
                .positionalParameters()
                .forEach(parameter -> argumentRules.add(positionalRule(parameter)));
        return argumentRules.stream().map(ZshCompletion::quoted).collect(joining(" "));
    }

    private static String optionRule(OptionSpec option) {
        var repeatMarker = option.isMultiValue() ? "*" : "";
        var description = "[" + escapeForZsh(String.join(" ", option.description())) + "]";
        if (option.arity().max() == 0) {
            return repeatMarker + option.longestName() + description;
        }
        var completionCandidates = option.completionCandidates();
        var parameterLabel = option.paramLabel();
        var fileCompletionAction =
                parameterLabel.startsWith("FILE") || parameterLabel.equals("DIR") ? "_files" : " ";
        return "%s%s=%s:%s:%s"
                .formatted(
                        repeatMarker,
                        option.longestName(),
                        description,
                        escapeForZsh(parameterLabel),
                        completionCandidates == null
                                ? fileCompletionAction
                                : "(" + String.join(" ", completionCandidates) + ")");
    }

    /// Returns the zsh completion rule (in `_arguments` syntax) for a positional parameter.
    /// The rule offers the parameter's known values. It also offers file names, unless the
    /// parameter accepts only fixed values.
    private static String positionalRule(PositionalParamSpec parameter) {
        var candidates = parameter.completionCandidates();
        var compaddCommand =
                candidates == null ? "" : "compadd -- " + String.join(" ", candidates) + "; ";
        var fileCompletionAction = parameter.paramLabel().contains("|") ? "" : "_files ";
        return "*:"
                + escapeForZsh(parameter.paramLabel())
                + ":{ "
                + compaddCommand
                + fileCompletionAction
                + "}";
    }

    private static String escapeForZsh(String text) {
        return text.replaceAll("[\\\\:\\[\\]]", "\\\\$0");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
