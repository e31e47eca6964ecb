package dev.ironwright.protocols.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.generator.compile.Classpath;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.ExactText;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.internal.FileNames;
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
/// @param serviceName the name of the interface
/// @param className the name of the implementing class
/// @param bytecodeByName the bytecode of all classes in the file, by binary name
record CustomExtensionClass(
        String serviceName,
        String className,
        boolean isRecord,
        Map<String, byte[]> bytecodeByName) {

    private static final String SERVICES_FOLDER = "META-INF/services";

    /// Compiles a file.
    ///
    /// @param protocolName the name of the protocol whose code is in these folders
    static CustomExtensionClass compile(
            String protocolName, List<Path> classFolders, Path sourceFile) throws IOException {
        var serviceName = extensionInterfaceName(protocolName, classFolders);
        if (!Files.isRegularFile(sourceFile)) {
            throw new GenerationException("no such file: " + sourceFile);
        }
        var collectionsPackage =
                serviceName.substring(0, serviceName.lastIndexOf('.')) + ".runtime";
        return compile(
                serviceName,
                classFolders,
                sourceFile,
                TextFile.read(sourceFile),
                collectionsPackage);
    }

    /// Recompiles the class against the model's version of the interface.
    CustomExtensionClass recompileForModel(Class<?> modelClass, Path sourceFile)
            throws IOException {
        if (!Protocol.class.getClassLoader().equals(modelClass.getClassLoader())) {
            throw new GenerationException(
                    "checking a step log with a custom class requires a built-in"
                            + " protocol without a variant, but the model is "
                            + modelClass.getSimpleName());
        }
        int packageEndIndex = serviceName.lastIndexOf('.');
        var generatedPackagePattern =
                Pattern.compile(
                        "(?<![\\w.])%s(?=\\s*[.;])"
                                .formatted(serviceName.substring(0, packageEndIndex)));
        var sourceText =
                generatedPackagePattern
                        .matcher(TextFile.read(sourceFile))
                        .replaceAll(modelClass.getPackageName());
        var customClass =
                compile(
                        modelClass.getPackageName() + serviceName.substring(packageEndIndex),
                        List.of(
                                Classpath.locationOf(modelClass),
                                Classpath.locationOf(Protocol.class)),
                        sourceFile,
                        sourceText,
                        StableSet.class.getPackageName());
        if (!customClass.isRecord) {
            throw new GenerationException(
                    "checking a step log compares states by their record components;"
                            + " declare this class as a record: "
                            + customClass.className);
        }
        return customClass;
    }

    private static CustomExtensionClass compile(
            String serviceName,
            List<Path> classFolders,
            Path sourceFile,
            String sourceText,
            String collectionsPackage)
            throws IOException {
        // The compiler accepts only a lowercase extension.
        var baseName = FileNames.withoutExtension(sourceFile.getFileName().toString(), ".java");
        var sources = Map.of(baseName + ".java", sourceText);
        var compilerOptions = compilerOptions(classFolders);
        var compilation = InMemory.compile(sources, compilerOptions);
        if (compilation.errors().isEmpty()) {
            var stableCollectionSources =
                    ExactText.withStableCollections(sources, compilerOptions, collectionsPackage);
            if (!stableCollectionSources.equals(sources)) {
                compilation = InMemory.compile(stableCollectionSources, compilerOptions);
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
                new MemoryLoader(
                        compilation.classes(), GeneratedServers.newClassLoader(classFolders));
        var implementations = new ArrayList<String>();
        for (var className : compilation.classes().keySet()) {
            if (isImplementation(loadClass(loader, className), loadClass(loader, serviceName))) {
                implementations.add(className);
            }
        }
        if (implementations.size() != 1) {
            throw new GenerationException(
                    ("expected exactly one public implementation of %s with a public"
                                    + " no-argument constructor in %s, but found %s")
                            .formatted(serviceName, sourceFile, implementations));
        }
        var className = implementations.getFirst();
        return new CustomExtensionClass(
                serviceName,
                className,
                loadClass(loader, className).isRecord(),
                compilation.classes());
    }

    /// Returns the name of the interface that users implement to plug their own classes into
    /// the generated protocol. The name is taken from the service file that the generator
    /// wrote to `META-INF/services`.
    private static String extensionInterfaceName(String protocolName, List<Path> classFolders)
            throws IOException {
        var servicesFolder = classFolders.getLast().resolve(SERVICES_FOLDER);
        if (Files.isDirectory(servicesFolder)) {
            try (var files = Files.list(servicesFolder)) {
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
                        + protocolName);
    }

    private static List<String> compilerOptions(List<Path> classFolders) {
        var compilerOptions = new ArrayList<>(Classpath.options());
        int classPathIndex = compilerOptions.indexOf("-classpath") + 1;
        var classPathEntries =
                classFolders.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        compilerOptions.set(
                classPathIndex,
                classPathEntries + File.pathSeparator + compilerOptions.get(classPathIndex));
        return compilerOptions;
    }

    private static Class<?> loadClass(ClassLoader loader, String className) {
        try {
            return loader.loadClass(className);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot load the compiled class " + className, e);
        }
    }

    private static boolean isImplementation(Class<?> type, Class<?> serviceInterface) {
        return serviceInterface.isAssignableFrom(type)
                && Modifier.isPublic(type.getModifiers())
                && !Modifier.isAbstract(type.getModifiers())
                && Arrays.stream(type.getConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0);
    }

    /// Writes the class files and their service provider entry.
    void writeTo(Path folder) throws IOException {
        for (var classEntry : bytecodeByName.entrySet()) {
            var file = folder.resolve(classEntry.getKey().replace('.', '/') + ".class");
            writeAtomically(file, classEntry.getValue());
        }
        var file = folder.resolve(SERVICES_FOLDER).resolve(serviceName);
        writeAtomically(file, (className + "\n").getBytes(UTF_8));
    }

    /// Writes atomically, because another server may be loading or hashing the same file.
    static void writeAtomically(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        var tempFile = Files.write(file.resolveSibling(UUID.randomUUID() + ".new"), bytes);
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
