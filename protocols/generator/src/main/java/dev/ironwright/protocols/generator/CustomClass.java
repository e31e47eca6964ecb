package dev.ironwright.protocols.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.generator.compile.Classpath;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.ExactText;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.loader.TextFile;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A user-supplied implementation of a protocol's extension interface, compiled from one file.
///
/// @param service the name of the interface
/// @param name the name of the implementing class
/// @param classes the bytecode of all classes in the file, by binary name
record CustomClass(String service, String name, boolean isRecord, Map<String, byte[]> classes) {

    private static final String SERVICES = "META-INF/services";

    /// Compiles a file.
    ///
    /// @param protocol the name of the protocol whose code is in these folders
    static CustomClass of(String protocol, List<Path> classFolders, Path source)
            throws IOException {
        var service = extensionInterface(protocol, classFolders);
        if (!Files.isRegularFile(source)) {
            throw new GenerationException("no such file: " + source);
        }
        var collectionsPackage = service.substring(0, service.lastIndexOf('.')) + ".runtime";
        return of(service, classFolders, source, TextFile.read(source), collectionsPackage);
    }

    /// Recompiles the class against the model's version of the interface.
    CustomClass recompileForModel(Class<?> model, Path source) throws IOException {
        if (!Protocol.class.getClassLoader().equals(model.getClassLoader())) {
            throw new GenerationException(
                    "checking a step log with a custom class requires a built-in"
                            + " protocol without a variant, but the model is "
                            + model.getSimpleName());
        }
        int end = service.lastIndexOf('.');
        var generatedPackage =
                Pattern.compile("(?<![\\w.])%s(?=\\s*[.;])".formatted(service.substring(0, end)));
        var text =
                generatedPackage.matcher(TextFile.read(source)).replaceAll(model.getPackageName());
        var customClass =
                of(
                        model.getPackageName() + service.substring(end),
                        List.of(Classpath.locationOf(model), Classpath.locationOf(Protocol.class)),
                        source,
                        text,
                        StableSet.class.getPackageName());
        if (!customClass.isRecord) {
            throw new GenerationException(
                    "checking a step log compares states by their record components;"
                            + " declare this class as a record: "
                            + customClass.name);
        }
        return customClass;
    }

    private static CustomClass of(
            String service,
            List<Path> classFolders,
            Path source,
            String text,
            String collectionsPackage)
            throws IOException {
        var sources = Map.of(source.getFileName().toString(), text);
        var options = compilerOptions(classFolders);
        var compilation = InMemory.compile(sources, options);
        if (compilation.errors().isEmpty()) {
            var stableSources =
                    ExactText.withStableCollections(sources, options, collectionsPackage);
            if (!stableSources.equals(sources)) {
                compilation = InMemory.compile(stableSources, options);
            }
        }
        if (!compilation.errors().isEmpty()) {
            throw new GenerationException(
                    compilation.errors().stream()
                            .map(Compiled.Fault::toString)
                            .collect(
                                    Collectors.joining(
                                            "\n", "the custom class does not compile:\n", "")));
        }
        var loader =
                new MemoryLoader(compilation.classes(), GeneratedServers.classLoader(classFolders));
        var implementations = new ArrayList<String>();
        for (var name : compilation.classes().keySet()) {
            if (isImplementation(load(loader, name), load(loader, service))) {
                implementations.add(name);
            }
        }
        if (implementations.size() != 1) {
            throw new GenerationException(
                    ("expected exactly one public implementation of %s with a public"
                                    + " no-argument constructor in %s, but found %s")
                            .formatted(service, source, implementations));
        }
        var name = implementations.getFirst();
        return new CustomClass(service, name, load(loader, name).isRecord(), compilation.classes());
    }

    /// Returns the name of the interface that custom classes must implement for this protocol.
    /// It is the name of the generated file in `META-INF/services`.
    private static String extensionInterface(String protocol, List<Path> classFolders)
            throws IOException {
        var folder = classFolders.getLast().resolve(SERVICES);
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                return files.filter(file -> !file.toString().endsWith(".new"))
                        .findFirst()
                        .orElseThrow()
                        .getFileName()
                        .toString();
            }
        }
        throw new GenerationException(
                "custom classes require a protocol with an extension interface, such"
                        + " as iron-rsl; there is none in "
                        + protocol);
    }

    private static List<String> compilerOptions(List<Path> classFolders) {
        var options = new ArrayList<>(Classpath.options());
        int path = options.indexOf("-classpath") + 1;
        var classPathEntries =
                classFolders.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        options.set(path, classPathEntries + File.pathSeparator + options.get(path));
        return options;
    }

    private static Class<?> load(ClassLoader loader, String name) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot load the compiled class " + name, e);
        }
    }

    private static boolean isImplementation(Class<?> type, Class<?> service) {
        return service.isAssignableFrom(type)
                && Modifier.isPublic(type.getModifiers())
                && !Modifier.isAbstract(type.getModifiers())
                && Arrays.stream(type.getConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0);
    }

    /// Writes the class files and their service provider entry.
    void writeTo(Path folder) throws IOException {
        for (var each : classes.entrySet()) {
            var file = folder.resolve(each.getKey().replace('.', '/') + ".class");
            writeAtomically(file, each.getValue());
        }
        var file = folder.resolve(SERVICES).resolve(service);
        writeAtomically(file, (name + "\n").getBytes(UTF_8));
    }

    /// Writes atomically, because another server may be loading or hashing the same file.
    static void writeAtomically(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        var temporary = Files.write(file.resolveSibling(UUID.randomUUID() + ".new"), bytes);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
