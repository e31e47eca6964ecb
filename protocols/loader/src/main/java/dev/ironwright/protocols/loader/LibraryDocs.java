package dev.ironwright.protocols.loader;

import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;

import dev.ironwright.protocols.Protocol;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipFile;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/// Looks up documentation in the sources of the modelling API, which are in its jar, and in the
/// JDK's `src.zip`, if it is installed. Each file is parsed once.
final class LibraryDocs {

    private static final String API_SOURCES_FOLDER = "/META-INF/ironwright/sources/";
    private static final Map<String, Optional<DocIndex>> DOC_INDEXES_BY_FILE =
            new ConcurrentHashMap<>();

    private LibraryDocs() {}

    static Optional<DocIndex.DocEntry> find(Element element, Elements elements) {
        var outermostType = elements.getOutermostTypeElement(element);
        if (outermostType == null) {
            return Optional.empty();
        }
        var moduleName =
                Optional.ofNullable(elements.getModuleOf(outermostType))
                        .map(moduleElement -> moduleElement.getQualifiedName().toString())
                        .orElse("");
        if (!moduleName.isEmpty() && element instanceof TypeElement) {
            // A short prefix matches dozens of JDK classes, and parsing them would take seconds.
            return Optional.empty();
        }
        var sourcePath = outermostType.getQualifiedName().toString().replace('.', '/') + ".java";
        return DOC_INDEXES_BY_FILE
                .computeIfAbsent(
                        sourcePath,
                        _ -> readSource(moduleName, sourcePath).map(LibraryDocs::parseDocIndex))
                .flatMap(docIndex -> docIndex.find(element));
    }

    private static Optional<String> readSource(String moduleName, String sourcePath) {
        try {
            return (moduleName.isEmpty()
                            ? readApiSource(sourcePath)
                            : readJdkSource(moduleName + "/" + sourcePath))
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException _) {
            // Many JDKs come without sources. Completion works without their documentation.
            return Optional.empty();
        }
    }

    private static Optional<byte[]> readApiSource(String sourcePath) throws IOException {
        try (var in = Protocol.class.getResourceAsStream(API_SOURCES_FOLDER + sourcePath)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        }
    }

    private static Optional<byte[]> readJdkSource(String sourcePath) throws IOException {
        var sourceArchive = Path.of(System.getProperty("java.home"), "lib", "src.zip");
        try (var zip = new ZipFile(sourceArchive.toFile())) {
            var entry = zip.getEntry(sourcePath);
            return entry == null
                    ? Optional.empty()
                    : Optional.of(zip.getInputStream(entry).readAllBytes());
        }
    }

    private static DocIndex parseDocIndex(String sourceText) {
        return ResolvedSources.newCompiler()
                .read(
                        List.of(new SourceFile("Library.java", sourceText)),
                        task -> {
                            try {
                                return new DocIndex(
                                        ((JavacTask) task).parse(), DocTrees.instance(task));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }
}
