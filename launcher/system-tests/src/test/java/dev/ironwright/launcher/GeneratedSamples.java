package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The code of built-in protocols, generated and compiled once for all tests.
final class GeneratedSamples {

    private record Sample(GeneratedProject project, Compiled compiled) {

        static Sample of(String name) {
            var project = Generator.generate(Loader.load(name));
            return new Sample(project, InMemory.compile(project.sources()));
        }
    }

    private static final Map<String, Sample> ALL = new ConcurrentHashMap<>();

    private GeneratedSamples() {}

    /// @throws dev.ironwright.protocols.generator.GenerationException if the sample is not
    /// supported
    static GeneratedProject of(String name) {
        return sample(name).project;
    }

    private static Sample sample(String name) {
        return ALL.computeIfAbsent(name, Sample::of);
    }

    static Compiled compiled(String name) {
        return sample(name).compiled;
    }

    /// Returns the compiled and loaded server code of a sample.
    static HostCode code(String name) {
        var compiled = compiled(name);
        assertEquals(List.of(), compiled.errors());
        try {
            return new MemoryLoader(compiled.classes(), HostCode.class.getClassLoader())
                    .loadClass(of(name).server().orElseThrow())
                    .asSubclass(HostCode.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
