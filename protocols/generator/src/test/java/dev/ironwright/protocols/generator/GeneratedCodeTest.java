package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Tests that generated code compiles without warnings, and runs its codec and generated tests.
@Tag("integration")
class GeneratedCodeTest {

    private static final int FORK_TAG = 3;

    private static ClassLoader loader;

    @BeforeAll
    static void compile() {
        var compiled = GeneratedModels.compiled();
        assertEquals(List.of(), compiled.errors());
        assertEquals(List.of(), compiled.warnings());
        loader = new MemoryLoader(compiled.classes(), GeneratedCodeTest.class.getClassLoader());
    }

    @ParameterizedTest
    @ValueSource(strings = {"LockService", "Shapes", "States", "Letters", "Raft"})
    void generatedCodecTestPasses(String model) throws ReflectiveOperationException {
        var name = model.toLowerCase(Locale.ROOT) + "." + model + "CodecTest";
        var type = Class.forName(name, true, loader);
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        var test = constructor.newInstance();
        var messages = type.getDeclaredMethod("messages");
        messages.setAccessible(true);
        var samples = (List<?>) messages.invoke(null);
        assertTrue(samples.size() > 1);
        for (var method : type.getDeclaredMethods()) {
            run(method, test, samples);
        }
    }

    private static void run(Method method, Object test, List<?> samples)
            throws ReflectiveOperationException {
        method.setAccessible(true);
        if (method.isAnnotationPresent(Test.class)) {
            method.invoke(test);
        }
        if (method.isAnnotationPresent(ParameterizedTest.class)) {
            for (var sample : samples) {
                method.invoke(test, sample);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"LockService", "Shapes", "States", "Letters", "Raft"})
    void corruptedMessageIsRejectedOrReencodesToSameBytes(String model)
            throws ReflectiveOperationException {
        var prefix = model.toLowerCase(Locale.ROOT) + "." + model + "Codec";
        var codec = loader.loadClass(prefix);
        var decode = codec.getMethod("decode", byte[].class);
        var encode = codec.getMethod("encode", decode.getReturnType());
        var messages = loader.loadClass(prefix + "Test").getDeclaredMethod("messages");
        messages.setAccessible(true);
        var samples = (List<?>) messages.invoke(null);
        for (int seed = 0; seed < 2_000; seed++) {
            var random = Seeds.random(seed);
            var bytes = (byte[]) encode.invoke(null, samples.get(seed % samples.size()));
            bytes[random.nextInt(bytes.length)] =
                    (byte) (random.nextInt() >> random.nextInt(24, 32));
            try {
                assertArrayEquals(
                        bytes,
                        (byte[]) encode.invoke(null, decode.invoke(null, bytes)),
                        "seed " + seed);
            } catch (InvocationTargetException e) {
                assertEquals(
                        "MalformedMessageException",
                        e.getCause().getClass().getSimpleName(),
                        "seed " + seed);
            }
        }
    }

    @Test
    void decodingRejectsMessageNestedBeyondLimit() throws ReflectiveOperationException {
        var bytes = new byte[100_000];
        Arrays.fill(bytes, (byte) 1);
        bytes[0] = FORK_TAG;
        assertTrue(rejectionMessage(bytes).contains("nested deeper than the limit"));
    }

    @Test
    void decodingRejectsOversizedMessage() throws ReflectiveOperationException {
        assertTrue(rejectionMessage(new byte[1 << 28]).contains("bytes, more than the limit"));
    }

    @Test
    void knownBytesDecodeToExpectedMessageAndReencodeIdentically()
            throws ReflectiveOperationException {
        var codec = loader.loadClass("states.StatesCodec");
        byte[] leaf = {2, 0, 0, 0, 9};
        var message = codec.getMethod("decode", byte[].class).invoke(null, leaf);
        assertEquals("Leaf[step=Step[number=9]]", message.toString());
        var root = Class.forName("states.StatesMessage", true, codec.getClassLoader());
        assertArrayEquals(leaf, (byte[]) codec.getMethod("encode", root).invoke(null, message));
    }

    private static String rejectionMessage(byte[] bytes) throws ReflectiveOperationException {
        var codec = loader.loadClass("states.StatesCodec");
        var decode = codec.getMethod("decode", byte[].class);
        var thrown =
                assertThrows(InvocationTargetException.class, () -> decode.invoke(null, bytes));
        var refusal = assertInstanceOf(Exception.class, thrown.getTargetException());
        assertEquals("MalformedMessageException", refusal.getClass().getSimpleName());
        return refusal.getMessage();
    }
}
