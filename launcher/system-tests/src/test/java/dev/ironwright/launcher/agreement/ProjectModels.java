package dev.ironwright.launcher.agreement;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Finds the models of the project: the classes of the tests and samples, and the complete sources in
/// the tests' text blocks, the manual and the course.
final class ProjectModels {

    private static final Path ROOT = Path.of(System.getProperty("tests.root"));
    private static final String PROTOCOL = Protocol.class.getName().replace('.', '/');
    private static final Pattern BLOCK =
            Pattern.compile("(?s)\"\"\"\n(.*?)\"\"\"|```java\n(.*?)```");
    private static final Pattern DECLARATION = Pattern.compile("class (\\w+) implements Protocol<");

    /// Its claims keep state on purpose, so that no two searches can agree.
    private static final String IMPURE_MODEL =
            "dev.ironwright.invariants.claims.CacheAuditTest$ImpureClaims";

    private ProjectModels() {}

    /// A model, which may be invalid on purpose, or only a template.
    record Candidate(String name, Supplier<Model> model) {

        /// Returns the model at its default bounds, or empty if the product rejects it.
        Optional<Instance> load() {
            try {
                return Optional.of(model.get().within(Map.of(), Optional.empty()));
            } catch (MistakeException | LoadException _) {
                return Optional.empty();
            }
        }
    }

    static List<Candidate> all() throws IOException {
        var models = new ArrayList<Candidate>();
        addClasses(models);
        for (var file :
                filesIn(
                        ROOT,
                        ".*/src/test/java/.*\\.java|(docs|course|samples)/.*\\.md|README\\.md")) {
            for (var block : BLOCK.matcher(Files.readString(file)).results().toList()) {
                var text = block.group(1) != null ? block.group(1) : block.group(2);
                addSource(ROOT.relativize(file).toString(), text, models);
            }
        }
        for (var file : filesIn(ROOT, "(course|samples/(?!src/)|.*/src/test/resources).*\\.java")) {
            addSource(ROOT.relativize(file).toString(), Files.readString(file), models);
        }
        return models;
    }

    private static void addSource(String origin, String text, List<Candidate> models) {
        var declaration = DECLARATION.matcher(text);
        if (declaration.find() && text.contains("import dev.ironwright.protocols.")) {
            var file = new SourceFile(declaration.group(1) + ".java", text);
            models.add(
                    new Candidate(
                            file.name() + " in " + origin,
                            () -> Loader.compile(List.of(file)).model()));
        }
    }

    private static void addClasses(List<Candidate> models) throws IOException {
        List<Path> folders;
        try (var paths =
                Files.find(
                        ROOT,
                        4,
                        (it, _) ->
                                it.endsWith("target/test-classes")
                                        || it.endsWith("samples/target/classes"))) {
            folders =
                    paths.filter(it -> !it.startsWith(ROOT.resolve("launcher/spark")))
                            .sorted()
                            .toList();
        }
        var urls = new ArrayList<URL>();
        for (var folder : folders) {
            urls.add(folder.toUri().toURL());
        }
        var loader = new SamplesFirstLoader(urls);
        for (var folder : folders) {
            for (var file : filesIn(folder, ".*\\.class")) {
                var type = ClassFile.of().parse(file);
                if (type.interfaces().stream()
                        .anyMatch(it -> it.asInternalName().equals(PROTOCOL))) {
                    var name = type.thisClass().asInternalName().replace('/', '.');
                    if (!name.equals(IMPURE_MODEL)) {
                        models.add(new Candidate(name, () -> Model.of(load(name, loader))));
                    }
                }
            }
        }
    }

    private static Class<?> load(String name, ClassLoader loader) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /// Loads the samples together with their tests, which use package-private types.
    private static final class SamplesFirstLoader extends URLClassLoader {

        SamplesFirstLoader(List<URL> urls) {
            super(urls.toArray(URL[]::new), ProjectModels.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve)
                throws ClassNotFoundException {
            if (!name.startsWith("dev.ironwright.samples.")) {
                return super.loadClass(name, resolve);
            }
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    /// Returns the files whose relative path matches, except for build output.
    private static List<Path> filesIn(Path folder, String regex) throws IOException {
        var pattern = Pattern.compile("(?!.*\\btarget/)(" + regex + ")");
        try (var files = Files.walk(folder)) {
            return files.filter(it ->
                            pattern.matcher(folder.relativize(it).toString().replace('\\', '/'))
                                    .matches())
                    .sorted()
                    .toList();
        }
    }
}
