package dev.ironwright.launcher.cli.common;

import dev.ironwright.explorer.Order;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Factories for picocli option definitions. [ParsedOptions] converts the options' values.
public final class Options {

    public static final String MODEL = "MODEL";

    public static final String SCENARIO = "SCENARIO";

    private Options() {}

    public static OptionSpec flag(String name, String... description) {
        return OptionSpec.builder(name)
                .arity("0")
                .type(boolean.class)
                .description(description)
                .build();
    }

    public static OptionSpec value(String name, String label, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }

    /// An option with one of a few values; the first is the default.
    public static OptionSpec choice(String name, List<String> values, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(String.class)
                .paramLabel(String.join("|", values))
                .completionCandidates(values)
                .description(description)
                .build();
    }

    /// An option that may be given several times.
    public static OptionSpec repeatable(String name, String label, String... description) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }

    public static OptionSpec set() {
        return repeatable(
                "--set",
                "NAME=VALUE",
                "sets a bound (a parameter of the model);",
                "a list is written --set ids=3,1,2");
    }

    public static OptionSpec property() {
        return repeatable("--property", "NAME", "checks only this claim (may be repeated)");
    }

    public static OptionSpec network() {
        return choice(
                "--network", ParsedOptions.networks(), "overrides the protocol's network model");
    }

    public static OptionSpec deadlock() {
        return choice("--deadlock", List.of("on", "off"), "whether a deadlock is an error");
    }

    public static OptionSpec from() {
        return value(
                "--from",
                "FILE.itf.json[:N]",
                "starts from state N of a trace (default: its last state)",
                "instead of the initial states");
    }

    public static OptionSpec search() {
        return choice(
                "--search",
                Order.labels(),
                "the search algorithm; symbolic stores sets of states as decision",
                "diagrams, which suits large models of loosely coupled hosts");
    }

    public static OptionSpec format() {
        return choice(
                "--format",
                List.of("text", "json"),
                "json: prints a single JSON object to standard output");
    }

    public static OptionSpec workers() {
        return value("--workers", "N", "number of search threads (default: one per CPU)");
    }

    /// Appends the options for state storage.
    public static List<OptionSpec> withStorage(List<OptionSpec> options) {
        var storage =
                List.of(
                        value(
                                "--memory",
                                "SIZE",
                                "memory limit for the process, such as 512m or 4g",
                                "(default: three quarters of the machine's memory)"),
                        flag(
                                "--exact",
                                "compares whole states instead of fingerprints;",
                                "takes more time and memory"),
                        flag(
                                "--no-optimizations",
                                "disables every cache, shortcut and reduction; much slower,",
                                "for confirming a verdict"),
                        value(
                                "--checkpoint",
                                "DIR",
                                "saves the search in this folder, for ./ironwright resume DIR"),
                        every());
        return Stream.concat(options.stream(), storage.stream()).toList();
    }

    public static OptionSpec cluster() {
        return value(
                "--cluster", "MASTER", "searches on Apache Spark: local[2], spark://HOST:7077");
    }

    public static OptionSpec partitions() {
        return value("--partitions", "N", "partitions of a cluster search (default: two per core)");
    }

    public static OptionSpec every() {
        return value("--every", "TIME", "interval between checkpoints (default: 5m)");
    }

    public static OptionSpec scenario(String... description) {
        return value("--scenario", "FILE.scenario", description);
    }

    public static OptionSpec trace() {
        return value(
                "--trace",
                "FILE.itf.json",
                "writes the counterexample in the Informal Trace Format;",
                "--trace - writes it to standard output");
    }

    public static PositionalParamSpec parameter(
            int index, String arity, String label, String... description) {
        return PositionalParamSpec.builder()
                .index(String.valueOf(index))
                .arity(arity)
                .required(!arity.startsWith("0"))
                .type(String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }

    public static PositionalParamSpec model() {
        return parameter(
                0,
                "1",
                MODEL,
                "a built-in protocol, a seeded bug of one (paxos:forgets-vote),",
                "a .java file, a folder of sources, or a jar");
    }

    public static CommandSpec spec(
            String summary, List<OptionSpec> options, List<String> examples) {
        var commandSpec = CommandSpec.create();
        commandSpec.usageMessage().description(summary).sortOptions(false);
        options.forEach(commandSpec::addOption);
        commandSpec.usageMessage().footer(footer(examples));
        return commandSpec;
    }

    private static String[] footer(List<String> examples) {
        return Stream.concat(
                        Stream.of("", "Examples:"),
                        examples.stream().map(example -> "  ./ironwright " + example))
                .toArray(String[]::new);
    }

    public static List<OptionSpec> list(OptionSpec... options) {
        return Arrays.asList(options);
    }
}
