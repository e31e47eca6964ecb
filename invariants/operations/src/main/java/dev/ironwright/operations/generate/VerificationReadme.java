package dev.ironwright.operations.generate;

import com.google.common.collect.Multimaps;

import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Evidence;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.internal.export.ReadmeSections;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.prover.ContractUse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Presents a [Verification] in the README of an exported project, and renders that README.
///
/// @param sections the sections that the model alone determines
/// @param claims the sections on the claims and on the proof of the code
/// @param longReport the report of the claims, if it has a file of its own
record VerificationReadme(
        ReadmeSections sections, List<String> claims, Optional<String> longReport) {

    private static final Pattern TABLE_MARKUP = Pattern.compile("`[^`|]*`|[\\\\`*_\\[<&|]");

    private static final String SOURCES_NOTE =
            "[`%1$s`](%1$s) has a copy of the checked model, which the build does not use."
                    .formatted(ModelSourceCopy.FOLDER);

    /// A longer report of the claims gets a file of its own, which the README summarizes.
    private static final int MAX_INLINE_LENGTH = 10_000;

    private static final String REPORT_FILE = "CLAIMS.md";
    private static final int MAX_NAMED_CLAIMS = 8;

    private static final String PROOF_ADVICE =
            "No claim is proved in this export. To attempt a proof and record it here, repeat the\n"
                    + "`generate` command below with `--prove`.";

    static VerificationReadme of(
            ReadmeSections sections,
            Verification verification,
            Loaded model,
            ClaimEvidence evidence) {
        var sources = new ModelSourceCopy(model, evidence);
        var links =
                sources.linksTo(
                        Values.map(verification.claims(), Verification.VerifiedClaim::name));
        var blocks =
                new ArrayList<>(
                        List.of(
                                "## Claims",
                                "**Overall:** " + escaped(verification.summary().text()),
                                SOURCES_NOTE));
        blocks.addAll(sources.lemmaNotes());
        if (evidence.proofs().isEmpty()
                && verification.failures().isEmpty()
                && verification.claims().stream()
                        .anyMatch(Verification.VerifiedClaim::isProvable)) {
            blocks.add(PROOF_ADVICE);
        }
        var report = report(verification, links, model.sources());
        boolean isLong = report.length() > MAX_INLINE_LENGTH;
        blocks.add(isLong ? summary(verification) : report);
        blocks.add(verification.code().markdown());
        return new VerificationReadme(sections, blocks, Optional.of(report).filter(_ -> isLong));
    }

    /// Returns the project's file that has the claims with their assumptions.
    String reportFile() {
        return longReport.isPresent() ? REPORT_FILE : "README.md";
    }

    /// Returns the project with its final README.
    GeneratedProject addTo(
            GeneratedProject project,
            Evidence check,
            ComparisonCoverage coverage,
            Optional<TrialReport> trial,
            OutdatedEdits edits) {
        var checks =
                new ArrayList<>(List.of(check.markdown(), coverage.readmeParagraph(reportFile())));
        trial.ifPresent(it -> checks.addAll(it.readmeParagraphs(project)));
        checks.addAll(edits.readmeParagraphs());
        var details = coverage.markdownSection();
        var text =
                sections.text(
                        trial.flatMap(TrialReport::exampleRequest),
                        claims,
                        checks,
                        longReport.isPresent() ? List.of() : List.of(details));
        var result = project.withText("README.md", _ -> text);
        return longReport
                .map(report -> "# Claims\n\n%s\n\n%s\n".formatted(report, details))
                .map(file -> result.withFile(new GeneratedFile(REPORT_FILE, file)))
                .orElse(result);
    }

    private static String summary(Verification verification) {
        var blocks = new ArrayList<>(alerts(verification));
        blocks.addAll(theorem(verification, "in " + REPORT_FILE));
        var rows =
                new ArrayList<>(
                        List.of(
                                "| status | claims | cover the servers' settings |",
                                "|---|---|---|"));
        Multimaps.index(verification.claims(), it -> it.status().label())
                .asMap()
                .forEach((status, claims) -> rows.add(summaryRow(status, claims)));
        blocks.add(String.join("\n", rows));
        verification.claims().stream()
                .flatMap(it -> it.condition().stream())
                .distinct()
                .forEach(it -> blocks.add("Coverage assumes that " + escaped(it) + "."));
        blocks.add(
                """
                A claim that *holds* was checked only within bounds. [%1$s](%1$s) has each claim with its bounds,
                assumptions and conditions, the warnings, and the parts that are trusted.\
                """
                        .formatted(REPORT_FILE));
        return String.join("\n\n", blocks);
    }

    private static String summaryRow(String status, Collection<Verification.VerifiedClaim> claims) {
        var names =
                claims.stream().map(it -> "`" + it.name() + "`").collect(Collectors.joining(", "));
        long coveringCount =
                claims.stream().filter(Verification.VerifiedClaim::coversServers).count();
        boolean isConditional = claims.stream().anyMatch(it -> it.condition().isPresent());
        return "| **%s** | %s | %s of %s%s |"
                .formatted(
                        status,
                        claims.size() > MAX_NAMED_CLAIMS ? claims.size() + " claims" : names,
                        coveringCount,
                        claims.size(),
                        isConditional ? ", under conditions" : "");
    }

    private static List<String> alerts(Verification verification) {
        return Values.concat(
                Values.map(
                        verification.failures(),
                        it -> "**Do not deploy this code.** " + escaped(it)),
                Values.map(verification.doubts(), it -> "**In doubt.** " + escaped(it.text())));
    }

    private static List<String> theorem(Verification verification, String assumptionsLocation) {
        var proved =
                Values.filter(
                        verification.claims(),
                        it ->
                                verification.theorem().contains(it.name())
                                        && it.status().verdict().isProved());
        if (proved.isEmpty()) {
            return List.of();
        }
        return List.of(
                "**Theorem.** In all executions of the model, under the assumptions %s:"
                        .formatted(assumptionsLocation),
                list(Values.map(proved, VerificationReadme::statementOf)));
    }

    private static String report(
            Verification verification, Map<String, String> links, Sources sources) {
        var blocks = new ArrayList<>(alerts(verification));
        if (verification.claims().isEmpty()) {
            blocks.add("The model has no claims, so nothing about its behaviour was verified.");
        } else {
            blocks.addAll(theorem(verification, "below the table"));
            blocks.add(table(verification.claims(), links));
            blocks.add(
                    "A claim that *holds* was checked only at the given bounds. The fourth column"
                            + " applies to `cluster.conf`\n"
                            + "as it was exported. Explanations and assumptions:");
            blocks.add(list(explanations(verification.claims())));
        }
        if (!verification.contracts().isEmpty()) {
            boolean areProved = verification.contracts().stream().allMatch(ContractUse::isProved);
            blocks.add(
                    "**Contracts.** The proofs know opaque code only by these contracts."
                            + (areProved ? "" : " " + ContractsSection.RISK));
            blocks.add(
                    list(
                            Values.map(
                                    verification.contracts(),
                                    it -> ContractsSection.describe(it, sources))));
        }
        if (!verification.warnings().isEmpty()) {
            blocks.add("Warnings:");
            blocks.add(list(verification.warnings()));
        }
        if (!verification.uncheckedSettings().isEmpty()) {
            blocks.add("These server settings differ from those of the search:");
            blocks.add(list(verification.uncheckedSettings()));
        }
        if (!verification.searchLimits().isEmpty()) {
            blocks.add(
                    "Servers ignore the limits of the search: %s."
                            .formatted(escaped(String.join(", ", verification.searchLimits()))));
        }
        blocks.add("These parts are tested, not proved:");
        blocks.add(list(verification.tested()));
        blocks.add("These are trusted:");
        blocks.add(list(verification.trusted()));
        return String.join("\n\n", blocks);
    }

    private static String statementOf(Verification.VerifiedClaim claim) {
        return "`%s`%s%s"
                .formatted(
                        claim.name(),
                        ContractsSection.qualifier(claim.status().contractCount()),
                        claim.comment().isEmpty() ? "" : ": " + claim.comment());
    }

    private static String table(
            List<Verification.VerifiedClaim> claims, Map<String, String> links) {
        var rows =
                new ArrayList<>(
                        List.of(
                                "| claim | comment | status | covers the servers' settings |"
                                        + " definition |",
                                "|---|---|---|---|---|"));
        for (var claim : claims) {
            rows.add(
                    "| `%s` | %s | **%s** %s | %s | %s |"
                            .formatted(
                                    claim.name(),
                                    escaped(claim.comment()),
                                    claim.status().label(),
                                    escaped(claim.status().scope()),
                                    (claim.coversServers() ? "yes" : "no")
                                            + escaped(claim.qualification()),
                                    links.getOrDefault(claim.name(), "")));
        }
        return String.join("\n", rows);
    }

    private static List<String> explanations(List<Verification.VerifiedClaim> claims) {
        return Multimaps.index(claims, it -> it.status().explanation()).asMap().entrySet().stream()
                .map(group ->
                        group.getValue().stream()
                                .map(Verification.VerifiedClaim::name)
                                .collect(Collectors.joining(", ", "", ": " + group.getKey())))
                .toList();
    }

    static String list(List<String> items) {
        return items.stream().map(item -> "- " + escaped(item)).collect(Collectors.joining("\n"));
    }

    /// Puts text on one line, and escapes all markup except code spans.
    private static String escaped(String text) {
        return TABLE_MARKUP
                .matcher(text.replaceAll("[\\s\\v]+", " "))
                .replaceAll(match -> match.group().length() == 1 ? "\\\\$0" : "$0");
    }
}
