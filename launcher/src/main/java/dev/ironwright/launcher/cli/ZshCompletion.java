package dev.ironwright.launcher.cli;

import static java.util.stream.Collectors.joining;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Generates the completion script for zsh, which cannot run picocli's bash script.
record ZshCompletion(Map<String, CommandSpec> commands) {

    private static final List<String> END =
            List.of(
                    "  esac",
                    "}",
                    "if [[ ${funcstack[1]-} == _ironwright ]]; then",
                    "  _ironwright \"$@\"",
                    "else",
                    "  (( ${+functions[compdef]} )) || { autoload -Uz compinit && compinit }",
                    "  compdef _ironwright ironwright",
                    "fi");

    List<String> lines() {
        var lines = new ArrayList<>(List.of("#compdef ironwright", "_ironwright() {"));
        lines.add("  local -a commands=(");
        commands.forEach((name, spec) ->
                lines.add("    " + quoted(name + ":" + spec.usageMessage().description()[0])));
        lines.add("  )");
        lines.add("  if (( CURRENT == 2 )); then _describe command commands; return; fi");
        lines.add("  shift words; (( CURRENT-- ))");
        lines.add("  case $words[1] in");
        commands.forEach((name, spec) -> {
            lines.add("  " + name + ") _arguments " + arguments(spec) + " ;;");
        });
        lines.addAll(END);
        return lines;
    }

    private static String arguments(CommandSpec spec) {
        var arguments = new ArrayList<String>();
        for (var option : spec.options()) {
            if (!option.hidden()) {
                arguments.add(option(option));
            }
        }
        spec.positionalParameters().forEach(parameter -> arguments.add(parameter(parameter)));
        return arguments.stream().map(ZshCompletion::quoted).collect(joining(" "));
    }

    private static String option(OptionSpec option) {
        var repeatMarker = option.isMultiValue() ? "*" : "";
        var description = "[" + escaped(String.join(" ", option.description())) + "]";
        if (option.arity().max() == 0) {
            return repeatMarker + option.longestName() + description;
        }
        var values = option.completionCandidates();
        var label = option.paramLabel();
        var files = label.startsWith("FILE") || label.equals("DIR") ? "_files" : " ";
        return "%s%s=%s:%s:%s"
                .formatted(
                        repeatMarker,
                        option.longestName(),
                        description,
                        escaped(label),
                        values == null ? files : "(" + String.join(" ", values) + ")");
    }

    /// Returns the zsh completion rule (in `_arguments` syntax) for a positional parameter.
    /// The rule offers the parameter's known values. It also offers file names, unless the
    /// parameter accepts only fixed values.
    private static String parameter(PositionalParamSpec parameter) {
        var candidates = parameter.completionCandidates();
        var addCandidates =
                candidates == null ? "" : "compadd -- " + String.join(" ", candidates) + "; ";
        var files = parameter.paramLabel().contains("|") ? "" : "_files ";
        return "*:" + escaped(parameter.paramLabel()) + ":{ " + addCandidates + files + "}";
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\:\\[\\]]", "\\\\$0");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
