package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.parts.Project;
import dev.ironwright.protocols.generator.parts.Readme;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;

/// Converts an internal [Project] to a [GeneratedProject] and adds check results to its README.
final class ProjectText {

    private ProjectText() {}

    static GeneratedProject of(String name, Project project) {
        var files = new ArrayList<GeneratedFile>();
        project.files().forEach((path, text) -> files.add(new GeneratedFile(path, text)));
        files.set(0, new GeneratedFile("README.md", project.readme().text(uncheckedNotice(name))));
        var actions = new LinkedHashMap<String, ActionMethod>();
        project.methods()
                .forEach((action, it) ->
                        actions.put(
                                action,
                                new ActionMethod(
                                        it.type(),
                                        it.name(),
                                        it.path(),
                                        it.firstLine(),
                                        it.lastLine())));
        return new GeneratedProject(name, files, actions, project.hosts(), project.types());
    }

    private static String uncheckedNotice(String name) {
        return ("This project was generated without checking its model. Run `ironwright generate"
                        + " %s` to check the model and test this code against every explored"
                        + " transition.")
                .formatted(name);
    }

    /// Replaces the README section that describes how the code was checked.
    static String withEvidence(String readme, Evidence evidence) {
        int begin = readme.indexOf(Readme.CHECKED) + Readme.CHECKED.length();
        int end = readme.indexOf(Readme.AFTER_CHECKED);
        return readme.substring(0, begin) + describeEvidence(evidence) + readme.substring(end);
    }

    private static String describeEvidence(Evidence evidence) {
        var bounds =
                evidence.bounds().entrySet().stream()
                        .map(entry -> "`" + entry.getKey() + "=" + entry.getValue() + "`")
                        .collect(Collectors.joining(", "));
        return """
        The model was checked with %s: **%s**, %,d distinct states. These classes were then tested
        on all %,d cells, the combinations of action, host state and input that the check reached.
        In each, they skipped the action for the same reason as the model, or reached the same state
        and sent the same packets. Every message sent also round-tripped through the codec.

        ```
        %s
        ```\
        """
                .formatted(
                        bounds.isEmpty() ? "no bounds" : bounds,
                        evidence.verdict(),
                        evidence.states(),
                        evidence.cells(),
                        evidence.command());
    }
}
