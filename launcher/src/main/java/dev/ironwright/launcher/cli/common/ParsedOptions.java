package dev.ironwright.launcher.cli.common;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.options.OptionValueParser;
import dev.ironwright.reports.options.SearchOptions;

import picocli.CommandLine.ParseResult;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Typed, validated access to the arguments of a parsed command line.
public final class ParsedOptions {

    private final ParseResult parseResult;

    public ParsedOptions(ParseResult parseResult) {
        this.parseResult = parseResult;
    }

    public Optional<String> positionalArgument(int index) {
        return parseResult.hasMatchedPositional(index)
                ? Optional.of(parseResult.matchedPositionalValue(index, ""))
                : Optional.empty();
    }

    /// Returns the given options with their values. A flag has an empty list.
    public Map<String, List<String>> valuesByOption() {
        var valuesByOption = new LinkedHashMap<String, List<String>>();
        for (var option : parseResult.matchedOptionsSet()) {
            valuesByOption.put(
                    option.longestName(),
                    option.arity().max() == 0 ? List.of() : option.stringValues());
        }
        return valuesByOption;
    }

    /// Returns the original arguments.
    public List<String> originalArguments() {
        return List.copyOf(parseResult.originalArgs());
    }

    /// Returns the command's name, followed by the original arguments.
    public List<String> commandLine() {
        var commandName = parseResult.commandSpec().name().replaceFirst(".* ", "");
        return Values.prepend(commandName, originalArguments());
    }

    /// Returns the arguments that repeat these options, in this order, as far as they were given.
    public List<String> argumentsOf(String... options) {
        var given = valuesByOption();
        var arguments = new ArrayList<String>();
        for (var option : Values.filter(List.of(options), given::containsKey)) {
            var values = given.getOrDefault(option, List.of());
            arguments.addAll(values.isEmpty() ? List.of(option) : List.of());
            values.forEach(value -> arguments.addAll(List.of(option, value)));
        }
        return arguments;
    }

    public boolean hasOption(String option) {
        return parseResult.hasMatchedOption(option);
    }

    public Optional<String> stringValue(String option) {
        return Optional.ofNullable(parseResult.matchedOptionValue(option, (String) null));
    }

    /// Returns all values of a repeatable option.
    public List<String> allValues(String option) {
        return parseResult.matchedOptionValue(option, List.of());
    }

    /// Returns an option's value as a positive int.
    public Optional<Integer> positiveInt(String option) {
        return positiveInt(option, Integer.MAX_VALUE);
    }

    /// Returns an option's value as an int from 1 to `max`.
    public Optional<Integer> positiveInt(String option, int max) {
        return stringValue(option)
                .map(text -> OptionValueParser.parseCount(option, text, max))
                .map(Math::toIntExact);
    }

    /// Returns an option's value as a positive long.
    public Optional<Long> positiveLong(String option) {
        return stringValue(option)
                .map(text -> OptionValueParser.parseCount(option, text, Long.MAX_VALUE));
    }

    /// Returns an option's value as a long of any sign.
    public Optional<Long> longValue(String option) {
        return stringValue(option)
                .map(text -> {
                    try {
                        return Long.parseLong(text);
                    } catch (NumberFormatException _) {
                        throw OptionException.invalidValue(option, text, "a whole number");
                    }
                });
    }

    /// Returns the value of `--seed`, or else a new seed on each call.
    public long seedOrRandom() {
        return longValue("--seed").orElseGet(() -> new SplittableRandom().nextLong(1L << 32));
    }

    /// Returns an option's value as a duration, such as `500ms`, `60s`, `5m` or `1h`.
    public Optional<Duration> durationValue(String option) {
        return stringValue(option).map(text -> OptionValueParser.parseDuration(option, text));
    }

    /// Returns an option's value, which must be one of `allowedValues` and defaults to the first.
    public String choiceValue(String option, List<String> allowedValues) {
        return OptionValueParser.parseChoice(
                option, stringValue(option).orElse(allowedValues.getFirst()), allowedValues);
    }

    public SearchOptions searchOptions() {
        return SearchOptions.of(
                Maps.transformValues(
                        valuesByOption(), values -> values.isEmpty() ? "" : values.getLast()));
    }

    public OutputFormat outputFormat() {
        var supportedFormats =
                parseResult.commandSpec().findOption("--format").completionCandidates();
        return OutputFormat.of(
                choiceValue("--format", List.copyOf(Lists.newArrayList(supportedFormats))));
    }

    /// Returns the network that overrides the protocol's, if one was given.
    public Optional<Network> networkOverride(String option) {
        return stringValue(option)
                .map(networkLabel ->
                        Arrays.stream(Network.values())
                                .filter(network -> network.label().equals(networkLabel))
                                .findFirst()
                                .orElseThrow(() ->
                                        OptionException.invalidValue(
                                                option, networkLabel, networkChoicesText())));
    }

    private static String networkChoicesText() {
        return "one of " + String.join(", ", networkLabels());
    }

    static List<String> networkLabels() {
        return Arrays.stream(Network.values()).map(Network::label).toList();
    }

    /// Returns an option's `name=value` pairs. The last value of a repeated name wins.
    public Map<String, String> nameValuePairs(String option) {
        var settings = new LinkedHashMap<String, String>();
        for (var assignment : allValues(option)) {
            var equalsSignIndex = assignment.indexOf('=');
            if (equalsSignIndex < 1) {
                throw OptionException.invalidValue(
                        option, assignment, "a name and a value, such as " + option + " hosts=3");
            }
            settings.put(
                    assignment.substring(0, equalsSignIndex).strip(),
                    assignment.substring(equalsSignIndex + 1).strip());
        }
        return settings;
    }

    /// Returns all values of a repeatable parameter.
    public List<String> positionalArguments(int index) {
        return parseResult.matchedPositionalValue(index, List.of());
    }
}
