package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Generates a program that shows how to use the client class.
record ClientExampleFile(ProjectLayout layout, Setup setup) {

    private static final Map<Class<?>, String> EXAMPLE_VALUES =
            Map.of(
                    String.class, "\"example\"",
                    int.class, "1",
                    long.class, "1",
                    boolean.class, "true",
                    List.class, "java.util.List.of()",
                    Optional.class, "java.util.Optional.empty()");

    private static final String TYPED_CALL =
            """
                        if (requests.length == 0) {
                            // Each type of request also has a method.
                            var reply = client.%s;
                            java.lang.IO.println(reply);
                        }
            """;

    String qualifiedName() {
        return layout.basePackage() + "." + className();
    }

    private String className() {
        var usedNames =
                layout.modelSource().types().stream()
                        .map(Declared::name)
                        .collect(Collectors.toSet());
        return Names.pick(usedNames, ClientFile.className(layout) + "Example");
    }

    /// Returns the file without its header comment.
    String text() {
        var text =
                """
                package %1$s;

                import java.nio.file.Path;

                /// Sends each argument as a request to the cluster of `cluster.conf`, and prints the responses.
                public final class %2$s {

                    private %2$s() {}

                    public static void main(java.lang.String[] requests) throws java.lang.Exception {
                        try (var client = %3$s.connect(Path.of("cluster.conf"))) {
                            for (var request : requests) {
                                // The JVM replaces the bytes that its locale cannot decode.
                                if (request.contains("\\uFFFD")) {
                                    throw new java.lang.Exception("use a UTF-8 locale for " + request);
                                }
                                java.lang.IO.println(client.ask(request));
                            }
                %4$s        }
                    }
                }
                """
                        .formatted(
                                layout.basePackage(),
                                className(),
                                ClientFile.className(layout),
                                typedCall().map(TYPED_CALL::formatted).orElse(""));
        for (var name : List.of("String", "Exception", "IO")) {
            if (!layout.modelSource().isTopLevelName(name)) {
                text = text.replace("java.lang." + name, name);
            }
        }
        return text;
    }

    /// Returns a call of the first typed method for which example arguments exist.
    Optional<String> typedCall() {
        return setup.clients().map(ClientMessages::new).filter(it -> !it.isText()).stream()
                .flatMap(messages -> messages.requests().stream())
                .filter(request -> EXAMPLE_VALUES.keySet().containsAll(argumentTypes(request)))
                .findFirst()
                .map(request ->
                        argumentTypes(request).stream()
                                .map(EXAMPLE_VALUES::get)
                                .collect(
                                        Collectors.joining(
                                                ", ", ClientFile.methodName(request) + "(", ")")));
    }

    private static List<Class<?>> argumentTypes(Class<?> request) {
        return Records.components(request).stream()
                .skip(1)
                .<Class<?>>map(RecordComponent::getType)
                .toList();
    }
}
