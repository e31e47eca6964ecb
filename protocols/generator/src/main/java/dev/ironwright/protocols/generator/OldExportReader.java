package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.parts.Readme;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recovers the facts of an export before 0.5.0, which has no [Export#FILE], from its text.
final class OldExportReader {

    private static final String SOURCES = "src/main/java/";
    private static final Pattern SERVER_HEADER =
            Pattern.compile("\\bimplements\\b[^{;]*\\bHostCode\\b");
    private static final Pattern CLOCK_EPOCH =
            Pattern.compile("clockEpoch\\(\\)\\{returnOptional\\.of\\((\\d{4})\\)");
    private static final Pattern DEFAULTS = Pattern.compile("(?s)\\bPARAMETERS\\s*=.*?\\);\\R");
    private static final Pattern DEFAULT = Pattern.compile("\"([^\"=]+)=([^\"]*)\"");

    private OldExportReader() {}

    /// Omits the start command, the digests and the schema, which only a new export needs.
    static Export read(GeneratedProject project) {
        var server =
                project.files().stream()
                        .filter(it -> it.path().startsWith(SOURCES))
                        .filter(it -> it.path().endsWith("Server.java"))
                        .filter(it -> isServer(Tokens.withoutComments(it.text())))
                        .findFirst()
                        .map(it -> readServer(it, project));
        var codec =
                project.sources().keySet().stream()
                        .filter(path -> path.endsWith("Codec.java"))
                        .map(OldExportReader::className)
                        .filter(name -> !project.types().containsValue(name))
                        .filter(name -> !project.hosts().containsValue(name))
                        .findFirst();
        var obstacle =
                project.file("README.md").filter(_ -> server.isEmpty()).stream()
                        .flatMap(readme -> readme.text().lines())
                        .filter(line -> line.startsWith(Readme.NO_SERVER))
                        .map(line -> line.substring(Readme.NO_SERVER.length()))
                        .map(sentence -> sentence.replaceFirst("\\.$", ""))
                        .findFirst();
        return new Export(codec, server, obstacle);
    }

    private static Export.Server readServer(GeneratedFile file, GeneratedProject project) {
        var code = Tokens.withoutComments(file.text()).replaceAll("\\s+", "");
        return new Export.Server(
                className(file.path()),
                project.sources().values().stream()
                        .anyMatch(it -> it.contains("ReplicatedService.Export")),
                Optional.empty(),
                defaultsOf(file.text()),
                CLOCK_EPOCH
                        .matcher(code)
                        .results()
                        .map(it -> Integer.valueOf(it.group(1)))
                        .findFirst(),
                code.contains("limitsClockSkew(){returntrue;}"),
                Map.of(),
                Map.of());
    }

    private static String className(String path) {
        return path.substring(SOURCES.length(), path.length() - ".java".length()).replace('/', '.');
    }

    private static boolean isServer(String source) {
        return source.contains("HostCode") && SERVER_HEADER.matcher(source).find();
    }

    private static Map<String, String> defaultsOf(String server) {
        var values = new LinkedHashMap<String, String>();
        DEFAULTS.matcher(server)
                .results()
                .flatMap(declaration -> DEFAULT.matcher(declaration.group()).results())
                .forEach(match -> values.put(match.group(1), match.group(2)));
        return values;
    }
}
