package dev.ironwright.protocols.loader.internal.instrument;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;

import dev.ironwright.protocols.loader.ExactArithmetic;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// The class files of one load of a model, at each stage of their rewriting.
///
/// An edit, variant or mutant leaves most classes unchanged, so loads share their results. A
/// rewriter also reads other classes, for example to inline a method. A result is therefore reused
/// only if every class file that was read for it is still the same, or still missing.
final class RewrittenClasses {

    /// Each stage rewrites the result of the one before, and reads only earlier stages.
    enum Stage {
        COMPILED,
        /// As the analyses read it; see [CopyCallRewriter].
        ANALYZED,
        /// With all rewritings that affect results; see [ExactArithmetic].
        CHECKED,
        /// With the rewritings that affect only speed.
        OPTIMIZED;

        private Stage input() {
            return switch (this) {
                case COMPILED, ANALYZED -> COMPILED;
                case CHECKED -> ANALYZED;
                case OPTIMIZED -> CHECKED;
            };
        }
    }

    private record Content(HashCode hash, boolean isLibrary) {}

    private static final class Version {
        final byte[] bytes;
        final Content content;

        Version(byte[] bytes, boolean isLibrary) {
            this.bytes = bytes;
            content = new Content(Hashing.murmur3_128().hashBytes(bytes), isLibrary);
        }
    }

    private record Request(Stage stage, String internalName) {}

    record Key(Stage stage, Content input) {}

    /// @param reads in the order in which the rewriter made them
    record Result(Version output, Map<Request, Optional<Content>> reads) {}

    private static final long MAX_CACHED_BYTES = 48 << 20;
    private static final int BYTES_PER_ENTRY = 200;

    static final Cache<Key, Result> SHARED_RESULTS = newCache();

    private final Map<String, byte[]> classFiles;
    private final Predicate<String> isModelClass;
    private final Function<String, Optional<byte[]>> libraryReader;
    private final Cache<Key, Result> results;
    private final Map<Request, Optional<Version>> versions = new ConcurrentHashMap<>();

    /// @param classFiles by binary name
    /// @param isModelClass false for the binary names of the classes whose last stage is
    ///     [Stage#ANALYZED]
    /// @param libraryReader returns any other class file by its internal name
    RewrittenClasses(
            Map<String, byte[]> classFiles,
            Predicate<String> isModelClass,
            Function<String, Optional<byte[]>> libraryReader,
            Cache<Key, Result> results) {
        this.classFiles = classFiles;
        this.isModelClass = isModelClass;
        this.libraryReader = libraryReader;
        this.results = results;
    }

    static Cache<Key, Result> newCache() {
        return CacheBuilder.newBuilder()
                .maximumWeight(MAX_CACHED_BYTES)
                .<Key, Result>weigher((_, result) ->
                        result.output.bytes.length + BYTES_PER_ENTRY * (1 + result.reads.size()))
                .softValues()
                .build();
    }

    /// Returns one of the given class files at a stage. Callers must not modify it.
    byte[] get(Stage stage, String className) {
        return find(new Request(stage, className.replace('.', '/'))).orElseThrow().bytes;
    }

    private Optional<Version> find(Request request) {
        // `computeIfAbsent` forbids recursion. Racing threads compute equal versions.
        var version = versions.get(request);
        if (version == null) {
            version = compute(request.stage, request.internalName);
            versions.put(request, version);
        }
        return version;
    }

    private Optional<Version> compute(Stage stage, String internalName) {
        var className = internalName.replace('/', '.');
        var compiled = classFiles.get(className);
        if (stage == Stage.COMPILED) {
            return compiled == null
                    ? libraryReader.apply(internalName).map(bytes -> new Version(bytes, true))
                    : Optional.of(new Version(compiled, false));
        }
        var input = find(new Request(stage.input(), internalName));
        return compiled != null && (stage == Stage.ANALYZED || isModelClass.test(className))
                ? input.map(it -> reuseOrRewrite(stage, it))
                : input;
    }

    private Version reuseOrRewrite(Stage stage, Version input) {
        var key = new Key(stage, input.content);
        var result = results.getIfPresent(key);
        if (result == null || !result.reads.entrySet().stream().allMatch(this::isCurrent)) {
            var reader = new RecordingReader();
            var bytes = rewrite(stage, input.bytes, reader);
            result =
                    new Result(
                            Arrays.equals(bytes, input.bytes) ? input : new Version(bytes, false),
                            reader.reads);
            results.put(key, result);
        }
        return result.output;
    }

    private boolean isCurrent(Map.Entry<Request, Optional<Content>> read) {
        return find(read.getKey()).map(it -> it.content).equals(read.getValue());
    }

    /// This method is static, so that a rewriter can see other classes only through the reader.
    private static byte[] rewrite(Stage stage, byte[] classFile, RecordingReader reader) {
        return switch (stage) {
            case COMPILED -> classFile;
            case ANALYZED ->
                    new CopyCallRewriter(
                                    name -> reader.bytes(Stage.COMPILED, name), reader::isRewritten)
                            .rewrite(classFile);
            case CHECKED -> ExactArithmetic.in(classFile, reader);
            case OPTIMIZED ->
                    RecordOptimizer.rewrite(
                            StreamLoopRewriter.rewrite(
                                    classFile, reader, name -> reader.bytes(Stage.CHECKED, name)));
        };
    }

    /// Provides class files to a rewriter, and records them. It cannot load a model's classes.
    private final class RecordingReader extends ClassLoader {
        private final Map<Request, Optional<Content>> reads = new LinkedHashMap<>();

        RecordingReader() {
            super(null);
        }

        private Optional<Version> read(Stage stage, String internalName) {
            var request = new Request(stage, internalName);
            var version = find(request);
            reads.put(request, version.map(it -> it.content));
            return version;
        }

        Optional<byte[]> bytes(Stage stage, String internalName) {
            return read(stage, internalName).map(it -> it.bytes);
        }

        boolean isRewritten(String internalName) {
            return read(Stage.COMPILED, internalName)
                    .filter(it -> !it.content.isLibrary)
                    .isPresent();
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            return bytes(Stage.ANALYZED, name.substring(0, name.lastIndexOf('.')))
                    .map(ByteArrayInputStream::new)
                    .orElse(null);
        }
    }
}
