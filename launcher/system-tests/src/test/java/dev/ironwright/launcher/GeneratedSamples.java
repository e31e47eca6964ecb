package dev.ironwright.launcher;

import com.google.gson.Gson;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.testing.SharedFolders;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The code of built-in protocols, generated and compiled once for all tests in all JVMs.
final class GeneratedSamples {

    private static final String PROJECT_FILE = "project.json";
    private static final String CLASS_FOLDER = "classes";

    private static final Map<String, GeneratedProject> PROJECTS = new ConcurrentHashMap<>();
    private static final Map<String, GeneratedServers> SERVERS = new ConcurrentHashMap<>();

    private GeneratedSamples() {}

    /// @throws dev.ironwright.protocols.generator.GenerationException if the sample is not
    /// supported
    static GeneratedProject of(String name) {
        return PROJECTS.computeIfAbsent(name, GeneratedSamples::readProject);
    }

    static GeneratedServers servers(String name) {
        return SERVERS.computeIfAbsent(name, GeneratedSamples::loadServers);
    }

    /// Returns the compiled and loaded server code of a sample.
    static HostCode code(String name) {
        return servers(name).code();
    }

    private static Path folderOf(String name) {
        return SharedFolders.get(
                "export of " + name,
                folder -> {
                    var project = Generator.generate(Loader.load(name));
                    Files.writeString(folder.resolve(PROJECT_FILE), new Gson().toJson(project));
                    if (project.server().isPresent()) {
                        var _ = GeneratedServers.compile(project, folder.resolve(CLASS_FOLDER));
                    }
                });
    }

    private static GeneratedProject readProject(String name) {
        try {
            var json = Files.readString(folderOf(name).resolve(PROJECT_FILE));
            return new Gson().fromJson(json, GeneratedProject.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GeneratedServers loadServers(String name) {
        var classes = folderOf(name).resolve(CLASS_FOLDER);
        try {
            var urls = new URL[] {classes.toUri().toURL()};
            var code =
                    new URLClassLoader(urls, HostCode.class.getClassLoader())
                            .loadClass(of(name).server().orElseThrow())
                            .asSubclass(HostCode.class)
                            .getDeclaredConstructor()
                            .newInstance();
            return new GeneratedServers(code, List.of(classes));
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the servers of " + name, e);
        }
    }
}
