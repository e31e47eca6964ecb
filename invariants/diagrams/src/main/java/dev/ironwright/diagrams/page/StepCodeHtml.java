package dev.ironwright.diagrams.page;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.explain.Explainer;
import dev.ironwright.reports.explain.Explanation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Renders the model's and the generated code of each step, and the claims that a trace violates.

public final class StepCodeHtml {

    private final ModelSummary summary;
    private final SourceListing listing;
    private final Explainer explainer;

    private StepCodeHtml(ModelSummary summary) {
        this.summary = summary;
        explainer = Explainer.of(summary.model(), summary.changes());
        listing = new SourceListing(summary);
    }

    /// Returns one element for each state of the summary's trace.
    public static String render(ModelSummary summary) {
        return summary.trace().map(new StepCodeHtml(summary)::traceHtml).orElse("");
    }

    private String traceHtml(Trace trace) {
        var model = summary.model();
        var panes = new ArrayList<String>();
        panes.add(
                plainCode(
                        "setup",
                        model.sources().locate(Mistake.Site.of(model.model().type(), "setup"))));
        var before = trace.initial();
        for (var transition : trace.transitions()) {
            panes.add(
                    explainer
                            .explainStep(
                                    summary.instance(), new Trace(before, List.of(transition)), 1)
                            .flatMap(this::explainedCode)
                            .orElseGet(() -> plainCode(transition.step())));
            before = transition.after();
        }
        for (int i = 0; i < panes.size(); i++) {
            panes.set(i, "<div class=\"pane\">" + panes.get(i) + "</div>" + generatedHtml(i));
        }
        panes.add(panes.removeLast() + Html.join(summary.claims(), it -> violationHtml(it, trace)));
        return Html.join(panes, it -> "<div hidden>" + it + "</div>\n");
    }

    private String generatedHtml(int stateIndex) {
        var generated = summary.generatedCode();
        if (generated.files().isEmpty()) {
            return Html.element("p", generated.notice());
        }
        return Optional.ofNullable(generated.stepsByState().get(stateIndex))
                .flatMap(this::explainedCode)
                .map(html -> "<div class=\"pane generated\">" + html + "</div>")
                .orElse("");
    }

    private String violationHtml(ModelSummary.ClaimLine line, Trace trace) {
        if (line.status().severity() != Severity.BAD
                || ClaimKind.of(line.claim()) == ClaimKind.GOAL) {
            return "";
        }
        return explainer
                .explainClaim(summary.instance(), trace, line.claim().name())
                .flatMap(this::explainedCode)
                .map(html -> "<div class=\"pane violation bad\">" + html + "</div>")
                .orElse("");
    }

    private Optional<String> explainedCode(Explanation explanation) {
        var excerpts = explanation.excerpts();
        return excerpts.stream().allMatch(it -> listing.contains(it.file()))
                ? Optional.of(
                        Html.join(
                                excerpts,
                                it -> Html.element("h3", it.name()) + listing.excerpt(it)))
                : Optional.empty();
    }

    private String plainCode(Step step) {
        return switch (step) {
            case Step.Taken it -> plainCode(it.action().getClass());
            case Step.Shared it -> plainCode(it.action().getClass());
            case Step.Drop _, Step.Environmental _ ->
                    Html.element("p", "This is a step of the environment, not an action.");
        };
    }

    private String plainCode(Class<?> type) {
        return plainCode(type.getSimpleName(), summary.model().sources().locate(type));
    }

    private String plainCode(String name, Optional<Span> span) {
        return span.filter(listing::contains)
                .map(it -> Html.element("h3", name) + listing.excerpt(it))
                .orElseGet(() -> Html.element("p", "The source of " + name + " is not included."));
    }
}
