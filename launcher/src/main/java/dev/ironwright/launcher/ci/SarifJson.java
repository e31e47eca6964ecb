package dev.ironwright.launcher.ci;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/// Formats check results as SARIF 2.1.0. Each claim is a rule. A violation is a result located
/// at the violating action, with the counterexample as its code flow. An undecided claim is a
/// notification. GitHub rejects results without a location, so these default to the model's file.
public final class SarifJson {

    /// GitHub displays only this many steps of a result, and rejects ten times as many.
    private static final int MAX_STEPS = 1000;

    private SarifJson() {}

    /// Returns the SARIF log.
    ///
    /// @param version Ironwright's version
    public static JsonObject of(String version, CheckSubject subject, List<Finding> findings) {
        var model = new Span(new SourceFile(subject.path(), ""), 1, 1);
        var driver = new JsonObject();
        driver.addProperty("name", "Ironwright");
        driver.addProperty("version", version);
        var rules = new JsonArray();
        var names = findings.stream().map(Finding::name).distinct().toList();
        var results = new JsonArray();
        var notifications = new JsonArray();
        for (var finding : findings) {
            int rule = names.indexOf(finding.name());
            if (rule == rules.size()) {
                rules.add(rule(finding));
            }
            switch (finding.outcome()) {
                case HOLDS -> {}
                case FAILS, ERROR -> results.add(result(finding, rule, model));
                case UNDECIDED -> notifications.add(notification(finding));
            }
        }
        driver.add("rules", rules);
        var invocation = new JsonObject();
        invocation.addProperty(
                "executionSuccessful",
                findings.stream().noneMatch(it -> it.outcome() == Finding.Outcome.ERROR));
        invocation.add("toolExecutionNotifications", notifications);
        var run = new JsonObject();
        run.add("tool", object("driver", driver));
        var automation = new JsonObject();
        automation.addProperty("id", subject.automationId());
        run.add("automationDetails", automation);
        run.add("invocations", array(invocation));
        run.add("results", results);
        var log = new JsonObject();
        log.addProperty("$schema", "https://json.schemastore.org/sarif-2.1.0.json");
        log.addProperty("version", "2.1.0");
        log.add("runs", array(run));
        return log;
    }

    private static JsonObject rule(Finding finding) {
        var rule = new JsonObject();
        rule.addProperty("id", finding.name());
        var about = finding.about().isBlank() ? finding.name() : finding.about().strip();
        for (var property : List.of("shortDescription", "fullDescription", "help")) {
            rule.add(property, text(about));
        }
        return rule;
    }

    private static JsonObject notification(Finding finding) {
        var notification = new JsonObject();
        notification.addProperty("level", "warning");
        notification.add("message", text(finding.name() + ": " + finding.message()));
        return notification;
    }

    private static JsonObject result(Finding finding, int rule, Span model) {
        var result = new JsonObject();
        result.addProperty("ruleId", finding.name());
        result.addProperty("ruleIndex", rule);
        result.addProperty("level", "error");
        result.add("message", text(finding.message()));
        var locations = new JsonArray();
        var related = new JsonArray();
        if (finding.steps().isEmpty()) {
            locations.add(location(finding.claim().orElse(model)));
        } else {
            locations.add(location(finding.steps().getLast().span()));
            finding.claim()
                    .ifPresent(
                            claim -> related.add(described(claim, "The claim " + finding.name())));
            result.add("codeFlows", array(flow(finding)));
        }
        result.add("locations", locations);
        result.add("relatedLocations", related);
        return result;
    }

    private static JsonObject flow(Finding finding) {
        var steps = new JsonArray();
        finding.steps().stream()
                .skip(Math.max(0, finding.steps().size() - MAX_STEPS))
                .forEach(
                        each -> steps.add(object("location", described(each.span(), each.step()))));
        return object("threadFlows", array(object("locations", steps)));
    }

    private static JsonObject described(Span span, String words) {
        var location = location(span);
        location.add("message", text(words));
        return location;
    }

    private static JsonObject location(Span span) {
        var region = new JsonObject();
        region.addProperty("startLine", span.firstLine());
        region.addProperty("endLine", span.lastLine());
        var file = new JsonObject();
        file.addProperty("uri", uri(span.file().name()));
        var physical = object("artifactLocation", file);
        physical.add("region", region);
        return object("physicalLocation", physical);
    }

    /// Converts a path to a URI. Relative paths stay relative to the repository's root.
    private static String uri(String path) {
        var name = CheckSubject.portable(path).replaceFirst("^(?=[A-Za-z]:/)", "/");
        try {
            return name.startsWith("/")
                    ? new URI("file", "", name, null).toASCIIString()
                    // An unescaped colon would be read as the end of a scheme.
                    : new URI(null, null, "/" + name, null)
                            .toASCIIString()
                            .substring(1)
                            .replace(":", "%3A");
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("cannot convert this path to a URI: " + path, e);
        }
    }

    /// Single braces would delimit placeholders (SARIF 2.1.0, section 3.11.5).
    private static JsonObject text(String text) {
        var message = new JsonObject();
        message.addProperty("text", text.replace("{", "{{").replace("}", "}}"));
        return message;
    }

    private static JsonObject object(String name, JsonObject value) {
        var object = new JsonObject();
        object.add(name, value);
        return object;
    }

    private static JsonObject object(String name, JsonArray value) {
        var object = new JsonObject();
        object.add(name, value);
        return object;
    }

    private static JsonArray array(JsonObject element) {
        var array = new JsonArray();
        array.add(element);
        return array;
    }
}
