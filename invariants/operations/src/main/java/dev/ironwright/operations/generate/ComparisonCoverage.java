package dev.ironwright.operations.generate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.internal.coverage.BranchCoverage;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The samples on which generated code was compared with its model, and the branches that no
/// comparison reached.
///
/// @param notEnlarged the small bounds that no sample exceeds
public record ComparisonCoverage(
        List<Sample> samples,
        List<String> notEnlarged,
        int branches,
        List<BranchCoverage.UnreachedLine> unreachedLines) {
    private static final int MAX_PRINTED_LINES = 5;

    /// The random walks at one set of bounds.
    ///
    /// @param bounds in the syntax of `--set`; empty if the sample was not taken
    /// @param problem why the sample is incomplete, or was not taken
    public record Sample(
            String name, Map<String, String> bounds, long hostSteps, Optional<String> problem) {
        private String summary() {
            return formatCount(hostSteps, "host step") + " with " + name;
        }

        private String boundsSuffix() {
            return bounds.isEmpty() ? "" : " (" + formatSettings(bounds) + ")";
        }
    }

    public int unreachedBranches() {
        return unreachedLines.stream().mapToInt(BranchCoverage.UnreachedLine::unreached).sum();
    }

    static String formatSettings(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining(" "));
    }

    /// Adds a summary to the report.
    ///
    /// @param reportFile the project's file that lists all lines
    void addTo(DocumentBuilder out, String reportFile) {
        out.addItems(
                "also compared",
                samples.stream().filter(it -> it.hostSteps > 0).map(Sample::summary).toList());
        out.addItems("bounds not enlarged", notEnlarged);
        for (var sample : samples) {
            sample.problem.ifPresent(it ->
                    out.addText(
                            Severity.CAUTION,
                            1,
                            "Not fully sampled: %s%s: %s"
                                    .formatted(sample.name, sample.boundsSuffix(), it)));
        }
        out.addText(branchSummary() + (unreachedLines.isEmpty() ? "." : ":"));
        unreachedLines.stream().limit(MAX_PRINTED_LINES).forEach(it -> out.addCode(describe(it)));
        if (unreachedLines.size() > MAX_PRINTED_LINES) {
            out.addDetail(
                    "and %s; see %s"
                            .formatted(
                                    formatCount(
                                            unreachedLines.size() - (long) MAX_PRINTED_LINES,
                                            "more line"),
                                    reportFile));
        }
    }

    /// Returns the README's summary.
    ///
    /// @param reportFile the project's file that has the [details][#markdownSection]
    String readmeParagraph(String reportFile) {
        return "The classes were also compared on %s of random walks beyond the limits of the check.\n%s; see [the details](%s#coverage-of-the-comparison)."
                .formatted(
                        formatCount(
                                samples.stream().mapToLong(Sample::hostSteps).sum(), "host step"),
                        branchSummary(),
                        reportFile);
    }

    String markdownSection() {
        var blocks =
                new ArrayList<>(
                        List.of(
                                "## Coverage of the comparison",
                                "In addition to the steps of the check, the code was compared with"
                                        + " the model on these samples:",
                                VerificationReadme.list(
                                        Values.map(
                                                samples,
                                                it ->
                                                        it.summary()
                                                                + it.boundsSuffix()
                                                                + it.problem
                                                                        .map(
                                                                                "; incomplete: "
                                                                                        ::concat)
                                                                        .orElse("")))));
        if (!notEnlarged.isEmpty()) {
            blocks.add(
                    "No sample enlarged these bounds: `" + String.join("`, `", notEnlarged) + "`.");
        }
        blocks.add(branchSummary() + ". The codec, the server and the runtime are not measured.");
        if (!unreachedLines.isEmpty()) {
            blocks.add("Each line shows how many of its branches were not reached:");
            blocks.add(
                    unreachedLines.stream()
                            .map(it -> "    " + describe(it))
                            .collect(Collectors.joining("\n")));
        }
        return String.join("\n\n", blocks);
    }

    private String branchSummary() {
        return unreachedLines.isEmpty()
                ? "The comparisons reached all %s branches of the protocol's code"
                        .formatted(formatCount(branches))
                : "The comparisons missed %s of the %s branches of the generated protocol code"
                        .formatted(formatCount(unreachedBranches()), formatCount(branches));
    }

    private static String describe(BranchCoverage.UnreachedLine line) {
        var fileName = line.file().substring(line.file().lastIndexOf('/') + 1);
        return "%s:%s (%s of %s) %s"
                .formatted(fileName, line.line(), line.unreached(), line.branches(), line.source());
    }
}
