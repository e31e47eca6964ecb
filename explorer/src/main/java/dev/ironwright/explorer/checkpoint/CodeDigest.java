package dev.ironwright.explorer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;
import dev.ironwright.protocols.model.Model;

import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A SHA-256 digest of all classes that a model refers to, directly or indirectly.
///
/// Nested classes and libraries are included. Debug information and the
/// [platform][ClassIndex#isPlatform] are not. A mismatch only costs a recheck, so the digest
/// covers more than the model classes that the other analyses read.
final class CodeDigest {

    /// Increment when the checker finds other states or verdicts for unchanged model code.
    private static final int SEMANTICS = 1;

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
    private record ClassDigest(HashCode hash, List<String> references, boolean opaque) {}

    private static final ClassDigest MISSING =
            new ClassDigest(HashCode.fromInt(0), List.of(), false);
    private static final ClassDigest OPAQUE = new ClassDigest(HashCode.fromInt(0), List.of(), true);

    private static final LoadingCache<ClassLoader, Map<String, ClassDigest>> CACHE =
            CacheBuilder.newBuilder()
                    .weakKeys()
                    .build(CacheLoader.from(() -> new ConcurrentHashMap<>()));

    private CodeDigest() {}

    /// Returns the digest, or nothing if the model may depend on more than its class files.
    static Optional<String> of(Model model) {
        if (hasInstanceFields(model.type())) {
            return Optional.empty();
        }
        return of(model.type().getClassLoader(), ClassIndex.roots(model));
    }

    /// Returns the digest of the root classes and of all classes that they refer to; empty if a
    /// root is missing, or if a class is unreadable or may read external input.
    static Optional<String> of(ClassLoader loader, SortedSet<String> roots) {
        var classDigests = CACHE.getUnchecked(loader);
        var visitedClasses = new TreeSet<>(roots);
        var queue = new ArrayDeque<>(roots);
        var digest = Hashing.sha256().newHasher().putInt(SEMANTICS).putInt(roots.size());
        while (!queue.isEmpty()) {
            var name = queue.remove();
            var classDigest = classDigests.computeIfAbsent(name, _ -> digestClass(loader, name));
            if (classDigest.opaque || (classDigest.equals(MISSING) && roots.contains(name))) {
                return Optional.empty();
            }
            digest.putString(name, UTF_8).putBytes(classDigest.hash.asBytes());
            classDigest.references.stream().filter(visitedClasses::add).forEach(queue::add);
        }
        return Optional.of(digest.hash().toString());
    }

    private static boolean hasInstanceFields(Class<?> protocol) {
        return Stream.<Class<?>>iterate(protocol, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static ClassDigest digestClass(ClassLoader loader, String name) {
        try {
            return ClassFiles.read(loader, name).map(CodeDigest::digestClassFile).orElse(MISSING);
        } catch (UncheckedIOException | IllegalArgumentException _) {
            return OPAQUE;
        }
    }

    private static ClassDigest digestClassFile(byte[] classFile) {
        var code =
                WITHOUT_DEBUG.transformClass(
                        WITHOUT_DEBUG.parse(classFile), ClassTransform.ACCEPT_ALL);
        var classWithoutDebugInfo = WITHOUT_DEBUG.parse(code);
        for (var entry : classWithoutDebugInfo.constantPool()) {
            if (entry instanceof MemberRefEntry member && readsExternalInput(member)) {
                return OPAQUE;
            }
        }
        var references = ClassFiles.references(classWithoutDebugInfo);
        references.removeIf(ClassIndex::isPlatform);
        return new ClassDigest(Hashing.sha256().hashBytes(code), List.copyOf(references), false);
    }

    private static boolean readsExternalInput(MemberRefEntry member) {
        var name = member.owner().asInternalName() + "#" + member.name().stringValue();
        return EXTERNAL_INPUT.matcher(name).lookingAt();
    }
}
