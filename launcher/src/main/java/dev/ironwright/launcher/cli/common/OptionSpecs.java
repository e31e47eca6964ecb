package dev.ironwright.launcher.cli.common;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.Order;
import dev.ironwright.reports.options.SearchOptions;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Factories for picocli option definitions. [ParsedOptions] converts the options' values.
public final class OptionSpecs {

    public static final String MODEL_LABEL = "MODEL";

    public static final String SCENARIO_LABEL = "SCENARIO";

    private OptionSpecs() {}

    public static OptionSpec flagOption(String name, String... description) {
        return OptionSpec.builder(name)
                .arity("0")
                .type(boolean.class)
                .description(description)
                .build();
    }

    public static OptionSpec valueOption(String name, String valueLabel, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(String.class)
                .paramLabel(valueLabel)
                .description(description)
                .build();
    }

    /// An option that takes a duration, in the syntax of [ParsedOptions#durationValue].
    public static OptionSpec timeOption(String name, String... description) {
        return valueOption(
                name, "TIME", withLine(description, "TIME is from 1ms to 8760h, in ms, s, m or h"));
    }

    public static OptionSpec memoryOption(String... description) {
        return valueOption(
                "--memory", "SIZE", withLine(description, "SIZE is from 256m to 65536g"));
    }

    /// An option that takes a number from 1 to `max`.
    public static OptionSpec countOption(String name, long max, String... description) {
        var range = max == Long.MAX_VALUE ? "N is at least 1" : "N is from 1 to " + max;
        return valueOption(name, "N", withLine(description, range));
    }

    private static String[] withLine(String[] description, String line) {
        return ObjectArrays.concat(description, "(" + line + ")");
    }

    /// An option with one of a few values; the first is the default.
    public static OptionSpec choiceOption(
            String name, List<String> allowedValues, String... description) {
        return optionalChoiceOption(
                name, allowedValues, withLine(description, "default: " + allowedValues.getFirst()));
    }

    /// An option with one of a few values, none of which is the default.
    public static OptionSpec optionalChoiceOption(
            String name, List<String> allowedValues, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(String.class)
                .paramLabel(String.join("|", allowedValues))
                .completionCandidates(allowedValues)
                .description(description)
                .build();
    }

    /// The option `--expect`, whose values are too many for its label.
    public static OptionSpec expectOption(List<String> verdicts, String... details) {
        var lines = new ArrayList<String>();
        lines.add("exits with status 0 if this is the verdict, otherwise 19;");
        lines.add("one of " + String.join(", ", verdicts) + ";");
        lines.addAll(List.of(details));
        return optionalChoiceOption("--expect", verdicts, lines.toArray(String[]::new)).toBuilder()
                .paramLabel("VERDICT")
                .build();
    }

    /// An option that may be given several times.
    public static OptionSpec repeatableOption(
            String name, String valueLabel, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .paramLabel(valueLabel)
                .description(description)
                .build();
    }

    public static OptionSpec setBoundOption() {
        return repeatableOption(
                "--set",
                "NAME=VALUE",
                "sets a bound (a parameter of the model);",
                "a list is written --set ids=3,1,2");
    }

    public static OptionSpec lemmasOption() {
        return flagOption("--lemmas", "also checks the @ProofOnly claims");
    }

    public static OptionSpec propertyOption() {
        return repeatableOption("--property", "NAME", "checks only this claim (may be repeated)");
    }

    public static OptionSpec networkOption() {
        return optionalChoiceOption(
                "--network",
                ParsedOptions.networkLabels(),
                "overrides the protocol's network model");
    }

    public static OptionSpec deadlockOption() {
        return choiceOption("--deadlock", List.of("on", "off"), "whether a deadlock is an error");
    }

    public static OptionSpec startStateOption() {
        return valueOption(
                "--from",
                "FILE.itf.json[:N]",
                "starts from state N of a trace (default: its last state)",
                "instead of the initial states; also accepts a .scenario file");
    }

    public static OptionSpec searchOrderOption() {
        return optionalChoiceOption(
                "--search",
                Order.labels(),
                "the search algorithm (default: starts breadth-first, and",
                "gives way to host-sets or symbolic where they are faster)");
    }

    public static OptionSpec formatOption() {
        return choiceOption(
                "--format",
                List.of("text", "json"),
                "json: prints a single JSON object to standard output");
    }

    public static OptionSpec randomSearchOption() {
        return choiceOption(
                SearchOptions.RANDOM_SEARCH_OPTION,
                List.of("on", "off"),
                "on: a long check also searches at random for bugs and stalls;",
                "off: searches only exhaustively");
    }

    public static OptionSpec seedOption() {
        return valueOption(
                "--seed", "N", "seed of the random search (default: a new one in each run)");
    }

    /// The `--format` of a command that also writes reports for continuous integration.
    public static OptionSpec reportFormatOption() {
        return choiceOption(
                "--format",
                List.of("text", "json", "junit", "sarif"),
                "json: prints a single JSON object to standard output;",
                "junit, sarif: a report for continuous integration");
    }

    public static OptionSpec workersOption() {
        return countOption(
                "--workers",
                SearchOptions.MAX_WORKERS,
                "number of search threads (default: one per CPU)");
    }

    public static OptionSpec maxDepthOption() {
        return countOption(
                "--max-depth",
                Integer.MAX_VALUE,
                "limits the search depth to N (default: no limit)");
    }

    public static OptionSpec maxStatesOption() {
        return countOption(
                "--max-states",
                Long.MAX_VALUE,
                "stops after N distinct states (default: no limit)");
    }

    public static OptionSpec maxTimeOption() {
        return timeOption("--max-time", "time limit, such as 60s (default: no limit)");
    }

    public static OptionSpec searchMemoryOption() {
        return memoryOption(
                "memory limit for the process, such as 512m or 4g",
                "(default: three quarters of the machine's memory)");
    }

    /// Appends the options for state storage.
    public static List<OptionSpec> withStorageOptions(List<OptionSpec> options) {
        var storageOptions =
                List.of(
                        searchMemoryOption(),
                        flagOption(
                                "--exact",
                                "compares whole states instead of fingerprints;",
                                "takes more time and memory"),
                        flagOption(
                                "--no-optimizations",
                                "disables every cache, shortcut and reduction; much slower,",
                                "for confirming a verdict"),
                        valueOption(
                                "--checkpoint",
                                "DIR",
                                "saves the search in this folder, for ./ironwright resume DIR"),
                        checkpointIntervalOption());
        return Stream.concat(options.stream(), storageOptions.stream()).toList();
    }

    public static OptionSpec clusterOption() {
        return valueOption(
                "--cluster", "MASTER", "searches on Apache Spark: local[2], spark://HOST:7077");
    }

    public static OptionSpec partitionsOption() {
        return countOption(
                "--partitions",
                SearchOptions.MAX_PARTITIONS,
                "partitions of a cluster search (default: two per core)");
    }

    public static OptionSpec checkpointIntervalOption() {
        return timeOption("--every", "interval between checkpoints (default: 5m)");
    }

    public static OptionSpec scenarioFileOption(String... description) {
        return valueOption("--scenario", "FILE.scenario", description);
    }

    public static OptionSpec traceFileOption() {
        return valueOption(
                "--trace",
                "FILE.itf.json",
                "writes the counterexample in the Informal Trace Format;",
                "--trace - writes it to standard output");
    }

    public static PositionalParamSpec positionalParameter(
            int index, String arity, String valueLabel, String... description) {
        return PositionalParamSpec.builder()
                .index(String.valueOf(index))
                .arity(arity)
                .required(!arity.startsWith("0"))
                .type(String.class)
                .paramLabel(valueLabel)
                .description(description)
                .build();
    }

    public static PositionalParamSpec modelParameter() {
        return positionalParameter(
                0,
                "1",
                MODEL_LABEL,
                "a built-in protocol, a seeded bug of one (paxos:forgets-vote),",
                "a .java file, a folder of sources, or a jar");
    }

    public static CommandSpec commandSpec(
            String summary,
            List<OptionSpec> options,
            List<String> examples,
            PositionalParamSpec... parameters) {
        var commandSpec = CommandSpec.create();
        commandSpec.usageMessage().description(summary).sortOptions(false);
        options.forEach(commandSpec::addOption);
        Stream.of(parameters).forEach(commandSpec::addPositional);
        commandSpec.usageMessage().footer(examplesFooter(examples));
        return commandSpec;
    }

    private static String[] examplesFooter(List<String> examples) {
        return Stream.concat(
                        Stream.of("", "Examples:"),
                        examples.stream().map(example -> "  ./ironwright " + example))
                .toArray(String[]::new);
    }

    public static List<OptionSpec> listOf(OptionSpec... options) {
        return Arrays.asList(options);
    }
}
