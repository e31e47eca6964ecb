package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.options.OptionValueParser;
import dev.ironwright.reports.text.LineWrapper;

import picocli.CommandLine.Model.OptionSpec;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The value of `--accept`: the kinds of doubt that do not prevent exit status 0.
public record AcceptedDoubts(Set<Doubt.Kind> kinds) {

    public static final String OPTION = "--accept";

    private static final List<Doubt.Kind> KINDS = List.of(Doubt.Kind.values());
    private static final List<String> LABELS = Values.map(KINDS, Doubt.Kind::label);

    public static OptionSpec option() {
        return OptionSpecs.repeatableOption(
                        OPTION,
                        "KIND",
                        "exits with status 0 instead of 78 despite doubts of this kind,",
                        "which the report names (may be repeated)")
                .toBuilder()
                .completionCandidates(LABELS)
                .build();
    }

    /// Reads the option. Call this before the work starts, so that a misspelling fails at once.
    public static AcceptedDoubts of(ParsedOptions options) {
        return new AcceptedDoubts(
                options.allValues(OPTION).stream()
                        .flatMap(it -> Arrays.stream(it.split(",", -1)))
                        .map(it -> OptionValueParser.parseChoice(OPTION, it.strip(), LABELS))
                        .map(it -> KINDS.get(LABELS.indexOf(it)))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /// Returns the doubts that are not accepted.
    public List<Doubt> remaining(List<Doubt> doubts) {
        return Values.filter(doubts, it -> !kinds.contains(it.kind()));
    }

    /// Turns a success into [ExitCode#LIMIT] if a doubt remains, and says how to accept it.
    public ExitCode exitCode(ExitCode withoutDoubts, List<Doubt> doubts, Console console) {
        var remaining = remaining(doubts);
        if (withoutDoubts != ExitCode.OK || remaining.isEmpty()) {
            return withoutDoubts;
        }
        var labels =
                remaining.stream()
                        .map(it -> it.kind().label())
                        .distinct()
                        .collect(Collectors.joining(","));
        console.printErr(
                LineWrapper.wrap(
                        "The result is in doubt. To accept it as it is, add %s %s."
                                .formatted(OPTION, labels),
                        "  "));
        return ExitCode.LIMIT;
    }
}
