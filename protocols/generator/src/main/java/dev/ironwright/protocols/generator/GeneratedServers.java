package dev.ironwright.protocols.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.Server;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The servers of a protocol, generated and compiled, as classes that a `java` command can start.
///
/// @param code the same code in this process: clients need it, and whoever writes a configuration
/// @param places the folders with the classes, in the order in which they are looked through
public record GeneratedServers(HostCode code, List<Path> places) {

    private static final String RESOURCES = "src/main/resources/";

    public GeneratedServers {
        places = List.copyOf(places);
    }

    /// Starts a server when `--host NAME --config FILE` is added.
    public List<String> command() {
        var path =
                Stream.concat(
                                places.stream().map(place -> place.toAbsolutePath().toString()),
                                Stream.of(System.getProperty("java.class.path")))
                        .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-cp",
                path,
                Server.class.getName(),
                code.getClass().getName());
    }

    /// The same servers with a class of somebody else's, where the protocol lets others implement an
    /// interface.
    ///
    /// @param source a Java file with one class that implements it
    /// @param cache gets a folder with what it is compiled to
    /// @throws GenerationException when it does not compile, or is no such class
    public GeneratedServers with(Path source, Path cache) throws IOException {
        var custom = CustomClass.of(code.protocol(), places, source);
        var classes = cache.resolve("custom-" + UUID.nameUUIDFromBytes(Files.readAllBytes(source)));
        custom.writeTo(classes);
        var all = Stream.concat(Stream.of(classes), places.stream()).toList();
        return new GeneratedServers(instance(all, code.getClass().getName()), all);
    }

    /// The model that these servers were generated from, with the same class of somebody else's as
    /// [#with].
    ///
    /// @throws GenerationException when it does not compile, or is no such class
    public Loaded extend(Loaded model, Path source, Path cache) throws IOException {
        var custom = CustomClass.of(code.protocol(), places, source);
        var classes = cache.resolve("model-" + UUID.nameUUIDFromBytes(Files.readAllBytes(source)));
        custom.in(model.model().type(), source).writeTo(classes);
        return Loader.extended(model, classes);
    }

    /// Compiles the project into this folder.
    ///
    /// @throws GenerationException when the protocol cannot run outside of the model
    public static GeneratedServers compile(GeneratedProject project, Path classes)
            throws IOException {
        var name =
                project.server()
                        .orElseThrow(() ->
                                new GenerationException(
                                        "the protocol uses what running hosts do not have: model="
                                                + project.name()));
        var compiled = InMemory.compile(project.sources());
        if (!compiled.errors().isEmpty()) {
            throw new GenerationException(
                    "the generated code does not compile, which is a fault of the generator:"
                            + " model=%s errors=%s".formatted(project.name(), compiled.errors()));
        }
        for (var each : compiled.classes().entrySet()) {
            var file = classes.resolve(each.getKey().replace('.', '/') + ".class");
            CustomClass.replace(file, each.getValue());
        }
        for (var each : project.files()) {
            if (each.path().startsWith(RESOURCES)) {
                var file = classes.resolve(each.path().substring(RESOURCES.length()));
                CustomClass.replace(file, each.text().getBytes(UTF_8));
            }
        }
        return new GeneratedServers(instance(List.of(classes), name), List.of(classes));
    }

    /// Compiles the servers of a model into a folder of this one, unless that was done before.
    ///
    /// @param cache for the servers of all models; what is in it may be deleted at any time
    /// @throws GenerationException when the protocol cannot be generated or cannot run
    public static GeneratedServers cached(Loaded loaded, Path cache) throws IOException {
        var name = loaded.name().replaceAll("[^\\w-]", "-") + "-" + CacheKey.of(loaded);
        var folder = cache.resolve(name);
        var mark = folder.resolve("server");
        if (Files.exists(mark)) {
            var server = Files.readString(mark);
            return new GeneratedServers(instance(List.of(folder), server), List.of(folder));
        }
        var project = Generator.generate(loaded);
        var servers = compile(project, folder);
        // Written last, and only then seen by others.
        CustomClass.replace(mark, project.server().orElseThrow().getBytes(UTF_8));
        return servers;
    }

    /// Where the user's caches are.
    ///
    /// @param environment the variables of the process
    public static Path cache(Map<String, String> environment) {
        var home = Path.of(System.getProperty("user.home"), ".cache").toString();
        var caches = environment.getOrDefault("XDG_CACHE_HOME", home);
        return Path.of(caches.isEmpty() ? home : caches, "ironwright", "run");
    }

    private static HostCode instance(List<Path> places, String name) throws IOException {
        try {
            return loader(places)
                    .loadClass(name)
                    .asSubclass(HostCode.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the generated servers cannot be made: " + name, e);
        }
    }

    /// Loads classes from these folders for as long as this process runs.
    static ClassLoader loader(List<Path> places) throws IOException {
        var urls = new ArrayList<URL>();
        for (var place : places) {
            urls.add(place.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), HostCode.class.getClassLoader());
    }
}
