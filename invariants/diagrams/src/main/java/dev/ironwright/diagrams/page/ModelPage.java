package dev.ironwright.diagrams.page;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.LocalPaths;
import dev.ironwright.reports.Version;
import dev.ironwright.reports.document.ModelSummary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Assembles the exported page: the verdicts, any trace, the claims, any proof, the assumptions
/// and the code.
public final class ModelPage {

    private static final String PROOF_METHOD =
            Html.element(
                    "p",
                    "Safety proofs are by induction: the invariants and lemmas must hold initially,"
                        + " and every step from a state that satisfies them must preserve them.");

    private final List<Section> sections = new ArrayList<>();

    private record Section(String id, String title, String html) {

        String link() {
            return "<a href=\"#%s\">%s</a>\n".formatted(id, title);
        }

        String render() {
            return "<article id=\"%s\"><h2>%s</h2>\n%s</article>\n".formatted(id, title, html);
        }
    }

    private ModelPage() {}

    /// Renders a page without a trace.
    public static String render(ModelSummary summary) {
        return new ModelPage().assemble(summary.model().name(), Optional.of(summary));
    }

    /// Renders a page around the HTML of a trace.
    public static String render(
            String title,
            String traceHtml,
            Optional<String> scenarioHtml,
            Optional<ModelSummary> summary) {
        var page = new ModelPage();
        page.sections.add(new Section("trace", "Trace", traceHtml));
        scenarioHtml.ifPresent(it -> page.sections.add(new Section("scenario", "Scenario", it)));
        return page.assemble(title, summary);
    }

    /// Renders the verdicts at the top of a page.
    public static String verdictsHtml(Optional<ModelSummary> summary) {
        return DocumentHtml.sentences(summary.map(ModelSummary::verdicts).orElse(List.of()));
    }

    private String assemble(String title, Optional<ModelSummary> summary) {
        summary.ifPresent(this::addSections);
        var html =
                Html.fill(
                        "page.html",
                        Map.of(
                                "title", Html.escape(title),
                                "links", Html.join(sections, Section::link),
                                "verdicts", verdictsHtml(summary),
                                "sections", Html.join(sections, Section::render),
                                "version", Version.NUMBER,
                                "style", Html.resource("page.css"),
                                "script", Html.resource("code.js") + Html.resource("trace.js")));
        return summary.map(it -> new LocalPaths(it.model()).removeFrom(html, Html::escape))
                .orElse(html);
    }

    private void addSections(ModelSummary summary) {
        var listing = new SourceListing(summary);
        var introduction = listing.commentOf(summary.model().model().type());
        if (!introduction.isEmpty()) {
            sections.add(new Section("model", "Model", introduction));
        }
        var claims =
                summary.claims().isEmpty()
                        ? Html.element("p", "The model has no claims.")
                        : Html.join(
                                summary.claims(), it -> claimHtml(it, summary.model(), listing));
        sections.add(new Section("claims", "Claims", claims));
        // The body of a report quotes comments and code.
        summary.proof()
                .map(it ->
                        listing.omitsFiles()
                                ? DocumentHtml.sentences(it.conclusion())
                                : DocumentHtml.render(it))
                .ifPresent(
                        html -> sections.add(new Section("proof", "Proof", PROOF_METHOD + html)));
        sections.add(
                new Section("assumptions", "Bounds and assumptions", assumptionsHtml(summary)));
        sections.add(new Section("code", "Code", listing.render()));
        sections.add(new Section("generated", "Generated code", listing.renderGenerated()));
    }

    private static String claimHtml(
            ModelSummary.ClaimLine line, Loaded model, SourceListing listing) {
        var type = line.claim().record();
        var definition = model.sources().locate(type).filter(listing::contains);
        var explanation = definition.isEmpty() && listing.omitsFiles() ? "" : line.explanation();
        return Html.fill(
                "claim.html",
                Map.of(
                        "name", Html.escape(line.claim().name()),
                        "kind",
                                Model.isProofOnly(type)
                                        ? "lemma"
                                        : ClaimKind.of(line.claim()).displayName(),
                        "comment", listing.commentOf(type),
                        "severity", Html.styleClass(line.status().severity()),
                        "verdict", Html.escape(line.status().openingWords()),
                        "scope", Html.escape(line.status().text()),
                        "explanation", Html.escape(explanation),
                        "definition", definition.map(listing::excerpt).orElse("")));
    }

    private static String assumptionsHtml(ModelSummary summary) {
        var scope =
                (summary.trace().isPresent()
                                ? "The trace uses these settings."
                                : "These are the settings for a bounded check.")
                        + " The status of each claim names its own scope"
                        + (summary.proof().isPresent()
                                ? ", and a proof lists its own assumptions."
                                : ".");
        var html = new StringBuilder(Html.element("p", scope)).append("<dl>\n");
        summary.assumptions()
                .forEach((topic, lines) ->
                        html.append(Html.element("dt", topic))
                                .append(Html.join(lines, it -> Html.element("dd", it))));
        return html.append("</dl>\n").toString();
    }
}
