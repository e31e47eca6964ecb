package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the README's sections on running and using the servers. They mention only what the
/// model supports.
///
/// @param adapters the roles that run as servers
/// @param jarPath the jar that the project builds
record ServerGuide(
        ProjectLayout layout, Instance instance, List<HostAdapterFile> adapters, String jarPath) {

    private static final String DEMONSTRATION =
            """
            **This export is only a demonstration.** The model has no external clients, no action with
            `@Triggered(Trigger.APPLICATION)` and no `@Replicated` leadership for an application to follow.
            Its servers only run the model's own scenario. Do not deploy them as a service.\
            """;

    /// Returns the sections, in Markdown.
    String text() {
        var blocks = new ArrayList<String>();
        blocks.add(runningSection());
        var faults =
                instance.model().actions().stream()
                        .filter(TimersText::isFault)
                        .map(ActionType::name)
                        .toList();
        if (!faults.isEmpty()) {
            blocks.add("Servers never take the model's fault actions: " + codeList(faults) + ".");
        }
        if (servesClients()) {
            blocks.add(clientSection());
        }
        blocks.add(nodeSection());
        blocks.addAll(new ClockText(layout.modelSource(), instance).readmeBlocks());
        blocks.add(securitySection());
        return String.join("\n\n", blocks);
    }

    private String securitySection() {
        return """
        ## Security

        As exported, the servers listen on loopback, without authentication or encryption. Any other
        address requires TLS, or `open = true` on a network that you trust. For TLS, give each server%s
        its own copy of `cluster.conf`, with three PEM files:

        ```
        tls.certificate = %2$s.pem
        tls.key = %2$s.key
        tls.authorities = authority.pem
        ```

        Both ends of a connection need a certificate from one of the authorities. A server's certificate
        must have its name, such as `%2$s`, as the common name or a DNS name. With TLS, only servers' certificates
        may administer the cluster, unless `tls.administrators` names others, and the status page omits
        stored values. Servers and clients load renewed files without a restart.\
        """
                .formatted(servesClients() ? " and client" : "", firstServer());
    }

    /// Returns the notice for servers that have no use outside the model, or an empty string.
    String demonstrationNotice() {
        boolean hasApplicationActions =
                adapters.stream().anyMatch(it -> !it.applicationActions().isEmpty());
        return servesClients() || hasApplicationActions || replicationRules().isPresent()
                ? ""
                : DEMONSTRATION;
    }

    private boolean servesClients() {
        return instance.setup().serves();
    }

    private String firstServer() {
        return ClusterConfigFile.firstServerName(instance);
    }

    private Optional<Class<?>> replicationRules() {
        return Optional.ofNullable(instance.model().type().getAnnotation(Replicated.class))
                .map(Replicated::value);
    }

    private boolean hasReplicationMethod(String name) {
        return replicationRules().stream()
                .flatMap(rules -> Arrays.stream(rules.getDeclaredMethods()))
                .map(Method::getName)
                .anyMatch(name::equals);
    }

    String startCommand() {
        return "java -jar %s --host %s --config cluster.conf".formatted(jarPath, firstServer());
    }

    private String runningSection() {
        return """
        ## Running the servers

        ```
        ./mvnw package
        %s
        ```

        This starts one server. Start one for each `host` entry in `cluster.conf`, which also accepts:

        | setting | effect |
        |---|---|
        %s

        To deploy a server, copy the jar and `cluster.conf`, with `target/lib` as `lib` beside the jar.
        The same jar operates the cluster: replace `--host NAME` with a command, or with `--help`.

        | command | effect |
        |---|---|
        %s

        `src/main/runtime` holds a copy of Ironwright's runtime, which provides networking and durable
        storage. `src/test/runtime` holds its fault simulator.

        Servers and clients need **Netty 4.2**; the POM names %s. If your application's framework selects
        4.1, import `io.netty:netty-bom` in its build or, with Spring Boot, set `netty.version`.\
        """
                .formatted(
                        startCommand(),
                        String.join("\n", settingRows()),
                        String.join("\n", commandRows()),
                        PomFile.NETTY_VERSION);
    }

    private List<String> settingRows() {
        var rows = new ArrayList<String>();
        if (!instance.model().bounds().configuration().isEmpty()) {
            rows.add("| `set.NAME = VALUE` | sets a protocol parameter |");
        }
        TimersText.timersOf(instance).stream()
                .limit(1)
                .map(timer ->
                        "| `timer.%s = 300ms` | changes a timer; `cluster.conf` lists them all |"
                                .formatted(timer.action()))
                .forEach(rows::add);
        rows.add(
                "| `status = 7500` | serves a status page, `/health` and `/metrics` on loopback, on"
                        + " one port per server from 7500 |");
        var service = instance.model().type().getAnnotation(KeyValueService.class);
        if (service != null) {
            var condition =
                    service.when().isEmpty() ? "" : "with `set.%s`, ".formatted(service.when());
            rows.add(
                    "| `redis = 7600` | %saccepts Redis clients on one port per server from 7600: `redis-cli -p 7600 set k v` |"
                            .formatted(condition));
        }
        return rows;
    }

    private List<String> commandRows() {
        var rows = new ArrayList<String>();
        rows.add("| `status` | shows each server's role and problems |");
        if (servesClients()) {
            rows.add("| `request TEXT`, `bench TEXT` | sends one request or many |");
        }
        rows.add(
                "| `backup FILE`, `restore FILE` | saves the running cluster, or recreates its data"
                        + " directories |");
        if (hasReplicationMethod("rebuild")) {
            rows.add("| `replace SERVER` | rebuilds a server that has lost its data |");
        }
        if (isLibrary()) {
            rows.add(
                    "| `move FILE` | moves a running service or key-value store to the servers that"
                            + " FILE lists |");
        }
        if (hasReplicationMethod("members")) {
            rows.add("| `add SERVER`, `remove SERVER` | changes the voting members |");
        }
        return rows;
    }

    private boolean isLibrary() {
        var replicated = instance.model().type().getAnnotation(Replicated.class);
        return replicated != null && replicated.library() != void.class;
    }

    private String clientSection() {
        var example = new ClientExampleFile(layout, instance.setup());
        return """
        ## Sending requests

        `%1$s` is a thread-safe client. It finds a server that responds, and resends a request until
        it times out. If the action that receives a request throws, the client gets a `RequestFailedException`.
        If a later action throws, such as one that applies a replicated request, the request times out.

        ```java
        try (var client = %1$s.connect(Path.of("cluster.conf"))) {
            var reply = client.%2$s;
        }
        ```

        %3$sWhile the servers run, try [the example program](%4$s):

        ```
        java --enable-native-access=ALL-UNNAMED -cp %5$s %6$s %7$s
        ```\
        """
                .formatted(
                        ClientFile.className(layout),
                        example.typedCall().orElse("ask(requestText)"),
                        typedMethodsNote(),
                        layout.sourcePathOf(example.qualifiedName()),
                        jarPath,
                        example.qualifiedName(),
                        Readme.EXAMPLE_REQUEST);
    }

    private String typedMethodsNote() {
        return instance.setup()
                .clients()
                .map(ClientMessages::new)
                .filter(messages -> !messages.isText())
                .map(messages ->
                        """
                        Each type of request has a method: %s. As text, a request is the name of its
                        record, followed by the components after its number as JSON values.
                        The types of the replies are: %s.

                        """
                                .formatted(
                                        codeList(
                                                messages.requests().stream()
                                                        .map(ClientFile::methodName)
                                                        .toList()),
                                        codeList(
                                                messages.replies().stream()
                                                        .map(layout::shortName)
                                                        .toList())))
                .orElse("");
    }

    private String nodeSection() {
        var first = adapters.getFirst();
        boolean hasLeader =
                replicationRules().isPresent()
                        && instance.setup().roles().getFirst().state()
                                == first.role().state().type();
        var notes = new ArrayList<String>();
        notes.add("- `state()` and `onChange` give unmodifiable, durable states.");
        notes.add("- `health()` says whether the node is serving, and otherwise why not.");
        var service = LibraryFiles.of(first).map(LibraryFiles::serviceName);
        service.ifPresent(it -> notes.add("- For your own state machine, use `" + it + ".of`."));
        if (hasLeader) {
            notes.add(
                    "- Leadership can be stale: another node may already lead."
                            + (hasReplicationMethod("term")
                                    ? " Fence writes with its `term()`."
                                    : ""));
        }
        for (var adapter : adapters) {
            var methods = adapter.applicationActions().stream().map(NodeFile::methodName).toList();
            if (!methods.isEmpty()) {
                notes.add(
                        "- These methods of `%s` trigger actions, which servers never take on their own: %s."
                                .formatted(new NodeFile(adapter).className(), codeList(methods)));
            }
        }
        var classNames = adapters.stream().map(it -> new NodeFile(it).className()).toList();
        return """
        ## Embedding a server

        To run a server inside your application instead of its own process, use %s:

        ```java
        try (var node = %s.start(Path.of("cluster.conf"), "%s")) {
            node.onChange(state -> IO.println(state));
        %s    node.failure().join(); // Or do your application's work.
        }
        ```

        %s\
        """
                .formatted(
                        codeList(classNames),
                        classNames.getFirst(),
                        firstServer(),
                        hasLeader
                                ? "    node.onLeadership(it ->" + " IO.println(it.isLeader()));\n"
                                : "",
                        String.join("\n", notes));
    }

    private static String codeList(List<String> names) {
        return names.stream().map("`%s`"::formatted).collect(Collectors.joining(", "));
    }
}
