package dev.ironwright.protocols.internal.bytecode;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Defines the code of a model for all bytecode analyses, and caches its parsed class files.
///
/// A *model class* is any class that the model may run, except for those of Ironwright and of
/// the [known libraries][#isKnownLibrary], which the analyses recognize by name. Helpers in
/// other packages and unknown libraries are therefore model classes. So is every class in or
/// below the protocol's package, or defined by the model's own class loader, whatever its name.
///
/// Classes are identified by their internal names. Neither an index nor the class files that it
/// returns are thread-safe.
public final class ModelClassIndex {

    private static final String IRONWRIGHT_PREFIX = "dev/ironwright/";
    private static final String SAMPLES_PREFIX = IRONWRIGHT_PREFIX + "samples/";

    private static final Pattern KNOWN_LIBRARY_PATTERN =
            Pattern.compile(
                    "\\[.*|(javax?|javafx|jdk|sun|com.google|org.(pcollections|junit|jspecify))[./].*");
    private static final Pattern PLATFORM_CLASS_PATTERN =
            Pattern.compile("(java|com/google/common|org/jspecify|dev/ironwright/protocols)/");

    private final ClassLoader loader;
    private final String protocolPackage;
    private final Map<String, Optional<ClassModel>> classFilesByName = new HashMap<>();
    private final Map<String, Optional<Class<?>>> loadedClassesByName = new HashMap<>();

    public ModelClassIndex(Class<?> protocolClass) {
        loader = protocolClass.getClassLoader();
        protocolPackage = protocolClass.getPackageName();
    }

    /// Returns the classes through which the checker enters a model: the protocol, and the
    /// records of its actions, claims, assumptions and step limits.
    public static SortedSet<String> rootClassNames(Model model) {
        var rootClassNames = new TreeSet<>(List.of(ClassFiles.internalName(model.type())));
        model.actions()
                .forEach(action -> rootClassNames.add(ClassFiles.internalName(action.record())));
        model.claims()
                .forEach(claim -> rootClassNames.add(ClassFiles.internalName(claim.record())));
        model.assumptions().forEach(it -> rootClassNames.add(ClassFiles.internalName(it.record())));
        model.limits()
                .forEach(stepConstraint ->
                        rootClassNames.add(ClassFiles.internalName(stepConstraint.record())));
        return rootClassNames;
    }

    /// Returns true for arrays, and for classes of the JDK and of the libraries that come with
    /// Ironwright or its tests. Accepts binary and internal names.
    public static boolean isKnownLibrary(String className) {
        return KNOWN_LIBRARY_PATTERN.matcher(className).matches();
    }

    /// Returns true for classes of `java.*`, Guava, JSpecify and the modelling API, which keep
    /// their behaviour between versions. A checkpoint's code digest covers all other classes,
    /// including the remaining known libraries, so stored digests depend on this list.
    public static boolean isPlatformClass(String className) {
        return PLATFORM_CLASS_PATTERN.matcher(className).lookingAt();
    }

    /// Returns true if a class is in a package or below it. The unnamed package has no
    /// subpackages. Accepts binary and internal names.
    public static boolean isInPackage(String className, String packageName) {
        var binaryName = className.replace('/', '.');
        return packageName.isEmpty()
                ? binaryName.indexOf('.') < 0
                : binaryName.startsWith(packageName + ".");
    }

    /// Returns true if the analyses must read this class when the model refers to it.
    public boolean isModelClass(String className) {
        if (className.startsWith("[") || className.startsWith("java/")) {
            return false;
        }
        return isInPackage(className, protocolPackage)
                || className.startsWith(SAMPLES_PREFIX)
                || !(className.startsWith(IRONWRIGHT_PREFIX) || isKnownLibrary(className))
                || isDefinedByModelLoader(className);
    }

    private boolean isDefinedByModelLoader(String className) {
        return !loader.equals(Protocol.class.getClassLoader())
                && load(className).filter(type -> loader.equals(type.getClassLoader())).isPresent();
    }

    /// Loads a class without initializing it; empty if it is missing or cannot be linked.
    public Optional<Class<?>> load(String className) {
        return loadedClassesByName.computeIfAbsent(className, this::loadUncached);
    }

    private Optional<Class<?>> loadUncached(String className) {
        try {
            return Optional.of(Class.forName(className.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty(); // For example, an optional dependency of a library.
        }
    }

    /// Returns the parsed class file; empty if the model's loader does not provide it.
    public Optional<ClassModel> classFile(String className) {
        return classFilesByName.computeIfAbsent(
                className, _ -> ClassFiles.parse(loader, className));
    }

    /// Returns true if [#classFile] has failed to find a file.
    public boolean hasMissingClassFiles() {
        return classFilesByName.containsValue(Optional.<ClassModel>empty());
    }

    /// Returns the instructions of all methods with this name.
    public Stream<CodeElement> codeOf(MemberName member) {
        return classFile(member.owner()).stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(member.name()))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream);
    }

    /// Returns the members of model classes that the roots use, directly or through other such
    /// members, including the roots.
    ///
    /// @param uses returns the members that one member uses, which sets the precision
    public Set<MemberName> reachableMembers(
            Stream<MemberName> roots, Function<MemberName, Stream<MemberName>> uses) {
        var reached = new HashSet<MemberName>();
        var pending = new ArrayDeque<>(roots.toList());
        while (!pending.isEmpty()) {
            var member = pending.remove();
            if (isModelClass(member.owner()) && reached.add(member)) {
                uses.apply(member).forEach(pending::add);
            }
        }
        return reached;
    }

    /// Returns the class files of the roots, and of all model classes that they depend on,
    /// directly or through other model classes. Missing files are skipped.
    public List<ClassModel> reachableFrom(Collection<String> rootClassNames) {
        var reachableClasses = new ArrayList<ClassModel>();
        var seenClassNames = new HashSet<>(rootClassNames);
        var classesToVisit = new ArrayDeque<>(rootClassNames);
        while (!classesToVisit.isEmpty()) {
            classFile(classesToVisit.remove())
                    .ifPresent(classModel -> {
                        reachableClasses.add(classModel);
                        ClassFiles.dependencies(classModel).stream()
                                .filter(seenClassNames::add)
                                .filter(this::isModelClass)
                                .forEach(classesToVisit::add);
                    });
        }
        return reachableClasses;
    }
}
