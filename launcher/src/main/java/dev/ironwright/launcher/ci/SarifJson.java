package dev.ironwright.launcher.ci;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.loader.Span;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/// Formats check results as SARIF 2.1.0. Each claim is a rule. A violation is a result located
/// at the violating action, with the counterexample as its code flow. An undecided claim is a
/// notification.
public final class SarifJson {

    private SarifJson() {}

    /// The log file.
    ///
    /// @param version of the workbench
    public static JsonObject of(String version, List<Finding> findings) {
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
                case FAILS, ERROR -> results.add(result(finding, rule));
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
        if (!finding.about().isBlank()) {
            rule.add("shortDescription", text(finding.about().strip()));
        }
        return rule;
    }

    private static JsonObject notification(Finding finding) {
        var notification = new JsonObject();
        notification.addProperty("level", "warning");
        notification.add("message", text(finding.name() + ": " + finding.message()));
        return notification;
    }

    private static JsonObject result(Finding finding, int rule) {
        var result = new JsonObject();
        result.addProperty("ruleId", finding.name());
        result.addProperty("ruleIndex", rule);
        result.addProperty("level", "error");
        result.add("message", text(finding.message()));
        var locations = new JsonArray();
        var related = new JsonArray();
        if (finding.steps().isEmpty()) {
            finding.claim().ifPresent(claim -> locations.add(location(claim)));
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
        finding.steps()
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

    /// A path as a reference: relative ones stay so, since code hosts look from the repository's root.
    private static String uri(String path) {
        var name = path.replace('\\', '/');
        try {
            boolean absolute = name.startsWith("/");
            return new URI(absolute ? "file" : null, absolute ? "" : null, name, null)
                    .toASCIIString();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("cannot convert this path to a URI: " + path, e);
        }
    }

    private static JsonObject text(String text) {
        var message = new JsonObject();
        message.addProperty("text", text);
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
