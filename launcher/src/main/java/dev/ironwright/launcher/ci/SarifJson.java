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
    private static final int MAX_CODE_FLOW_STEPS = 1000;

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
    public static SarifJson of(
            String toolVersion, CheckSubject checkSubject, List<CiFinding> findings) {
        var modelFileSpan = new Span(new SourceFile(checkSubject.modelPath(), ""), 1, 1);
        var ruleNames = findings.stream().map(CiFinding::name).distinct().toList();
        var rules = new ArrayList<Rule>();
        var results = new ArrayList<Result>();
        var notifications = new ArrayList<Notification>();
        for (var finding : findings) {
            int ruleIndex = ruleNames.indexOf(finding.name());
            if (ruleIndex == rules.size()) {
                rules.add(ruleFor(finding));
            }
            switch (finding.outcome()) {
                case HOLDS -> {}
                case FAILS, ERROR -> results.add(resultFor(finding, ruleIndex, modelFileSpan));
                case UNDECIDED -> notifications.add(notificationFor(finding));
            }
        }
        // Limits and model errors are results of a completed run. For an unsuccessful run, GitHub
        // may reject the whole upload, including the violations of other models.
        var run =
                new Run(
                        new Tool(new Driver("Ironwright", toolVersion, rules)),
                        new AutomationDetails(checkSubject.automationId()),
                        List.of(new Invocation(true, notifications)),
                        results);
        return new SarifJson(
                "https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", List.of(run));
    }

    private static Rule ruleFor(CiFinding finding) {
        var description =
                message(
                        finding.description().isBlank()
                                ? finding.name()
                                : finding.description().strip());
        return new Rule(finding.name(), description, description, description);
    }

    private static Notification notificationFor(CiFinding finding) {
        return new Notification("warning", message(finding.name() + ": " + finding.message()));
    }

    private static Result resultFor(CiFinding finding, int ruleIndex, Span modelFileSpan) {
        boolean hasTrace = !finding.stepLocations().isEmpty();
        var span =
                hasTrace
                        ? finding.stepLocations().getLast().sourceSpan()
                        : finding.claimLocation().orElse(modelFileSpan);
        var claimLocation =
                finding.claimLocation()
                        .filter(_ -> hasTrace)
                        .map(claimSpan -> location(claimSpan, "The claim " + finding.name()));
        return new Result(
                finding.name(),
                ruleIndex,
                "error",
                message(finding.message()),
                hasTrace ? Optional.of(List.of(codeFlowFor(finding))) : Optional.empty(),
                List.of(new Location(physicalLocation(span), Optional.empty())),
                claimLocation.stream().toList());
    }

    private static CodeFlow codeFlowFor(CiFinding finding) {
        var flowSteps =
                finding.stepLocations().stream()
                        .skip(Math.max(0, finding.stepLocations().size() - MAX_CODE_FLOW_STEPS))
                        .map(stepLocation ->
                                new FlowStep(
                                        location(
                                                stepLocation.sourceSpan(),
                                                stepLocation.stepDescription())))
                        .toList();
        return new CodeFlow(List.of(new ThreadFlow(flowSteps)));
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
        var portablePath = CheckSubject.portablePath(path).replaceFirst("^(?=[A-Za-z]:/)", "/");
        try {
            return portablePath.startsWith("/")
                    ? new URI("file", "", portablePath, null).toASCIIString()
                    // An unescaped colon would be read as the end of a scheme.
                    : new URI(null, null, "/" + portablePath, null)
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
