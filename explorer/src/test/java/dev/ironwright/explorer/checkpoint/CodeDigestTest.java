package dev.ironwright.explorer.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Digests class files that are assembled here, so that no result depends on the compiler.
class CodeDigestTest {

    private final Map<String, byte[]> files = new HashMap<>();

    CodeDigestTest() {
        define(
                "shop/Orders",
                "util/Sums",
                "java/util/List",
                "com/google/common/base/Joiner",
                "org/jspecify/annotations/Nullable",
                "dev/ironwright/protocols/Setup");
        define("shop/Orders$Add", "shop/Orders", "absent/Optional");
        define(
                "util/Sums",
                "org/pcollections/PMap",
                "javax/money/Money",
                "dev/ironwright/runtime/Host");
        define("org/pcollections/PMap");
        define("javax/money/Money");
        define("dev/ironwright/runtime/Host");
    }

    /// Defines a class whose only method reads a static field of each of the given classes.
    private void define(String name, String... references) {
        var bytes =
                ClassFile.of()
                        .build(
                                ClassDesc.ofInternalName(name),
                                type ->
                                        type.withVersion(ClassFile.JAVA_25_VERSION, 0)
                                                .withMethodBody(
                                                        "run",
                                                        ConstantDescs.MTD_void,
                                                        ClassFile.ACC_STATIC,
                                                        code -> {
                                                            for (var reference : references) {
                                                                code.getstatic(
                                                                                ClassDesc
                                                                                        .ofInternalName(
                                                                                                reference),
                                                                                "value",
                                                                                ConstantDescs
                                                                                        .CD_int)
                                                                        .pop();
                                                            }
                                                            code.return_();
                                                        }));
        files.put(name + ".class", bytes);
    }

    private Optional<String> digest() {
        var loader =
                new ClassLoader() {
                    @Override
                    public @Nullable InputStream getResourceAsStream(String name) {
                        var bytes = files.get(name);
                        return bytes == null ? null : new ByteArrayInputStream(bytes);
                    }
                };
        return CodeDigest.of(loader, new TreeSet<>(List.of("shop/Orders", "shop/Orders$Add")));
    }

    /// A different value would make every stored checkpoint need a recheck.
    @Test
    void codeDigestChangesOnlyWithTheSemanticsVersion() {
        assertEquals(
                Optional.of("7b53a0c755c3a3181c798f074f8da53b5b3ded6ff55b9ecabad04c175ea35430"),
                digest());
    }

    /// Earlier versions compared these references by identity.
    private record ComparesReferences(Object left, Object right) {
        @SuppressWarnings({"ReferenceEquality", "UnusedMethod"}) // Only its code is read.
        boolean isSame() {
            return left == right;
        }
    }

    @Test
    void instrumentingAClassChangesTheDigestOnlyIfTheClassComparesReferences() {
        var releasedDigest = digest();
        files.put("util/Sums.rewritten", new byte[0]);
        assertEquals(releasedDigest, digest());

        var type = ComparesReferences.class;
        files.put(
                "util/Sums.class",
                ClassFiles.read(type.getClassLoader(), ClassFiles.internalName(type))
                        .orElseThrow());
        var digestWithValueSemantics = digest();
        files.remove("util/Sums.rewritten");
        assertNotEquals(digestWithValueSemantics, digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"util/Sums", "org/pcollections/PMap", "absent/Optional"})
    void changeInHelperOrLibraryChangesDigest(String name) {
        var before = digest().orElseThrow();
        define(name, "java/util/Set");
        assertNotEquals(before, digest().orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/Unrelated", "dev/ironwright/protocols/Setup"})
    void digestIgnoresChangesToUnreferencedClassesAndApiClasses(String name) {
        var before = digest();
        define(name, "java/util/Set");
        assertEquals(before, digest());
    }

    @Test
    void noDigestIsComputedWhenHelperClassUsesFileApi() {
        define("util/Sums", "java/nio/file/Files");
        assertEquals(Optional.empty(), digest());
    }

    @Test
    void noDigestIsComputedWhenRootClassFileIsMissing() {
        files.remove("shop/Orders$Add.class");
        assertEquals(Optional.empty(), digest());
    }
}
