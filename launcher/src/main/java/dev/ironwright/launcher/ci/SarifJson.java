package dev.ironwright.launcher.ci;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Check results as a SARIF 2.1.0 log. Each claim is a rule. A violation is a result located at
/// the violating action, with the counterexample as its code flow. An undecided claim is a
/// notification. GitHub rejects results without a location, so these default to the model's file.
public record SarifJson(@SerializedName("$schema") String schema, String version, List<Run> runs) {

    /// GitHub displays only this many steps of a result, and rejects ten times as many.
    private static final int MAX_STEPS = 1000;

    record Run(
            Tool tool,
            AutomationDetails automationDetails,
            List<Invocation> invocations,
            List<Result> results) {}

    record Tool(Driver driver) {}

    record Driver(String name, String version, List<Rule> rules) {}

    record Rule(String id, Message shortDescription, Message fullDescription, Message help) {}

    record AutomationDetails(String id) {}

    record Invocation(boolean executionSuccessful, List<Notification> toolExecutionNotifications) {}

    record Notification(String level, Message message) {}

    record Result(
            String ruleId,
            int ruleIndex,
            String level,
            Message message,
            Optional<List<CodeFlow>> codeFlows,
            List<Location> locations,
            List<Location> relatedLocations) {}

    record CodeFlow(List<ThreadFlow> threadFlows) {}

    record ThreadFlow(List<FlowStep> locations) {}

    record FlowStep(Location location) {}

    record Location(PhysicalLocation physicalLocation, Optional<Message> message) {}

    record PhysicalLocation(ArtifactLocation artifactLocation, Region region) {}

    record ArtifactLocation(String uri) {}

    record Region(int startLine, int endLine) {}

    record Message(String text) {}

    /// Returns the SARIF log.
    ///
    /// @param toolVersion Ironwright's version
    public static SarifJson of(String toolVersion, CheckSubject subject, List<Finding> findings) {
        var model = new Span(new SourceFile(subject.path(), ""), 1, 1);
        var names = findings.stream().map(Finding::name).distinct().toList();
        var rules = new ArrayList<Rule>();
        var results = new ArrayList<Result>();
        var notifications = new ArrayList<Notification>();
        for (var finding : findings) {
            int ruleIndex = names.indexOf(finding.name());
            if (ruleIndex == rules.size()) {
                rules.add(rule(finding));
            }
            switch (finding.outcome()) {
                case HOLDS -> {}
                case FAILS, ERROR -> results.add(result(finding, ruleIndex, model));
                case UNDECIDED -> notifications.add(notification(finding));
            }
        }
        boolean successful =
                findings.stream().noneMatch(it -> it.outcome() == Finding.Outcome.ERROR);
        var run =
                new Run(
                        new Tool(new Driver("Ironwright", toolVersion, rules)),
                        new AutomationDetails(subject.automationId()),
                        List.of(new Invocation(successful, notifications)),
                        results);
        return new SarifJson(
                "https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", List.of(run));
    }

    private static Rule rule(Finding finding) {
        var description =
                message(
                        finding.description().isBlank()
                                ? finding.name()
                                : finding.description().strip());
        return new Rule(finding.name(), description, description, description);
    }

    private static Notification notification(Finding finding) {
        return new Notification("warning", message(finding.name() + ": " + finding.message()));
    }

    private static Result result(Finding finding, int ruleIndex, Span model) {
        boolean hasTrace = !finding.steps().isEmpty();
        var span = hasTrace ? finding.steps().getLast().span() : finding.claim().orElse(model);
        var claimLocation =
                finding.claim()
                        .filter(_ -> hasTrace)
                        .map(claim -> location(claim, "The claim " + finding.name()));
        return new Result(
                finding.name(),
                ruleIndex,
                "error",
                message(finding.message()),
                hasTrace ? Optional.of(List.of(codeFlow(finding))) : Optional.empty(),
                List.of(new Location(physicalLocation(span), Optional.empty())),
                claimLocation.stream().toList());
    }

    private static CodeFlow codeFlow(Finding finding) {
        var steps =
                finding.steps().stream()
                        .skip(Math.max(0, finding.steps().size() - MAX_STEPS))
                        .map(each -> new FlowStep(location(each.span(), each.step())))
                        .toList();
        return new CodeFlow(List.of(new ThreadFlow(steps)));
    }

    private static Location location(Span span, String description) {
        return new Location(physicalLocation(span), Optional.of(message(description)));
    }

    private static PhysicalLocation physicalLocation(Span span) {
        return new PhysicalLocation(
                new ArtifactLocation(uri(span.file().name())),
                new Region(span.firstLine(), span.lastLine()));
    }

    /// Converts a path to a URI. Relative paths stay relative to the repository's root.
    private static String uri(String path) {
        var name = CheckSubject.portablePath(path).replaceFirst("^(?=[A-Za-z]:/)", "/");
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

    /// Returns a message with its braces doubled, because single braces delimit placeholders
    /// (SARIF 2.1.0, section 3.11.5).
    private static Message message(String text) {
        return new Message(text.replace("{", "{{").replace("}", "}}"));
    }
}
