package dev.ironwright.launcher.cli;

import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.trace.ScenarioChoice;
import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.loader.Library;

import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

import java.util.Collection;
import java.util.stream.Stream;

/// Builds the errors for unknown commands and options, with spelling suggestions.
final class UsageErrors {

    private UsageErrors() {}

    static Failure unknownCommandError(String name) {
        var message =
                "no such command: %s; choose from %s"
                        .formatted(name, String.join(", ", Commands.names()));
        if (name.startsWith("-")) {
            return Failure.refused(
                    "expected a command before the option " + name,
                    "Try ./ironwright check MODEL " + name + ", or ./ironwright --help.");
        }
        if (isModel(name)) {
            return Failure.refused(message, "Did you mean ./ironwright check " + name + "?");
        }
        if (isScenario(name)) {
            return Failure.refused(message, "Did you mean ./ironwright scenario " + name + "?");
        }
        return ClosestName.to(name, Commands.names())
                .map(suggestion ->
                        Failure.refused(message, "Did you mean ./ironwright " + suggestion + "?"))
                .orElseGet(() ->
                        Failure.refused(
                                message,
                                "Run ./ironwright --help for a description of each command."));
    }

    private static boolean isModel(String name) {
        return name.endsWith(".java")
                || name.endsWith(".jar")
                || Library.builtIn().entry(name.replaceFirst(":.*", "")).isPresent();
    }

    private static boolean isScenario(String name) {
        return name.endsWith(".scenario")
                || ScenarioChoice.builtIn().stream().anyMatch(each -> each.name().equals(name));
    }

    /// Returns the failure for a command whose arguments cannot be parsed.
    static Failure of(String command, ParameterException exception) {
        var help = "./ironwright " + command + " --help explains the options.";
        if (exception instanceof UnmatchedArgumentException unmatched) {
            var argument = unmatched.getUnmatched().getFirst();
            return argument.startsWith("-")
                    ? noSuchOption(command, argument, optionsOf(exception))
                    : Failure.refused(
                            "too many arguments for %s: %s".formatted(command, argument), help);
        }
        return Failure.refused(String.valueOf(exception.getMessage()), help);
    }

    private static Failure noSuchOption(
            String command, String argument, Collection<String> options) {
        var name = argument.replaceFirst("=.*", "");
        return Failure.refused(
                "the %s command has no option %s".formatted(command, name),
                ClosestName.to(name, options)
                        .map(suggestion -> "Did you mean " + suggestion + "?")
                        .orElse("./ironwright " + command + " --help explains the options."));
    }

    private static Collection<String> optionsOf(ParameterException exception) {
        return exception.getCommandLine().getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .toList();
    }
}
