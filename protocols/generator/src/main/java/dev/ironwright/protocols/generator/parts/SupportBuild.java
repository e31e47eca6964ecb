package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.compile.SupportArchive;
import dev.ironwright.protocols.generator.source.SupportTypes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The step of Ironwright's build that writes the [SupportArchive].
final class SupportBuild {

    private SupportBuild() {}

    /// Compiles and stores the archive.
    ///
    /// @param args the folder of the generator's classes, and the Java release
    public static void main(String[] args) throws IOException {
        var sources = allSources(SupportArchive.PACKAGE, name -> SupportArchive.PREFIX + name);
        SupportArchive.compile(sources, args[1]).install(Path.of(args[0]));
    }

    /// Returns the sources of all support classes, by their names in a project.
    static Map<String, String> allSources(String packageName, UnaryOperator<String> nameInProject) {
        var names = new LinkedHashSet<>(SupportTypes.STANDARD);
        names.addAll(SupportTypes.ACTIONS);
        SupportTypes.ENUMS.forEach(type -> names.add(type.getSimpleName()));
        return RuntimeFiles.sources(names, packageName, nameInProject);
    }
}
