package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.model.Model;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A loaded protocol class and all other classes of its model.
public final class ModelClasses {
    private final Class<?> protocolClass;
    private final List<Class<?>> allClasses;

    // Several checks need these two, which take much reflection to compute.
    private final Supplier<UnnestedRecords> unnestedRecords;
    private final Supplier<Model> model;

    private ModelClasses(Class<?> protocolClass, List<Class<?>> allClasses) {
        this.protocolClass = protocolClass;
        this.allClasses = allClasses;
        unnestedRecords = Suppliers.memoize(() -> UnnestedRecords.of(this));
        model = Suppliers.memoize(() -> Model.of(protocolClass, unnestedRecords().includedTypes()));
    }

    public Class<?> protocolClass() {
        return protocolClass;
    }

    public List<Class<?>> allClasses() {
        return allClasses;
    }

    UnnestedRecords unnestedRecords() {
        return unnestedRecords.get();
    }

    /// Loads these classes anew and finds the one that is the model.
    ///
    /// @param modelLocation the file, for messages
    /// @throws LoadException when there is none, or several
    public static ModelClasses of(
            Map<String, byte[]> classFiles, String modelLocation, List<Path> classPath) {
        return of(classFiles, modelLocation, classPath, _ -> true);
    }

    /// Loads the classes of a jar, which may also contain libraries. The model's own classes
    /// are those in the protocol's package and in packages with actions or claims.
    public static ModelClasses ofJar(
            Map<String, byte[]> classFiles, String modelLocation, List<Path> classPath) {
        var uninstrumentedClasses = of(classFiles, modelLocation, classPath, _ -> false);
        var isInModelPackage =
                uninstrumentedClasses.allClasses.stream()
                        .filter(UnnestedRecords::isModelElement)
                        .map(Class::getPackageName)
                        .distinct()
                        .map(ModelClasses::inPackageFilter)
                        .reduce(
                                inPackageFilter(
                                        uninstrumentedClasses.protocolClass.getPackageName()),
                                Predicate::or);
        var classes = of(classFiles, modelLocation, classPath, isInModelPackage);
        var ownClasses =
                classes.allClasses.stream()
                        .filter(type -> isInModelPackage.test(type.getName()))
                        .toList();
        return new ModelClasses(classes.protocolClass, ownClasses);
    }

    /// Reloads a protocol. The classes around it, such as a test, and the other protocols nested in
    /// those are not part of its model.
    ///
    /// @param modelClassNames the names of the classes that may belong to the model
    /// @param originalProtocol as it is loaded now
    public static ModelClasses of(
            Map<String, byte[]> classFiles,
            Set<String> modelClassNames,
            Class<?> originalProtocol) {
        var loadedClasses =
                loadClasses(
                        Maps.filterKeys(classFiles, modelClassNames::contains),
                        new ModelClassLoader(classFiles, _ -> true),
                        new ArrayList<>());
        var protocolClass =
                loadedClasses.stream()
                        .filter(type -> type.getName().equals(originalProtocol.getName()))
                        .findFirst()
                        .orElseThrow(() ->
                                new LoadException(
                                        "cannot find the class file of "
                                                + originalProtocol.getName()));
        return new ModelClasses(
                protocolClass,
                loadedClasses.stream().filter(type -> !isTestCode(type, protocolClass)).toList());
    }

    private static boolean isTestCode(Class<?> type, Class<?> protocolClass) {
        if (type.getNestHost() != protocolClass.getNestHost()) {
            return false;
        }
        var enclosingClasses =
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass).toList();
        return enclosingClasses.stream()
                        .noneMatch(enclosingClass -> enclosingClass.isAssignableFrom(protocolClass))
                && (protocolClass.getName().startsWith(type.getName() + "$")
                        || enclosingClasses.stream()
                                .anyMatch(enclosingClass ->
                                        enclosingClass.isAnonymousClass()
                                                || enclosingClass.isLocalClass()
                                                || (Protocol.class.isAssignableFrom(enclosingClass)
                                                        && !Specification.class.isAssignableFrom(
                                                                enclosingClass))));
    }

    /// Returns a predicate for the names of classes in a package and its subpackages.
    public static Predicate<String> inPackageFilter(String packageName) {
        return className -> ModelClassIndex.isInPackage(className, packageName);
    }

    private static ModelClasses of(
            Map<String, byte[]> classFiles,
            String modelLocation,
            List<Path> classPath,
            Predicate<String> isModelClass) {
        var loadFailures = new ArrayList<String>();
        var classes =
                loadClasses(
                        classFiles,
                        new ModelClassLoader(classFiles, isModelClass, classPath),
                        loadFailures);
        return new ModelClasses(selectProtocol(classes, loadFailures, modelLocation), classes);
    }

    /// Loads the given classes without initializing them.
    ///
    /// @param loadFailures receives the names of the classes that cannot be loaded
    private static List<Class<?>> loadClasses(
            Map<String, byte[]> classFiles, ClassLoader loader, List<String> loadFailures) {
        var classes = new ArrayList<Class<?>>();
        for (var className : classFiles.keySet().stream().sorted().toList()) {
            try {
                classes.add(Class.forName(className, false, loader));
            } catch (ClassNotFoundException | LinkageError e) {
                loadFailures.add(className + " (" + e.getMessage() + ")");
            }
        }
        return List.copyOf(classes);
    }

    public Model buildModel() {
        return model.get();
    }

    private static Class<?> selectProtocol(
            List<Class<?>> classes, List<String> loadFailures, String modelLocation) {
        var protocols =
                preferredProtocols(
                        classes.stream().filter(ModelClasses::isProtocol).toList(), modelLocation);
        if (protocols.size() == 1) {
            return protocols.getFirst();
        }
        var protocolNames = protocols.stream().map(Class::getName).toList();
        var problem =
                protocolNames.isEmpty()
                        ? "no class implements Protocol (classes found: %s%s);"
                                        .formatted(
                                                classes.size(), describeLoadFailures(loadFailures))
                                + " write `public final class … implements Protocol<Bounds>`"
                        : "the model contains several protocols: %s; load them one at a time"
                                .formatted(protocolNames);
        throw new LoadException(
                "cannot determine which protocol to load from " + modelLocation,
                List.of(Diagnostic.of(modelLocation, problem)));
    }

    /// Narrows down which of several protocol classes to load. Returns the class that is named
    /// after the model's file, if there is exactly one. Otherwise returns those that do not
    /// implement `Specification`, or all of them if they all do.
    private static List<Class<?>> preferredProtocols(
            List<Class<?>> protocols, String modelLocation) {
        var fileName = String.valueOf(Path.of(modelLocation).getFileName());
        var protocolsNamedAfterFile =
                protocols.stream()
                        .filter(type -> FileNames.isSourceOf(fileName, type.getSimpleName()))
                        .toList();
        var implementations =
                protocols.stream()
                        .filter(type -> !Specification.class.isAssignableFrom(type))
                        .toList();
        return protocolsNamedAfterFile.size() == 1
                ? protocolsNamedAfterFile
                : implementations.isEmpty() ? protocols : implementations;
    }

    private static String describeLoadFailures(List<String> loadFailures) {
        return loadFailures.isEmpty() ? "" : "; failed to load: " + loadFailures;
    }

    static boolean isProtocol(Class<?> type) {
        return Protocol.class.isAssignableFrom(type)
                && !type.isInterface()
                && !Modifier.isAbstract(type.getModifiers());
    }
}
