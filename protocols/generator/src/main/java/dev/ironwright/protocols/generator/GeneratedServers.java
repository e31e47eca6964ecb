package dev.ironwright.protocols.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.internal.JavaCommand;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.Server;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/// The compiled server classes of a protocol, ready to start in child JVMs.
///
/// @param code the server code loaded into this JVM, for creating clients and configurations
/// @param places the class folders, in class path order
public record GeneratedServers(HostCode code, List<Path> places) {

    private static final String RESOURCES = "src/main/resources/";

    public GeneratedServers {
        places = List.copyOf(places);
    }

    /// Returns the command that starts a server. Append `--host NAME --config FILE`.
    public List<String> command() {
        var path =
                Stream.concat(
                                places.stream()
                                        .map(classFolder ->
                                                classFolder.toAbsolutePath().toString()),
                                Stream.of(System.getProperty("java.class.path")))
                        .toList();
        return JavaCommand.of(
                List.of("-XX:+UseSerialGC"),
                path,
                Server.class.getName(),
                List.of(code.getClass().getName()));
    }

    /// Returns these servers with a custom implementation of the protocol's extension
    /// interface.
    ///
    /// @param source a Java file with exactly one implementation
    /// @param cache the folder under which the compiled classes are stored
    /// @throws GenerationException if the file does not compile or has no suitable class
    public GeneratedServers with(Path source, Path cache) throws IOException {
        var customClass = CustomClass.of(code.protocol(), places, source);
        var classes = cache.resolve("custom-" + UUID.nameUUIDFromBytes(Files.readAllBytes(source)));
        customClass.writeTo(classes);
        var allFolders = Stream.concat(Stream.of(classes), places.stream()).toList();
        return new GeneratedServers(instantiate(allFolders, code.getClass().getName()), allFolders);
    }

    /// Adds a custom class to the model, as [#with] does to the servers.
    ///
    /// @throws GenerationException if the file does not compile or has no suitable class
    public Loaded extend(Loaded model, Path source, Path cache) throws IOException {
        var customClass = CustomClass.of(code.protocol(), places, source);
        var classes = cache.resolve("model-" + UUID.nameUUIDFromBytes(Files.readAllBytes(source)));
        customClass.recompileForModel(model.model().type(), source).writeTo(classes);
        return Loader.extended(model, classes);
    }

    /// Compiles the project into the given folder.
    ///
    /// @throws GenerationException if the protocol cannot run as a server
    public static GeneratedServers compile(GeneratedProject project, Path classes)
            throws IOException {
        var name =
                project.server()
                        .orElseThrow(() ->
                                new GenerationException(
                                        "servers require messages, serializable state"
                                                + " and action parameters with known ranges; no"
                                                + " server can be generated for "
                                                + project.name()));
        var compilation = InMemory.compile(project.sources());
        if (!compilation.errors().isEmpty()) {
            throw new GenerationException(
                    "the generated code does not compile;"
                            + (" report this generator bug with the model %s and these"
                                            + " errors: %s")
                                    .formatted(project.name(), compilation.errors()));
        }
        for (var each : compilation.classes().entrySet()) {
            var file = classes.resolve(each.getKey().replace('.', '/') + ".class");
            CustomClass.writeAtomically(file, each.getValue());
        }
        for (var each : project.files()) {
            if (each.path().startsWith(RESOURCES)) {
                var file = classes.resolve(each.path().substring(RESOURCES.length()));
                CustomClass.writeAtomically(file, each.text().getBytes(UTF_8));
            }
        }
        return new GeneratedServers(instantiate(List.of(classes), name), List.of(classes));
    }

    /// Generates and compiles a model's servers, or reuses a cached build.
    ///
    /// @param cache the cache folder for all models; its contents are rebuilt if deleted
    /// @throws GenerationException if the protocol cannot be generated or cannot run as a
    ///   server
    public static GeneratedServers cached(Loaded loadedModel, Path cache) throws IOException {
        var name = loadedModel.name().replaceAll("[^\\w-]", "-") + "-" + CacheKey.of(loadedModel);
        var folder = cache.resolve(name);
        var marker = folder.resolve("server");
        if (Files.exists(marker)) {
            var server = Files.readString(marker);
            return new GeneratedServers(instantiate(List.of(folder), server), List.of(folder));
        }
        var project = Generator.generate(loadedModel);
        var servers = compile(project, folder);
        // Write the marker last, so that other processes never use an incomplete build.
        CustomClass.writeAtomically(marker, project.server().orElseThrow().getBytes(UTF_8));
        return servers;
    }

    /// Returns the default cache folder, honoring `XDG_CACHE_HOME` in the given environment.
    public static Path cache(Map<String, String> environment) {
        var home = Path.of(System.getProperty("user.home"), ".cache").toString();
        var caches = environment.getOrDefault("XDG_CACHE_HOME", home);
        return Path.of(caches.isEmpty() ? home : caches, "ironwright", "run");
    }

    private static HostCode instantiate(List<Path> classFolders, String name) throws IOException {
        try {
            return classLoader(classFolders)
                    .loadClass(name)
                    .asSubclass(HostCode.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot instantiate the generated server class " + name, e);
        }
    }

    /// Loads classes from these folders for as long as this process runs.
    static ClassLoader classLoader(List<Path> classFolders) throws IOException {
        var urls = new ArrayList<URL>();
        for (var classFolder : classFolders) {
            urls.add(classFolder.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), HostCode.class.getClassLoader());
    }
}
