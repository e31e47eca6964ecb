package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.source.SharedSources;

/// Supplies the files that a generated project needs as a repository of its own.
public final class RepositoryFiles {

    public static final String GITIGNORE = ".gitignore";

    /// Not `LICENSE`, which would seem to cover the whole project.
    static final String LICENCE = "LICENSE-ironwright.txt";

    private static final String RESOURCES = "/dev/ironwright/protocols/generator/export/";

    private RepositoryFiles() {}

    static String gitignoreText(boolean hasServers) {
        var buildOutput = "/target/\n";
        return hasServers
                ? buildOutput + "\n# The servers' data directories and TLS keys\n/data/\n*.key\n"
                : buildOutput;
    }

    static String licenceText(Class<?> protocolClass) {
        boolean isSample = protocolClass.getName().startsWith("dev.ironwright.samples.");
        return SharedSources.readResource(RESOURCES + "NOTICE.txt")
                + (isSample ? SharedSources.readResource(RESOURCES + "SAMPLES.txt") : "")
                + "\n"
                + SharedSources.readResource(RESOURCES + "LICENSE.txt");
    }
}
