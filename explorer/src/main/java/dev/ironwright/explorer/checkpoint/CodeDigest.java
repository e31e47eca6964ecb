package dev.ironwright.explorer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;

import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A SHA-256 digest of all classes that a model refers to, directly or indirectly.
///
/// Nested classes and libraries are included. Debug information, the JDK, Guava and the
/// modelling API are not. A mismatch only costs a recheck, so the digest errs on that side.
final class CodeDigest {

    /// Increment when the checker finds other states or verdicts for unchanged model code.
    private static final int SEMANTICS = 1;

    private static final Pattern DESCRIPTOR = Pattern.compile("L([^;<>()\\[:. ]+)[;<]");
    private static final Pattern PLATFORM =
            Pattern.compile("(java|com/google/common|org/jspecify|dev/ironwright/protocols)/");

    /// Members through which code can depend on more than the classes that it names.
    private static final Pattern EXTERNAL_INPUT =
            Pattern.compile(
                    String.join(
                            "|",
                            "java/(nio/(file|channels)|net|sql|util/prefs|lang/reflect)/",
                            "java/io/(File|RandomAccessFile)",
                            "java/util/(ServiceLoader|ResourceBundle)",
                            "java/lang/(ClassLoader|Process|invoke/MethodHandles)",
                            "java/lang/Class#(forName|getResource)",
                            "java/lang/System#(getenv|getPropert)",
                            "java/lang/(Integer#getInteger|Long#getLong|Boolean#getBoolean)",
                            "com/google/common/(io|reflect)/"));

    private static final ClassFile WITHOUT_DEBUG =
            ClassFile.of(
                    ClassFile.ConstantPoolSharingOption.NEW_POOL,
                    ClassFile.DebugElementsOption.DROP_DEBUG,
                    ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
                    ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /// The hash of one class file, and the classes that it refers to.
    ///
    /// @param opaque true if the class file does not determine the behaviour of the class
    private record Part(HashCode hash, List<String> references, boolean opaque) {}

    private static final Part MISSING = new Part(HashCode.fromInt(0), List.of(), false);
    private static final Part OPAQUE = new Part(HashCode.fromInt(0), List.of(), true);

    private static final LoadingCache<ClassLoader, Map<String, Part>> PARTS =
            CacheBuilder.newBuilder()
                    .weakKeys()
                    .build(CacheLoader.from(() -> new ConcurrentHashMap<>()));

    private CodeDigest() {}

    /// Returns the digest, or nothing if the model may depend on more than its class files.
    static Optional<String> of(Model model) {
        if (hasInstanceFields(model.type())) {
            return Optional.empty();
        }
        var loader = model.type().getClassLoader();
        var parts = PARTS.getUnchecked(loader);
        var roots = new TreeSet<>(List.of(name(model.type())));
        model.actions().forEach(action -> roots.add(name(action.record())));
        model.claims().forEach(claim -> roots.add(name(claim.record())));
        model.limits().forEach(limit -> roots.add(name(limit.record())));
        var seen = new TreeSet<>(roots);
        var queue = new ArrayDeque<>(roots);
        var digest = Hashing.sha256().newHasher().putInt(SEMANTICS).putInt(roots.size());
        while (!queue.isEmpty()) {
            var name = queue.remove();
            var part = parts.computeIfAbsent(name, _ -> read(loader, name));
            if (part.opaque || (part.equals(MISSING) && roots.contains(name))) {
                return Optional.empty();
            }
            digest.putString(name, UTF_8).putBytes(part.hash.asBytes());
            part.references.stream().filter(seen::add).forEach(queue::add);
        }
        return Optional.of(digest.hash().toString());
    }

    private static boolean hasInstanceFields(Class<?> protocol) {
        return Stream.<Class<?>>iterate(protocol, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static String name(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static Part read(ClassLoader loader, String name) {
        try (var in = loader.getResourceAsStream(name + ".class")) {
            return in == null ? MISSING : parse(in.readAllBytes());
        } catch (IOException | IllegalArgumentException _) {
            return OPAQUE;
        }
    }

    private static Part parse(byte[] classFile) {
        var code =
                WITHOUT_DEBUG.transformClass(
                        WITHOUT_DEBUG.parse(classFile), ClassTransform.ACCEPT_ALL);
        var references = new TreeSet<String>();
        for (var entry : WITHOUT_DEBUG.parse(code).constantPool()) {
            if (entry instanceof MemberRefEntry member && readsExternalInput(member)) {
                return OPAQUE;
            } else if (entry instanceof ClassEntry type) {
                references.add(type.asInternalName());
            } else if (entry instanceof Utf8Entry text) {
                DESCRIPTOR
                        .matcher(text.stringValue())
                        .results()
                        .forEach(match -> references.add(match.group(1)));
            }
        }
        references.removeIf(name -> name.startsWith("[") || PLATFORM.matcher(name).lookingAt());
        return new Part(Hashing.sha256().hashBytes(code), List.copyOf(references), false);
    }

    private static boolean readsExternalInput(MemberRefEntry member) {
        var name = member.owner().asInternalName() + "#" + member.name().stringValue();
        return EXTERNAL_INPUT.matcher(name).lookingAt();
    }
}
