package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.internal.lint.ModelClasses;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.io.File;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Rebuilds the model of a protocol class that is on this process's class path. A top-level class
/// is compiled from its source where there is one; a nested or anonymous class is reloaded from
/// its class file, on top of the model that it extends.
record ClassPathProtocol(Class<?> type, Optional<String> variant) {

    /// Whether application classes that the model calls are recompiled or used as already
    /// built.
    enum Helpers {
        SOURCE,
        CLASS_PATH
    }

    CompiledModel compile(Helpers helpers) {
        var base = hierarchy().filter(each -> each.getEnclosingClass() == null).findFirst();
        var source = base.flatMap(each -> new ProtocolClass(each).source());
        if (source.isEmpty()) {
            return withOwnSource(fromClassFiles(base));
        }
        var libraries = Libraries.ofProcess(classPath());
        var patch = Loader.patch(source.get(), variant);
        var files = new ModelFiles(List.of(SourceReader.read(source.get())), libraries);
        var sources =
                files.sources(patch, file -> helpers == Helpers.SOURCE || !files.isHelper(file));
        var compilation = Compilation.of(sources, libraries);
        return withOwnSource(
                CompiledModel.of(files, compilation, load(compilation.classes()), patch));
    }

    private CompiledModel fromClassFiles(Optional<Class<?>> base) {
        if (variant.isPresent()) {
            throw new LoadException(
                    ("the source file %s.java was not found, so the variant %s cannot be applied;"
                         + " add the file to the project, or build its module together with this"
                         + " one")
                            .formatted(type.getSimpleName(), variant.get()));
        }
        var classes = new HashMap<String, byte[]>();
        base.ifPresent(each -> {
            classes.putAll(classFiles(each));
            classes.keySet().removeIf(ModelClasses.isIn(each.getPackageName()).negate());
        });
        return new CompiledModel(List.of(), load(classes), List.of(), Optional.empty(), Set.of());
    }

    /// Adds the source file of a nested protocol's top-level class to the model, so that the
    /// source checks also cover the protocol. Otherwise, its bytecode is scanned.
    private CompiledModel withOwnSource(CompiledModel model) {
        var sources = new ArrayList<>(model.sources());
        try {
            new ProtocolClass(type.getNestHost())
                    .source()
                    .filter(file ->
                            sources.stream().noneMatch(each -> each.name().equals(file.toString())))
                    .ifPresent(file -> sources.add(SourceReader.read(file)));
        } catch (LoadException _) {
            return model;
        }
        return new CompiledModel(
                sources, model.classes(), model.warnings(), model.variant(), model.helpers());
    }

    /// Loads the given class files, plus the classes that enclose the protocol or its
    /// superclasses. Also loads the package-private classes of the same packages, because
    /// package access works only within one class loader.
    private ModelClasses load(Map<String, byte[]> base) {
        var classFilesToLoad = new HashMap<>(base);
        var model = new HashSet<>(base.keySet());
        for (var nestedClass :
                hierarchy().filter(each -> each.getEnclosingClass() != null).toList()) {
            var files = classFiles(nestedClass);
            for (var name :
                    files.keySet().stream()
                            .filter(ModelClasses.isIn(nestedClass.getPackageName()))
                            .toList()) {
                var host = name.replaceFirst("\\$.*", "");
                if (host.equals(nestedClass.getNestHost().getName())) {
                    model.add(name);
                }
                var code = files.get(host);
                boolean isPackagePrivate =
                        code != null
                                && host.lastIndexOf('.') <= nestedClass.getPackageName().length()
                                && !ClassFile.of().parse(code).flags().has(AccessFlag.PUBLIC);
                if (model.contains(name) || isPackagePrivate) {
                    classFilesToLoad.putIfAbsent(name, files.get(name));
                }
            }
        }
        return ModelClasses.of(classFilesToLoad, model, type);
    }

    private Stream<Class<?>> hierarchy() {
        return Stream.<Class<?>>iterate(
                type,
                each -> each != null && Protocol.class.isAssignableFrom(each),
                Class::getSuperclass);
    }

    private static Map<String, byte[]> classFiles(Class<?> member) {
        return ClassPath.placeOf(member).map(ClassPath::classesIn).orElse(Map.of());
    }

    private static List<Path> classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
    }
}
