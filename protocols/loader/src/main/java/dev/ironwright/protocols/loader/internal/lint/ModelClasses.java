package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;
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
import java.util.stream.Stream;

/// A loaded protocol class and all other classes of its model.
public record ModelClasses(Class<?> protocol, List<Class<?>> all) {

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
        var uninstrumented = of(classFiles, modelLocation, classPath, _ -> false);
        var isInModelPackage =
                uninstrumented.all.stream()
                        .filter(UnnestedRecords::isPart)
                        .map(Class::getPackageName)
                        .distinct()
                        .map(ModelClasses::isIn)
                        .reduce(isIn(uninstrumented.protocol.getPackageName()), Predicate::or);
        var classes = of(classFiles, modelLocation, classPath, isInModelPackage);
        var ownClasses =
                classes.all.stream().filter(type -> isInModelPackage.test(type.getName())).toList();
        return new ModelClasses(classes.protocol, ownClasses);
    }

    /// Reloads a protocol. The classes around it, such as a test, and the other protocols nested in
    /// those are not part of its model.
    ///
    /// @param model the names of the classes that may belong to the model
    /// @param protocol as it is loaded now
    public static ModelClasses of(
            Map<String, byte[]> classFiles, Set<String> model, Class<?> protocol) {
        var loadedClasses =
                load(
                        Maps.filterKeys(classFiles, model::contains),
                        new ModelClassLoader(classFiles, _ -> true),
                        new ArrayList<>());
        var protocolClass =
                loadedClasses.stream()
                        .filter(type -> type.getName().equals(protocol.getName()))
                        .findFirst()
                        .orElseThrow(() ->
                                new LoadException(
                                        "cannot find the class file of " + protocol.getName()));
        return new ModelClasses(
                protocolClass,
                loadedClasses.stream().filter(type -> !isTestCode(type, protocolClass)).toList());
    }

    private static boolean isTestCode(Class<?> type, Class<?> protocol) {
        if (type.getNestHost() != protocol.getNestHost()) {
            return false;
        }
        var enclosingClasses =
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass).toList();
        return enclosingClasses.stream().noneMatch(each -> each.isAssignableFrom(protocol))
                && (protocol.getName().startsWith(type.getName() + "$")
                        || enclosingClasses.stream()
                                .anyMatch(each ->
                                        each.isAnonymousClass()
                                                || each.isLocalClass()
                                                || (Protocol.class.isAssignableFrom(each)
                                                        && !Specification.class.isAssignableFrom(
                                                                each))));
    }

    /// Returns a predicate for the names of classes in a package and its subpackages.
    public static Predicate<String> isIn(String packageName) {
        return name -> ClassIndex.isInPackage(name, packageName);
    }

    private static ModelClasses of(
            Map<String, byte[]> classFiles,
            String modelLocation,
            List<Path> classPath,
            Predicate<String> isModel) {
        var loadFailures = new ArrayList<String>();
        var classes =
                load(
                        classFiles,
                        new ModelClassLoader(classFiles, isModel, classPath),
                        loadFailures);
        return new ModelClasses(protocol(classes, loadFailures, modelLocation), classes);
    }

    /// Loads the given classes without initializing them.
    ///
    /// @param loadFailures receives the names of the classes that cannot be loaded
    private static List<Class<?>> load(
            Map<String, byte[]> classFiles, ClassLoader loader, List<String> loadFailures) {
        var classes = new ArrayList<Class<?>>();
        for (var name : classFiles.keySet().stream().sorted().toList()) {
            try {
                classes.add(Class.forName(name, false, loader));
            } catch (ClassNotFoundException | LinkageError e) {
                loadFailures.add(name + " (" + e.getMessage() + ")");
            }
        }
        return List.copyOf(classes);
    }

    public Model model() {
        return Model.of(protocol, UnnestedRecords.of(this).included());
    }

    private static Class<?> protocol(
            List<Class<?>> classes, List<String> loadFailures, String modelLocation) {
        var protocols =
                narrowDown(
                        classes.stream().filter(ModelClasses::isProtocol).toList(), modelLocation);
        if (protocols.size() == 1) {
            return protocols.getFirst();
        }
        var names = protocols.stream().map(Class::getName).toList();
        var rule =
                names.isEmpty()
                        ? "no class implements Protocol (classes found: %d%s);"
                                        .formatted(
                                                classes.size(), describeLoadFailures(loadFailures))
                                + " write `public final class … implements Protocol<Bounds>`"
                        : "the model contains several protocols: %s; load them one at a time"
                                .formatted(names);
        throw new LoadException(
                "cannot determine which protocol to load from " + modelLocation,
                List.of(Diagnostic.of(modelLocation, rule)));
    }

    /// Chooses among several protocol classes. Prefers the class that has the file's name, and
    /// otherwise the classes that are not specifications.
    private static List<Class<?>> narrowDown(List<Class<?>> protocols, String modelLocation) {
        var file = String.valueOf(Path.of(modelLocation).getFileName());
        var namedAfterFile =
                protocols.stream()
                        .filter(type -> file.equals(type.getSimpleName() + ".java"))
                        .toList();
        var implementations =
                protocols.stream()
                        .filter(type -> !Specification.class.isAssignableFrom(type))
                        .toList();
        return namedAfterFile.size() == 1
                ? namedAfterFile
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
