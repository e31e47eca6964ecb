package dev.ironwright.operations.generate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Presents the trial of the servers in the report and in the exported project.
///
/// @param isViolated whether the model fails its check. Its export already warns against
///   deployment, so a failure in the trial is only a further warning.
/// @param unsentRequests the request types that no client sent in the search
record TrialReport(
        ServerTrial trial, Setup setup, boolean isViolated, List<String> unsentRequests) {

    List<Sentence> notes() {
        var notes = new ArrayList<Sentence>();
        trial.timers().forEach(it -> notes.add(new Sentence(Severity.NEUTRAL, "timer: ", it)));
        notes.add(new Sentence(Severity.NEUTRAL, "simulation: ", summary()));
        trial.warnings().forEach(it -> notes.add(Sentence.caution("Warning: ", it)));
        unsentWarning().ifPresent(it -> notes.add(Sentence.caution("Warning: ", it)));
        requestWarning().ifPresent(it -> notes.add(Sentence.caution("Warning: ", it)));
        failure()
                .filter(_ -> isViolated)
                .ifPresent(it ->
                        notes.add(Sentence.caution("Warning: ", "the simulation failed: " + it)));
        return notes;
    }

    /// Returns the test that repeats the trial, unless it was skipped.
    Optional<GeneratedFile> testFile(GeneratedProject project) {
        return trial.result()
                .map(_ ->
                        trial.plan()
                                .testFile(
                                        project.server().orElseThrow(),
                                        trial.unansweredRequest().isEmpty()));
    }

    /// Returns a request for the README's example, quoted for the shell.
    Optional<String> exampleRequest() {
        return trial.plan().requests().stream()
                .filter(request -> printable(request).equals(request))
                .findFirst()
                .map(Shell.POSIX::quote);
    }

    List<String> readmeParagraphs(GeneratedProject project) {
        var paragraphs = new ArrayList<String>();
        testFile(project)
                .ifPresent(test ->
                        paragraphs.add(
                                "In a simulation without faults, %s.\n%s [A test](%s) repeats it."
                                        .formatted(
                                                summary(),
                                                trial.failure().isPresent()
                                                        ? "**Then a server stopped or an action"
                                                                + " threw.**"
                                                        : "No server stopped and no action threw.",
                                                test.path())));
        unsentWarning().map("**Warning:** "::concat).ifPresent(paragraphs::add);
        return paragraphs;
    }

    private Optional<String> unsentWarning() {
        if (unsentRequests.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "real clients can send requests that no client sent in the search: %s. Let the model's clients send them, or raise its bounds."
                        .formatted(String.join(", ", unsentRequests)));
    }

    private String summary() {
        return trial.result().map(this::summary).orElse("skipped");
    }

    private String summary(ServerTrial.Result result) {
        var requests = trial.plan().requests();
        if (setup.serves() && requests.isEmpty() && result.steps() == 0) {
            return "nothing was tested, because there was no request to send";
        }
        return "%s took %s in %s simulated ms%s%s"
                .formatted(
                        formatCount(trial.plan().servers().size(), "server"),
                        formatCount(result.steps(), "step"),
                        result.millis(),
                        result.reachedLimit() ? ", up to the limit on work" : "",
                        setup.serves() && !requests.isEmpty()
                                ? ", and answered %s of %s"
                                        .formatted(
                                                result.answered(),
                                                formatCount(requests.size(), "request"))
                                : "");
    }

    private Optional<String> requestWarning() {
        if (trial.result().isEmpty() || trial.failure().isPresent() || !setup.serves()) {
            return Optional.empty();
        }
        if (trial.plan().requests().isEmpty()) {
            return Optional.of(
                    setup.clients().isPresent()
                            ? "the simulation sent no request, because the search found none to"
                                    + " send. Raise its bounds or limits."
                            : "the simulation sent no request, because it cannot tell which texts"
                                    + " the Conversation accepts. Add requests to the exported"
                                    + " simulation test.");
        }
        return trial.unansweredRequest()
                .map(request ->
                        ("the simulated servers did not answer the request '%s'. Check that they"
                                        + " reply to its sender with its number, and do not need"
                                        + " a particular client or first number.")
                                .formatted(printable(request)));
    }

    /// Returns the failure that prevents the export, if any.
    Optional<String> blockingFailure() {
        return failure().filter(_ -> !isViolated);
    }

    /// Returns the failure, with the request that was pending.
    private Optional<String> failure() {
        var pending =
                trial.unansweredRequest()
                        .map(it -> " (pending request: '%s')".formatted(printable(it)))
                        .orElse("");
        return trial.failure().map(it -> it + pending);
    }

    private static String printable(String request) {
        return request.replaceAll("[\\p{Cc}\\p{Cs}]", "?");
    }
}
