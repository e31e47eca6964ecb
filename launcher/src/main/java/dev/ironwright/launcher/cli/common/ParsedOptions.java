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

    private final ParseResult parsed;

    public ParsedOptions(ParseResult parsed) {
        this.parsed = parsed;
    }

    public Optional<String> parameter(int place) {
        return parsed.hasMatchedPositional(place)
                ? Optional.of(parsed.matchedPositionalValue(place, ""))
                : Optional.empty();
    }

    /// The options that were given, with their values; none for one that takes none.
    public Map<String, List<String>> options() {
        var options = new LinkedHashMap<String, List<String>>();
        for (var option : parsed.matchedOptionsSet()) {
            options.put(
                    option.longestName(),
                    option.arity().max() == 0 ? List.of() : option.stringValues());
        }
        return options;
    }

    /// The words that were given, as they were.
    public List<String> words() {
        return List.copyOf(parsed.originalArgs());
    }

    public boolean has(String option) {
        return parsed.hasMatchedOption(option);
    }

    public Optional<String> text(String option) {
        return Optional.ofNullable(parsed.matchedOptionValue(option, (String) null));
    }

    /// All values of an option that may be repeated.
    public List<String> all(String option) {
        return parsed.matchedOptionValue(option, List.of());
    }

    /// A whole number, at least 1.
    public Optional<Integer> number(String option) {
        return number(option, Integer.MAX_VALUE);
    }

    /// A whole number from 1 to this.
    public Optional<Integer> number(String option, int most) {
        return text(option)
                .map(text -> OptionValues.count(option, text, most))
                .map(Math::toIntExact);
    }

    /// A whole number, at least 1, that may be large.
    public Optional<Long> large(String option) {
        return text(option).map(text -> OptionValues.count(option, text, Long.MAX_VALUE));
    }

    /// Any whole number.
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

    /// A time such as `500ms`, `60s`, `5m` or `1h`.
    public Optional<Duration> time(String option) {
        return text(option).map(text -> OptionValues.time(option, text));
    }

    /// One of these words; the first of them when the option was not given.
    public String choice(String option, List<String> words) {
        return OptionValues.choice(option, text(option).orElse(words.getFirst()), words);
    }

    public SearchOptions search() {
        return SearchOptions.of(
                Maps.transformValues(
                        options(), values -> values.isEmpty() ? "" : values.getLast()));
    }

    public Format format() {
        var known = parsed.commandSpec().findOption("--format").completionCandidates();
        return Format.of(choice("--format", List.copyOf(Lists.newArrayList(known))));
    }

    /// The network asked for instead of the protocol's own.
    public Optional<Network> network(String option) {
        return text(option)
                .map(label ->
                        Arrays.stream(Network.values())
                                .filter(kind -> kind.label().equals(label))
                                .findFirst()
                                .orElseThrow(() ->
                                        OptionException.noSuchValue(
                                                option, label, networkWords())));
    }

    private static String networkWords() {
        return "one of " + String.join(", ", networks());
    }

    static List<String> networks() {
        return Arrays.stream(Network.values()).map(Network::label).toList();
    }

    /// Values written `name=value`, by name; the last one of a name counts.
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
        return parsed.matchedPositionalValue(index, List.of());
    }
}
