package dev.ironwright.protocols.internal.bytecode;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.ClassModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Defines the code of a model for all bytecode analyses, and caches its parsed class files.
///
/// A *model class* is any class that the model may run, except for those of Ironwright and of
/// the [known libraries][#isKnownLibrary], which the analyses recognize by name. Helpers in
/// other packages and unknown libraries are therefore model classes. So is every class in or
/// below the protocol's package, or defined by the model's own class loader, whatever its name.
///
/// Classes are identified by their internal names. Neither an index nor the class files that it
/// returns are thread-safe.
public final class ClassIndex {

    private static final String IRONWRIGHT = "dev/ironwright/";
    private static final String SAMPLES = IRONWRIGHT + "samples/";

    private static final Pattern KNOWN_LIBRARY =
            Pattern.compile(
                    "\\[.*|(javax?|javafx|jdk|sun|com.google|org.(pcollections|junit|jspecify))[./].*");
    private static final Pattern PLATFORM =
            Pattern.compile("(java|com/google/common|org/jspecify|dev/ironwright/protocols)/");

    private final ClassLoader loader;
    private final String protocolPackage;
    private final Map<String, Optional<ClassModel>> files = new HashMap<>();
    private final Map<String, Optional<Class<?>>> classes = new HashMap<>();

    public ClassIndex(Class<?> protocol) {
        loader = protocol.getClassLoader();
        protocolPackage = protocol.getPackageName();
    }

    /// Returns the classes through which the checker enters a model: the protocol, and the
    /// records of its actions, claims and step limits.
    public static SortedSet<String> roots(Model model) {
        var roots = new TreeSet<>(List.of(ClassFiles.internalName(model.type())));
        model.actions().forEach(action -> roots.add(ClassFiles.internalName(action.record())));
        model.claims().forEach(claim -> roots.add(ClassFiles.internalName(claim.record())));
        model.limits().forEach(limit -> roots.add(ClassFiles.internalName(limit.record())));
        return roots;
    }

    /// Returns true for arrays, and for classes of the JDK and of the libraries that come with
    /// Ironwright or its tests. Accepts binary and internal names.
    public static boolean isKnownLibrary(String name) {
        return KNOWN_LIBRARY.matcher(name).matches();
    }

    /// Returns true for classes of `java.*`, Guava, JSpecify and the modelling API, which keep
    /// their behaviour between versions. A checkpoint's code digest covers all other classes,
    /// including the remaining known libraries, so stored digests depend on this list.
    public static boolean isPlatform(String name) {
        return PLATFORM.matcher(name).lookingAt();
    }

    /// Returns true if a class is in a package or below it. The unnamed package has no
    /// subpackages. Accepts binary and internal names.
    public static boolean isInPackage(String name, String packageName) {
        var binaryName = name.replace('/', '.');
        return packageName.isEmpty()
                ? binaryName.indexOf('.') < 0
                : binaryName.startsWith(packageName + ".");
    }

    /// Returns true if the analyses must read this class when the model refers to it.
    public boolean isModelClass(String name) {
        if (name.startsWith("[") || name.startsWith("java/")) {
            return false;
        }
        return isInPackage(name, protocolPackage)
                || name.startsWith(SAMPLES)
                || !(name.startsWith(IRONWRIGHT) || isKnownLibrary(name))
                || isDefinedByModelLoader(name);
    }

    private boolean isDefinedByModelLoader(String name) {
        return !loader.equals(Protocol.class.getClassLoader())
                && load(name).filter(type -> loader.equals(type.getClassLoader())).isPresent();
    }

    /// Loads a class without initializing it; empty if it is missing or cannot be linked.
    public Optional<Class<?>> load(String name) {
        return classes.computeIfAbsent(name, this::loadUncached);
    }

    private Optional<Class<?>> loadUncached(String name) {
        try {
            return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty(); // For example, an optional dependency of a library.
        }
    }

    /// Returns the parsed class file; empty if the model's loader does not provide it.
    public Optional<ClassModel> classFile(String name) {
        return files.computeIfAbsent(name, _ -> ClassFiles.parse(loader, name));
    }

    /// Returns true if [#classFile] has failed to find a file.
    public boolean hasMissingClassFiles() {
        return files.containsValue(Optional.<ClassModel>empty());
    }

    /// Returns the class files of the roots, and of all model classes that they depend on,
    /// directly or through other model classes. Missing files are skipped.
    public List<ClassModel> reachableFrom(Collection<String> roots) {
        var reachable = new ArrayList<ClassModel>();
        var seen = new HashSet<>(roots);
        var pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            classFile(pending.remove())
                    .ifPresent(file -> {
                        reachable.add(file);
                        ClassFiles.dependencies(file).stream()
                                .filter(seen::add)
                                .filter(this::isModelClass)
                                .forEach(pending::add);
                    });
        }
        return reachable;
    }
}
