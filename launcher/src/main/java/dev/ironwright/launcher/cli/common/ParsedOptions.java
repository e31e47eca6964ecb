package dev.ironwright.launcher.cli.common;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.options.OptionValues;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.protocols.Network;

import picocli.CommandLine.ParseResult;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Typed, validated access to the arguments of a parsed command line.
public final class ParsedOptions {

    private final ParseResult parseResult;

    public ParsedOptions(ParseResult parseResult) {
        this.parseResult = parseResult;
    }

    public Optional<String> parameter(int index) {
        return parseResult.hasMatchedPositional(index)
                ? Optional.of(parseResult.matchedPositionalValue(index, ""))
                : Optional.empty();
    }

    /// Returns the given options with their values. A flag has an empty list.
    public Map<String, List<String>> options() {
        var options = new LinkedHashMap<String, List<String>>();
        for (var option : parseResult.matchedOptionsSet()) {
            options.put(
                    option.longestName(),
                    option.arity().max() == 0 ? List.of() : option.stringValues());
        }
        return options;
    }

    /// Returns the original arguments.
    public List<String> words() {
        return List.copyOf(parseResult.originalArgs());
    }

    public boolean has(String option) {
        return parseResult.hasMatchedOption(option);
    }

    public Optional<String> text(String option) {
        return Optional.ofNullable(parseResult.matchedOptionValue(option, (String) null));
    }

    /// Returns all values of a repeatable option.
    public List<String> all(String option) {
        return parseResult.matchedOptionValue(option, List.of());
    }

    /// Returns an option's value as a positive int.
    public Optional<Integer> number(String option) {
        return number(option, Integer.MAX_VALUE);
    }

    /// Returns an option's value as an int from 1 to `max`.
    public Optional<Integer> number(String option, int max) {
        return text(option)
                .map(text -> OptionValues.count(option, text, max))
                .map(Math::toIntExact);
    }

    /// Returns an option's value as a positive long.
    public Optional<Long> positiveLong(String option) {
        return text(option).map(text -> OptionValues.count(option, text, Long.MAX_VALUE));
    }

    /// Returns an option's value as a long of any sign.
    public Optional<Long> seed(String option) {
        return text(option)
                .map(text -> {
                    try {
                        return Long.parseLong(text);
                    } catch (NumberFormatException _) {
                        throw OptionException.noSuchValue(option, text, "a whole number");
                    }
                });
    }

    /// Returns an option's value as a duration, such as `500ms`, `60s`, `5m` or `1h`.
    public Optional<Duration> time(String option) {
        return text(option).map(text -> OptionValues.time(option, text));
    }

    /// Returns an option's value, which must be one of `allowedValues` and defaults to the first.
    public String choice(String option, List<String> allowedValues) {
        return OptionValues.choice(
                option, text(option).orElse(allowedValues.getFirst()), allowedValues);
    }

    public SearchOptions search() {
        return SearchOptions.of(
                Maps.transformValues(
                        options(), values -> values.isEmpty() ? "" : values.getLast()));
    }

    public Format format() {
        var supportedFormats =
                parseResult.commandSpec().findOption("--format").completionCandidates();
        return Format.of(choice("--format", List.copyOf(Lists.newArrayList(supportedFormats))));
    }

    /// Returns the network that overrides the protocol's, if one was given.
    public Optional<Network> network(String option) {
        return text(option)
                .map(label ->
                        Arrays.stream(Network.values())
                                .filter(kind -> kind.label().equals(label))
                                .findFirst()
                                .orElseThrow(() ->
                                        OptionException.noSuchValue(
                                                option, label, networkChoices())));
    }

    private static String networkChoices() {
        return "one of " + String.join(", ", networks());
    }

    static List<String> networks() {
        return Arrays.stream(Network.values()).map(Network::label).toList();
    }

    /// Returns an option's `name=value` pairs. The last value of a repeated name wins.
    public Map<String, String> settings(String option) {
        var settings = new LinkedHashMap<String, String>();
        for (var each : all(option)) {
            var equals = each.indexOf('=');
            if (equals < 1) {
                throw OptionException.noSuchValue(
                        option, each, "a name and a value, such as " + option + " hosts=3");
            }
            settings.put(each.substring(0, equals).strip(), each.substring(equals + 1).strip());
        }
        return settings;
    }

    /// Returns all values of a repeatable parameter.
    public List<String> parameters(int index) {
        return parseResult.matchedPositionalValue(index, List.of());
    }
}
