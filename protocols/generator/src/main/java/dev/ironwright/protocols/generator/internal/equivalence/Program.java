package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The classes of the model or of the export, with the names by which the two are compared.
final class Program {

    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

    private final ClassLoader loader;
    private final Predicate<String> isOwn;
    private final UnaryOperator<String> sharedName;
    private final Map<String, String> descriptors = new HashMap<>();
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Class<?>> classesBySharedName = new HashMap<>();
    private final Map<ClassDesc, Class<?>> classes = new HashMap<>();
    private final Map<Class<?>, Instance> shapes = new HashMap<>();
    private final Map<Class<?>, Map<String, Method>> methods = new HashMap<>();
    private final Map<Class<?>, Map<String, Supplier<MethodCode>>> codes = new HashMap<>();

    /// @param loader provides the classes and their class files
    /// @param isOwn true of the binary names of the compared classes; all others are libraries
    /// @param sharedName maps a binary name to the name that both programs use for that class
    Program(ClassLoader loader, Predicate<String> isOwn, UnaryOperator<String> sharedName) {
        this.loader = loader;
        this.isOwn = isOwn;
        this.sharedName = sharedName;
    }

    boolean owns(Class<?> type) {
        return !type.isArray() && isOwn.test(type.getName());
    }

    Optional<Class<?>> find(String binaryName) {
        try {
            return Optional.of(Class.forName(binaryName, false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty();
        }
    }

    Class<?> load(String binaryName) {
        return find(binaryName)
                .orElseThrow(() ->
                        new UnsupportedCodeException("the class " + binaryName + " is missing"));
    }

    Class<?> load(ClassDesc type) {
        return classes.computeIfAbsent(
                type,
                _ -> {
                    var descriptor = type.descriptorString().replace('/', '.');
                    return load(
                            type.isArray()
                                    ? descriptor
                                    : descriptor.substring(1, descriptor.length() - 1));
                });
    }

    /// Returns the class with a shared name, if [#name] has returned that name.
    Optional<Class<?>> named(String name) {
        return Optional.ofNullable(classesBySharedName.get(name));
    }

    /// Returns the class that a value is declared to have, if [#name] has returned its name.
    Optional<Class<?>> declaredClass(Term value) {
        var descriptor = value.descriptor();
        return descriptor.startsWith("L")
                ? named(descriptor.substring(1, descriptor.length() - 1))
                : Optional.empty();
    }

    String name(Class<?> type) {
        return names.computeIfAbsent(
                type,
                _ -> {
                    var name = type.isArray() ? descriptor(type) : sharedName.apply(type.getName());
                    classesBySharedName.putIfAbsent(name, type);
                    return name;
                });
    }

    /// Replaces the class names in a descriptor by their shared names.
    String shared(String descriptor) {
        return descriptors.computeIfAbsent(
                descriptor,
                _ ->
                        CLASS_IN_DESCRIPTOR
                                .matcher(descriptor)
                                .replaceAll(match -> {
                                    var name = sharedName.apply(match.group(1).replace('/', '.'));
                                    return Matcher.quoteReplacement("L" + name + ";");
                                }));
    }

    String descriptor(Class<?> type) {
        return shared(type.descriptorString());
    }

    static String descriptor(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .descriptorString();
    }

    /// Returns a method's name followed by its shared descriptor.
    String signature(String name, MethodTypeDesc type) {
        return name + shared(type.descriptorString());
    }

    String signature(Method method) {
        return method.getName() + shared(descriptor(method));
    }

    Instance shape(Class<?> record) {
        return shapes.computeIfAbsent(
                record,
                _ -> {
                    var components =
                            Stream.of(record.getRecordComponents())
                                    .map(it ->
                                            new Component(
                                                    name(record),
                                                    it.getName(),
                                                    descriptor(it.getType())))
                                    .toList();
                    return new Instance(name(record), components);
                });
    }

    /// Finds the method that a call on exactly this class runs.
    Optional<Method> resolve(Class<?> type, String signature) {
        var candidates = methods.computeIfAbsent(type, _ -> new HashMap<>());
        var name = signature.substring(0, signature.indexOf('('));
        if (!candidates.containsKey(signature)) {
            var declared =
                    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                            .flatMap(it -> Stream.of(it.getDeclaredMethods()));
            Stream.of(declared, Stream.of(type.getMethods()), Stream.of(Object.class.getMethods()))
                    .flatMap(Function.identity())
                    .filter(it -> it.getName().equals(name))
                    .forEach(it -> candidates.putIfAbsent(signature(it), it));
        }
        return Optional.ofNullable(candidates.get(signature));
    }

    /// Returns the code that a call on exactly this class runs, unless the method is abstract or
    /// belongs to a library.
    Optional<MethodCode> code(Class<?> type, String signature) {
        var owner =
                signature.startsWith("<")
                        ? Optional.<Class<?>>of(type)
                        : resolve(type, signature).<Class<?>>map(Method::getDeclaringClass);
        return owner.filter(this::owns)
                .map(it -> declaredCode(it).get(signature))
                .map(Supplier::get);
    }

    MethodCode canonicalConstructor(Class<?> record) {
        var types =
                Stream.of(record.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        var descriptor = MethodType.methodType(void.class, types).descriptorString();
        return code(record, "<init>" + shared(descriptor)).orElseThrow();
    }

    /// Returns the methods with a body that a class declares, by signature.
    Map<String, Supplier<MethodCode>> declaredCode(Class<?> type) {
        return codes.computeIfAbsent(
                type,
                _ -> {
                    var declared = new LinkedHashMap<String, Supplier<MethodCode>>();
                    for (var method : classFile(type).methods()) {
                        if (method.code().isPresent()) {
                            declared.put(
                                    signature(
                                            method.methodName().stringValue(),
                                            method.methodTypeSymbol()),
                                    Suppliers.memoize(() -> new MethodCode(type, method)));
                        }
                    }
                    return declared;
                });
    }

    ClassModel classFile(Class<?> type) {
        try (var in = loader.getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
            if (in == null) {
                throw new UnsupportedCodeException(
                        "the class file of " + type.getName() + " is missing");
            }
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns a class and all its supertypes.
    static Stream<Class<?>> supertypes(Class<?> type) {
        var direct =
                Stream.<Class<?>>concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.<Class<?>>concat(Stream.of(type), direct.flatMap(Program::supertypes))
                .distinct();
    }
}
