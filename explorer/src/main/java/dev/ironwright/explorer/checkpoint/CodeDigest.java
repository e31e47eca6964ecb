package dev.ironwright.explorer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.IdentityUses;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.bytecode.StoredHashFields;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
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
/// [platform][ModelClassIndex#isPlatformClass] are not. A mismatch only costs a recheck, so the
/// digest covers more than the model classes that the other analyses read.
final class CodeDigest {

    /// Increment when the checker finds other states or verdicts for unchanged model code.
    private static final int SEMANTICS_VERSION = 2;

    /// Members through which code can depend on more than the classes that it names.
    private static final Pattern EXTERNAL_INPUT_APIS =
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

    private static final ClassFile DEBUG_INFO_STRIPPER =
            ClassFile.of(
                    ClassFile.ConstantPoolSharingOption.NEW_POOL,
                    ClassFile.DebugElementsOption.DROP_DEBUG,
                    ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
                    ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /// The hash of one class file, and the classes that it refers to.
    ///
    /// @param isUncacheable true if the class file does not determine the behaviour of the class
    private record ClassDigest(
            HashCode hash, List<String> referencedClasses, boolean isUncacheable) {}

    private static final ClassDigest MISSING_CLASS_DIGEST =
            new ClassDigest(HashCode.fromInt(0), List.of(), false);
    private static final ClassDigest UNCACHEABLE_DIGEST =
            new ClassDigest(HashCode.fromInt(0), List.of(), true);

    private static final LoadingCache<ClassLoader, Map<String, ClassDigest>> DIGESTS_BY_LOADER =
            CacheBuilder.newBuilder()
                    .weakKeys()
                    .build(CacheLoader.from(() -> new ConcurrentHashMap<>()));

    private CodeDigest() {}

    /// Returns the digest, or nothing if the model may depend on more than its class files.
    static Optional<String> of(Model model) {
        if (hasInstanceFields(model.type())) {
            return Optional.empty();
        }
        return of(model.type().getClassLoader(), ModelClassIndex.rootClassNames(model));
    }

    /// Returns the digest of the root classes and of all classes that they refer to; empty if a
    /// root is missing, or if a class is unreadable or may read external input.
    static Optional<String> of(ClassLoader loader, SortedSet<String> rootClassNames) {
        var classDigests = DIGESTS_BY_LOADER.getUnchecked(loader);
        var visitedClasses = new TreeSet<>(rootClassNames);
        var pendingClassNames = new ArrayDeque<>(rootClassNames);
        var hasher =
                Hashing.sha256()
                        .newHasher()
                        .putInt(SEMANTICS_VERSION)
                        .putInt(rootClassNames.size());
        while (!pendingClassNames.isEmpty()) {
            var className = pendingClassNames.remove();
            var classDigest =
                    classDigests.computeIfAbsent(className, _ -> digestClass(loader, className));
            if (classDigest.isUncacheable
                    || (classDigest.equals(MISSING_CLASS_DIGEST)
                            && rootClassNames.contains(className))) {
                return Optional.empty();
            }
            hasher.putString(className, UTF_8).putBytes(classDigest.hash.asBytes());
            classDigest.referencedClasses.stream()
                    .filter(visitedClasses::add)
                    .forEach(pendingClassNames::add);
        }
        return Optional.of(hasher.hash().toString());
    }

    private static boolean hasInstanceFields(Class<?> protocolClass) {
        return Stream.<Class<?>>iterate(protocolClass, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .anyMatch(field ->
                        !Modifier.isStatic(field.getModifiers())
                                && !StoredHashFields.includes(field));
    }

    private static ClassDigest digestClass(ClassLoader loader, String className) {
        try {
            return ClassFiles.read(loader, className)
                    .map(classFile ->
                            digestClassFile(
                                    classFile, hasValueSemantics(classFile, loader, className)))
                    .orElse(MISSING_CLASS_DIGEST);
        } catch (UncheckedIOException | IllegalArgumentException _) {
            return UNCACHEABLE_DIGEST;
        }
    }

    /// Returns true if the class loader rewrites the class so that its uses of `==` or hash
    /// codes no longer depend on object identity. Earlier releases did not rewrite classes, so
    /// results that they saved for such a class must be checked again.
    private static boolean hasValueSemantics(
            byte[] classFile, ClassLoader loader, String className) {
        if (!IdentityUses.areIn(ClassFile.of().parse(classFile), loader)) {
            return false;
        }
        try (var rewrittenClassFile = loader.getResourceAsStream(className + ".rewritten")) {
            return rewrittenClassFile != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClassDigest digestClassFile(byte[] classFile, boolean hasValueSemantics) {
        var strippedBytecode =
                DEBUG_INFO_STRIPPER.transformClass(
                        DEBUG_INFO_STRIPPER.parse(classFile), ClassTransform.ACCEPT_ALL);
        var classWithoutDebugInfo = DEBUG_INFO_STRIPPER.parse(strippedBytecode);
        for (var poolEntry : classWithoutDebugInfo.constantPool()) {
            if (poolEntry instanceof MemberRefEntry member && readsExternalInput(member)) {
                return UNCACHEABLE_DIGEST;
            }
        }
        var referencedClasses = ClassFiles.referencedClasses(classWithoutDebugInfo);
        referencedClasses.removeIf(ModelClassIndex::isPlatformClass);
        var hasher = Hashing.sha256().newHasher().putBytes(strippedBytecode);
        return new ClassDigest(
                (hasValueSemantics ? hasher.putBoolean(true) : hasher).hash(),
                List.copyOf(referencedClasses),
                false);
    }

    private static boolean readsExternalInput(MemberRefEntry member) {
        var qualifiedMemberName =
                member.owner().asInternalName() + "#" + member.name().stringValue();
        return EXTERNAL_INPUT_APIS.matcher(qualifiedMemberName).lookingAt();
    }
}
