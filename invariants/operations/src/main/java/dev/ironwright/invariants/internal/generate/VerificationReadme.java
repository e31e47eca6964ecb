package dev.ironwright.invariants.internal.generate;

import com.google.common.collect.Multimaps;

import dev.ironwright.invariants.internal.prove.ContractsSection;
import dev.ironwright.invariants.internal.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.parts.Readme;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Sources;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes a [Verification] into the README of an exported project.
final class VerificationReadme {

    private static final Pattern TABLE_MARKUP = Pattern.compile("`[^`|]*`|[\\\\`*_\\[<&|]");

    private static final String SOURCES_NOTE =
            "[`%1$s`](%1$s) has a copy of the checked model, which the build does not use."
                    .formatted(ModelSourceCopy.FOLDER);

    private VerificationReadme() {}

    static GeneratedProject addTo(
            GeneratedProject project,
            Verification verification,
            Loaded model,
            ClaimEvidence evidence) {
        var sources = new ModelSourceCopy(model, evidence);
        var links =
                sources.linksTo(
                        Values.map(verification.claims(), Verification.VerifiedClaim::name));
        var paragraphs = Values.concat(List.of("## Claims", SOURCES_NOTE), sources.lemmaNotes());
        var introduction = String.join("\n\n", paragraphs) + "\n\n";
        return project.withText(
                "README.md",
                text ->
                        text.replace(
                                Readme.CHECKED,
                                introduction
                                        + sections(verification, links, model.sources())
                                        + Readme.CHECKED));
    }

    private static String sections(
            Verification verification, Map<String, String> links, Sources sources) {
        var blocks = new ArrayList<String>();
        verification
                .failures()
                .forEach(failure -> blocks.add("**Do not deploy this code.** " + escaped(failure)));
        verification.doubts().forEach(doubt -> blocks.add("**In doubt.** " + escaped(doubt)));
        if (verification.claims().isEmpty()) {
            blocks.add("The model has no claims, so nothing about its behaviour was verified.");
        } else {
            var theorem =
                    Values.filter(
                            verification.claims(),
                            it ->
                                    verification.theorem().contains(it.name())
                                            && it.status().verdict().isProved());
            if (!theorem.isEmpty()) {
                blocks.add(
                        "**Theorem.** In all executions of the model, under the assumptions below"
                                + " the table:");
                blocks.add(list(Values.map(theorem, VerificationReadme::statementOf)));
            }
            blocks.add(table(verification.claims(), links));
            blocks.add(
                    "A claim that *holds* was checked only at the given bounds. The fourth column"
                            + " applies to `cluster.conf`\n"
                            + "as it was exported. Explanations and assumptions:");
            blocks.add(list(explanations(verification.claims())));
        }
        if (!verification.contracts().isEmpty()) {
            blocks.add(
                    "**Contracts.** The proofs know opaque code only by these contracts. "
                            + ContractsSection.RISK);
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
        blocks.add("The claims are about the model. These parts are tested, not proved:");
        blocks.add(list(Verification.TESTED));
        blocks.add("These are trusted:");
        blocks.add(list(verification.trusted()));
        return String.join("\n\n", blocks) + "\n\n";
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

    private static String list(List<String> items) {
        return items.stream().map(item -> "- " + escaped(item)).collect(Collectors.joining("\n"));
    }

    /// Puts text on one line, and escapes all markup except code spans.
    private static String escaped(String text) {
        return TABLE_MARKUP
                .matcher(text.replaceAll("[\\s\\v]+", " "))
                .replaceAll(match -> match.group().length() == 1 ? "\\\\$0" : "$0");
    }
}
