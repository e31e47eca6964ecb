package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.internal.export.ReadmeSections;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.StartText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates a project's README.
///
/// @param title the model's name
/// @param story the model's doc comment
/// @param source the model's file name
/// @param network the network semantics that the model assumes
/// @param hosts the class of each role
/// @param bounds the default bounds as a Java expression
/// @param codec the codec class, if the model has messages
/// @param step the name of the class that action methods return
/// @param choice the name of the class that resolves nondeterministic choices
/// @param server the name of one server, if the project has servers
/// @param open the extension interfaces
/// @param serverObstacle why the project has no servers, and the remedy
/// @param notice a warning for the top of the page, or an empty string
/// @param serverGuide the sections on running and using the servers, or an empty string
public record Readme(
        String title,
        List<String> story,
        String source,
        Network network,
        List<Host> hosts,
        String bounds,
        Optional<String> codec,
        String step,
        String choice,
        Optional<String> server,
        List<Open> open,
        Optional<String> serverObstacle,
        String notice,
        String serverGuide) {

    /// Starts the line that explains why a project has no servers.
    public static final String NO_SERVER = "No server was generated: ";

    /// Stands for a request in the README's commands, until a real one is known.
    public static final String EXAMPLE_REQUEST = ReadmeSections.REQUEST_PLACEHOLDER;

    /// The heading of the section that reports the check.
    public static final String CHECKED = ReadmeSections.CHECKS_HEADING + "\n\n";

    public static final String AFTER_CHECKED = "\n\n" + ReadmeSections.USAGE_HEADING;

    /// A generated host class, as listed in the README.
    ///
    /// @param role the simple name of the host's state type
    /// @param methods the signatures of its action methods
    public record Host(String name, String role, StartText start, List<String> methods) {}

    /// An extension interface that users can implement, as listed in the README.
    ///
    /// @param story its doc comment
    /// @param example the path of an example implementation
    public record Open(String name, List<String> story, String example) {}

    /// Returns the README's text.
    ///
    /// @param checkSummary how the code was checked, in Markdown
    public String text(String checkSummary) {
        return text(checkSummary, Values.map(hosts, it -> new HostId(roleName(it), 0)));
    }

    /// Like [#text(String)], with an example that has the given hosts.
    public String text(String checkSummary, List<HostId> hostIds) {
        return sections(hostIds).text(checkSummary);
    }

    /// Returns the sections around the results of checks.
    /// For internal use; this member is not public API.
    public ReadmeSections sections(List<HostId> hostIds) {
        var markdownBlocks = new ArrayList<String>();
        markdownBlocks.add("# " + title);
        markdownBlocks.add(notice);
        markdownBlocks.add(String.join("\n", story));
        markdownBlocks.add(
                """
                Ironwright generated this Java implementation from the model in `%s`. Each role
                (type of host) is a class with mutable fields. Each action of the model is a method
                with the same name and doc comment.\
                """
                        .formatted(source));
        markdownBlocks.add("## Contents");
        markdownBlocks.add(contentsSection());
        markdownBlocks.add(serverGuide);
        serverObstacle.ifPresent(obstacle -> markdownBlocks.add(NO_SERVER + obstacle + "."));
        open.forEach(
                extensionInterface -> markdownBlocks.add(extensionSection(extensionInterface)));
        markdownBlocks.removeIf(String::isEmpty);
        return new ReadmeSections(
                String.join("\n\n", markdownBlocks),
                hostUsageSection(hostIds) + "\n\n## Assumptions and limits\n\n" + limitsSection());
    }

    private String contentsSection() {
        var lines = new ArrayList<>(List.of("| class | methods |", "|---|---|"));
        for (var host : hosts) {
            var methodList =
                    host.methods().stream()
                            .map(methodSignature -> "`" + methodSignature + "`")
                            .collect(Collectors.joining(", "));
            lines.add("| `%s` | %s |".formatted(host.name(), methodList));
        }
        codec.ifPresent(
                name -> lines.add("| `%s` | `encode(message)`, `decode(bytes)` |".formatted(name)));
        lines.add("");
        lines.add("The `runtime` package contains their support classes.");
        lines.add(
                "[`%1$s`](%1$s) has the licence of the code that Ironwright copied."
                        .formatted(RepositoryFiles.LICENCE));
        lines.add(
                codec.isPresent()
                        ? "The project requires JDK 25 or later. `./mvnw test` downloads Maven and"
                                + " runs the tests.\n"
                                + "On Windows, type `.\\mvnw`."
                        : "The project requires JDK 25 or later.");
        return String.join("\n", lines);
    }

    private static String extensionSection(Open extensionInterface) {
        return """
        ## Your own `%s`

        %s

        `%s` is an example.\
        """
                .formatted(
                        extensionInterface.name(),
                        String.join("\n", extensionInterface.story()),
                        extensionInterface.example());
    }

    private String hostUsageSection(List<HostId> hostIds) {
        return """
        Hosts are passive: call their methods one at a time. A method returns `%s.taken()`, or
        `%s.skipped(reason)` if the action is disabled. Afterwards, the host's outbox contains
        the packets to send.

        ```java
        %s
        ```

        %s\
        """
                .formatted(step, step, usageExample(hostIds), callingConventions());
    }

    /// Returns the README's list of rules for calling the generated action methods. Rules that
    /// do not apply to this project are omitted.
    private String callingConventions() {
        var conventionLines = new ArrayList<String>();
        conventionLines.add(
                "- A method without a packet may be called at any time, with any value of its"
                        + " parameters.");
        if (hasParameterOfType("Packet<")) {
            conventionLines.add(
                    """
                    - Call a method with a `Packet` parameter when a matching packet arrives. If the action
                      is skipped, you may deliver the packet again later.\
                    """);
        }
        if (hasParameterOfType("Inbox<")) {
            conventionLines.add(
                    """
                    - An `Inbox` argument must contain every matching packet that the host has received.\
                    """);
        }
        if (hasParameterOfType(choice + " ")) {
            conventionLines.add(
                    "- A `%s` resolves nondeterministic choices, for example `%s.random(…)`."
                            .formatted(choice, choice));
        }
        return String.join("\n", conventionLines);
    }

    private boolean hasParameterOfType(String typeName) {
        return hosts.stream()
                .flatMap(host -> host.methods().stream())
                .anyMatch(methodSignature -> methodSignature.matches(".*[( ]" + typeName + ".*"));
    }

    /// Returns example code that creates a host and calls one of its actions.
    private String usageExample(List<HostId> hostIds) {
        var host =
                hosts.stream()
                        .filter(candidateHost -> parameterlessAction(candidateHost).isPresent())
                        .findFirst()
                        .orElseGet(hosts::getFirst);
        var lines = new ArrayList<String>();
        var hostIdExpressions =
                hostIds.stream()
                        .map(it -> "new HostId(\"%s\", %s)".formatted(it.role(), it.index()))
                        .collect(Collectors.joining(",\n        "));
        lines.add("var hosts = List.of(\n        %s);".formatted(hostIdExpressions));
        lines.add("var self = new HostId(\"%s\", 0);".formatted(roleName(host)));
        for (var parameter : host.start().parameters()) {
            lines.add(
                    "%s %s = %s;"
                            .formatted(
                                    parameter.type(),
                                    parameter.name(),
                                    exampleValue(parameter.type())));
        }
        var arguments =
                host.start().parameters().stream()
                        .map(StartText.Given::name)
                        .collect(Collectors.joining(", "));
        var hostVariable = Names.pick(startParameterNames(host), roleName(host), "host");
        lines.add(
                "var %s = %s.%s(%s);"
                        .formatted(hostVariable, host.name(), host.start().name(), arguments));
        parameterlessAction(host)
                .ifPresent(methodSignature ->
                        lines.add("var step = %s.%s;".formatted(hostVariable, methodSignature)));
        lines.addAll(deliveryExample(host));
        return String.join("\n", lines);
    }

    private static Set<String> startParameterNames(Host host) {
        return host.start().parameters().stream()
                .map(StartText.Given::name)
                .collect(Collectors.toSet());
    }

    private List<String> deliveryExample(Host host) {
        var outboxVariable =
                host.start().parameters().stream()
                        .filter(parameter -> parameter.type().endsWith("Outbox"))
                        .map(StartText.Given::name)
                        .findFirst();
        return outboxVariable
                .map(name ->
                        List.of(
                                "for (var packet : %s.drain()) {".formatted(name),
                                "    // Deliver packet.message() to packet.destination().",
                                "}"))
                .orElse(List.of());
    }

    /// Returns the signature of the host's first action method without parameters, if any.
    private static Optional<String> parameterlessAction(Host host) {
        return host.methods().stream()
                .filter(methodSignature -> methodSignature.endsWith("()"))
                .findFirst();
    }

    private static String roleName(Host host) {
        return Names.decapitalized(host.role());
    }

    private String exampleValue(String typeName) {
        return switch (typeName) {
            case "Local" -> "new Local(self, hosts)";
            case "Outbox", "HostOutbox" -> "new " + typeName + "(self)";
            case "Choice", "HostChoice" -> typeName + ".random(new Random())";
            default -> bounds;
        };
    }

    private String limitsSection() {
        return """
        - The protocol assumes a network that
          %s.
        - If you call the hosts yourself, authenticate packet sources, and restore a restarted
          host by passing its last state to the constructor.
        - Hosts are not thread-safe.
        - A claim that is not proved is covered only within the explored bounds.\
        """
                .formatted(describeNetwork());
    }

    private String describeNetwork() {
        return switch (network) {
            case UNORDERED_DUPLICATING -> "may lose, duplicate, delay and reorder packets";
            case UNORDERED -> "may delay and reorder packets, but never loses or duplicates them";
            case UNORDERED_LOSSY ->
                    "may lose, delay and reorder packets, but never duplicates them";
            case ORDERED ->
                    "may delay packets, but keeps them in order between two hosts and loses none";
            case ORDERED_LOSSY ->
                    "may lose and delay packets, but keeps them in order between two hosts";
            case CONNECTIONS ->
                    "keeps packets in order between two hosts, and loses a suffix if their"
                            + " connection is reset";
        };
    }
}
