package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The classes of the JDK and the runtime that generated entry points use.
final class LibraryNames {

    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z]\\w+)@");

    /// The canonical name of each class.
    static final Map<String, String> BY_SIMPLE_NAME =
            Stream.of(
                            "java.io.IOException",
                            "java.lang.System",
                            "java.lang.Throwable",
                            "java.nio.file.Path",
                            "java.time.Duration",
                            "java.util.List",
                            "java.util.Map",
                            "java.util.Objects",
                            "java.util.Optional",
                            "java.util.TreeMap",
                            "java.util.TreeSet",
                            "java.util.concurrent.CompletableFuture",
                            "java.util.concurrent.TimeUnit",
                            "java.util.concurrent.TimeoutException",
                            "java.util.function.Consumer",
                            "dev.ironwright.runtime.ActionTimer",
                            "dev.ironwright.runtime.BadConfigurationException",
                            "dev.ironwright.runtime.Client",
                            "dev.ironwright.runtime.ClientSession",
                            "dev.ironwright.runtime.ClusterConfiguration",
                            "dev.ironwright.runtime.EmbeddedNode",
                            "dev.ironwright.runtime.Host",
                            "dev.ironwright.runtime.HostCode",
                            "dev.ironwright.runtime.HostName",
                            "dev.ironwright.runtime.NumberedSession",
                            "dev.ironwright.runtime.RecordWording",
                            "dev.ironwright.runtime.Server",
                            "dev.ironwright.runtime.internal.machine.MachineAdapter",
                            "dev.ironwright.runtime.internal.machine.MachineBinding",
                            "dev.ironwright.runtime.internal.machine.MachineLoader",
                            "dev.ironwright.runtime.service.ReplicatedService",
                            "dev.ironwright.runtime.service.TypedMachine")
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    name -> name.substring(name.lastIndexOf('.') + 1),
                                    name -> name));

    private LibraryNames() {}

    /// Replaces each `@Name@` of a library or support class by a name that no model type hides.
    static String fill(String template, ProjectLayout layout, TypeNames typeNames) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match ->
                        Matcher.quoteReplacement(nameOf(match.group(1), layout, typeNames)));
    }

    private static String nameOf(String simpleName, ProjectLayout layout, TypeNames typeNames) {
        if (SupportTypes.STANDARD.contains(simpleName)) {
            return typeNames.runtime(simpleName);
        }
        var canonicalName = Objects.requireNonNull(BY_SIMPLE_NAME.get(simpleName), simpleName);
        boolean isHidden =
                layout.modelSource().isTopLevelName(simpleName)
                        || typeNames
                                .table()
                                .importedType(simpleName)
                                .filter(it -> !it.qualifiedName().equals(canonicalName))
                                .isPresent();
        return isHidden ? canonicalName : simpleName;
    }
}
