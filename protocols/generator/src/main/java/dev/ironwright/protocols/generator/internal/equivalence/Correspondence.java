package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.runtime.internal.host.ModelConditions;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The two programs, and the pairs of classes that should be equal.
final class Correspondence {

    private static final String API_PACKAGE = "dev.ironwright.protocols.";

    /// The support classes whose objects the checker builds or examines.
    private static final List<String> INTERPRETED_TYPES =
            List.of(
                    "Outcome",
                    "Outcome$Skip",
                    "Outcome$Stay",
                    "Outcome$Move",
                    "Outcome$OneOf",
                    "Outcome$Send",
                    "Packet",
                    "HostId");

    final Model protocol;
    final CodeProver.Names names;
    final Program model;
    final Program export;

    /// The export's copy of each class of the model.
    final Map<Class<?>, Class<?>> copies = new LinkedHashMap<>();

    /// The export's simple name of each type that has another, by shared descriptor.
    final Map<String, String> renamedTypes = new TreeMap<>();

    private final String supportPackage;
    private final Map<String, byte[]> modelFiles;
    private final Map<String, byte[]> exportFiles;
    private final Map<String, String> originalNames = new HashMap<>();
    private final Supplier<Boolean> hasIdentities = Suppliers.memoize(this::registersConstants);
    private final Supplier<List<Class<?>>> exportClasses =
            Suppliers.memoize(this::loadExportClasses);

    Correspondence(Model protocol, Map<String, byte[]> exportFiles, CodeProver.Names names) {
        this.protocol = protocol;
        this.names = names;
        this.exportFiles = exportFiles;
        modelFiles = ClassFileLoader.checkedClassesOf(protocol.type());
        supportPackage =
                names.hosts().values().iterator().next().replaceFirst("[^.]*$", "runtime.");
        var modelLoader = new ClassFileLoader(modelFiles, protocol.type().getClassLoader());
        model = new Program(modelLoader, this::isInModel, this::nameInModel);
        export =
                new Program(
                        new ClassFileLoader(exportFiles, Model.class.getClassLoader()),
                        this::isInExport,
                        this::nameInExport);
        new TreeMap<>(names.types())
                .forEach((original, copy) ->
                        export.find(copy)
                                .filter(export::owns)
                                .ifPresent(it -> copies.put(model.load(original), it)));
        pairLocalClasses();
        copies.forEach((original, copy) -> originalNames.put(copy.getName(), original.getName()));
        if (originalNames.size() != copies.size()) {
            throw new UnsupportedCodeException("two classes have the same copy");
        }
        copies.forEach((original, copy) -> {
            model.name(original);
            export.name(copy);
            if (!original.getSimpleName().equals(copy.getSimpleName()) && copy.isRecord()) {
                renamedTypes.put(model.descriptor(original), original.getSimpleName());
            }
        });
        for (var name : INTERPRETED_TYPES) {
            model.name(model.load(API_PACKAGE + name));
            export.find(supportPackage + name)
                    .or(() -> export.find(supportPackage + "Host" + name))
                    .ifPresent(export::name);
        }
    }

    /// A built-in model was rewritten when it was built, and has no class files of its own.
    private boolean isInModel(String name) {
        return modelFiles.containsKey(name)
                || name.equals(ConnectionReset.class.getName())
                || name.startsWith("dev.ironwright.samples.")
                || (modelFiles.isEmpty()
                        && name.startsWith(protocol.type().getPackageName() + "."));
    }

    private boolean isInExport(String name) {
        return exportFiles.containsKey(name) && !name.startsWith(supportPackage);
    }

    private String nameInModel(String name) {
        if (isInModel(name) || !name.startsWith(API_PACKAGE)) {
            return name;
        }
        var simpleName = name.substring(name.lastIndexOf('.') + 1);
        return "api."
                + switch (simpleName) {
                    case "Action" -> "Rule";
                    case "Faults$Partition", "Shape$Form" -> TermText.simpleName(simpleName);
                    default -> simpleName;
                };
    }

    /// A support class has the prefix `Host` if a class of the model has its name.
    private String nameInExport(String name) {
        if (name.startsWith(supportPackage)) {
            return "api."
                    + name.substring(supportPackage.length())
                            .replaceFirst("^Host(?!(Id|Action)($|\\$))", "");
        }
        return isInExport(name) ? originalNames.getOrDefault(name, "export." + name) : name;
    }

    /// Guesses the copies of anonymous and local classes, and of verbatim actions.
    private void pairLocalClasses() {
        var actions = protocol.actions().stream().map(it -> it.record().getName()).toList();
        var originals =
                nestsOf(Stream.concat(copies.keySet().stream(), actions.stream().map(model::load)));
        var candidates =
                nestsOf(Stream.concat(copies.values().stream(), exportClasses.get().stream()));
        for (var copy : candidates) {
            if (copy.getEnclosingClass() == null
                    || copy.isSynthetic()
                    || copies.containsValue(copy)) {
                continue;
            }
            var similar =
                    originals.stream()
                            .filter(it ->
                                    localName(it).equals(localName(copy))
                                            && !copies.containsKey(it))
                            .toList();
            if (similar.size() == 1) {
                copies.put(similar.getFirst(), copy);
            }
        }
    }

    private static List<Class<?>> nestsOf(Stream<Class<?>> types) {
        return types.map(Class::getNestHost)
                .distinct()
                .flatMap(it -> Stream.of(it.getNestMembers()))
                .toList();
    }

    private static String localName(Class<?> type) {
        return type.isAnonymousClass()
                ? type.getName().replaceFirst(".*[.$](?=[^.$]+\\$\\d+$)", "")
                : type.getSimpleName();
    }

    private List<Class<?>> loadExportClasses() {
        return exportFiles.keySet().stream()
                .filter(this::isInExport)
                .sorted()
                .flatMap(it -> export.find(it).stream())
                .filter(it -> !ModelConditions.declares(it))
                .toList();
    }

    /// Returns the methods of the export that may be copies of a method of the model. A static
    /// method may have moved to another class.
    List<MethodCode> counterpartsOf(MethodCode code) {
        var signature = model.signature(code.name, code.type);
        var owners =
                code.isStatic()
                        ? exportClasses.get().stream()
                        : Stream.<Class<?>>ofNullable(copies.get(code.owner));
        return owners.flatMap(it -> Stream.ofNullable(export.declaredCode(it).get(signature)))
                .map(Supplier::get)
                .toList();
    }

    /// Returns true for the export's class of a role.
    boolean isHost(Class<?> type) {
        return names.hosts().containsValue(type.getName())
                && export.find(type.getName()).equals(Optional.of(type));
    }

    boolean isState(String sharedName) {
        return names.hosts().containsKey(sharedName);
    }

    /// Returns true if `==` in the model can distinguish a constant from an equal value.
    boolean hasConstantsWithIdentity() {
        return hasIdentities.get();
    }

    private boolean registersConstants() {
        return modelFiles.isEmpty()
                || modelFiles.keySet().stream()
                        .flatMap(it -> model.code(model.load(it), "<clinit>()V").stream())
                        .flatMap(it -> it.instructions.stream())
                        .anyMatch(it ->
                                it instanceof InvokeInstruction call
                                        && call.name().equalsString("register"));
    }

    /// Defines classes from their files, and serves the same files to the checker.
    private static final class ClassFileLoader extends ClassLoader {

        private final Map<String, byte[]> files;

        ClassFileLoader(Map<String, byte[]> files, ClassLoader parent) {
            super(parent);
            this.files = files;
        }

        /// Returns a model's classes as a search runs them, without the rewritings for speed.
        static Map<String, byte[]> checkedClassesOf(Class<?> protocol) {
            var classes = new HashMap<String, byte[]>();
            if (protocol.getClassLoader() instanceof ModelClassLoader loader) {
                for (var name : loader.overflowCheckedClassNames()) {
                    try (var in =
                            loader.getResourceAsStream(name.replace('.', '/') + ".rewritten")) {
                        classes.put(name, Objects.requireNonNull(in).readAllBytes());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
            return classes;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            var bytes = files.get(name);
            if (bytes == null) {
                return super.loadClass(name, resolve);
            }
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String path) {
            var bytes = files.get(path.replaceFirst("\\.class$", "").replace('/', '.'));
            return bytes == null
                    ? super.getResourceAsStream(path)
                    : new ByteArrayInputStream(bytes);
        }
    }
}
