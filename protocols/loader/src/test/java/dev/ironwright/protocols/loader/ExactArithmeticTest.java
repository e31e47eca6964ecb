package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Tests that integer overflow in a model is an error, except in hash computations.
class ExactArithmeticTest {

    private static final String OVERFLOW = "overflow";

    /// Compiles and runs the given method bodies as part of a model, and returns a map from
    /// each body to its result.
    private static Map<String, String> results(List<String> bodies) throws Exception {
        var methods = new StringBuilder("public static final class Sums {\n");
        for (int i = 0; i < bodies.size(); i++) {
            methods.append(
                    """
                    static Object m%d() {
                        int max = Integer.MAX_VALUE, min = Integer.MIN_VALUE, two = 2;
                        long most = Long.MAX_VALUE, least = Long.MIN_VALUE;
                        double far = 1e30;
                        boolean yes = two == 2;
                        %s
                    }
                    """
                            .formatted(i, bodies.get(i)));
        }
        var imports = "import java.util.*; import java.util.stream.*;";
        var loaded =
                Loader.compile(List.of(ModelText.with(imports, methods.append("}").toString())));
        var type = loaded.model().type().getClassLoader().loadClass("toys.Toy$Sums");
        var results = new LinkedHashMap<String, String>();
        for (int i = 0; i < bodies.size(); i++) {
            var method = type.getDeclaredMethod("m" + i);
            method.setAccessible(true);
            results.put(bodies.get(i), result(method));
        }
        return results;
    }

    private static String result(Method method) throws IllegalAccessException {
        try {
            return String.valueOf(method.invoke(null));
        } catch (InvocationTargetException e) {
            var cause = e.getCause();
            return cause instanceof ArithmeticException
                            && cause.getMessage().toLowerCase(Locale.ROOT).contains(OVERFLOW)
                    ? OVERFLOW
                    : cause.toString();
        }
    }

    private static void assertResults(Map<String, String> expected) throws Exception {
        assertEquals(expected, results(List.copyOf(expected.keySet())));
    }

    @Test
    void overflowingArithmeticAndCastsThrow() throws Exception {
        var bodies =
                List.of(
                        "return max + 1;",
                        "return min - 1;",
                        "return max * two;",
                        "return -min;",
                        "return min / -1;",
                        "max++; return max;",
                        "min -= 1; return min;",
                        "return most + 1;",
                        "return least - 1;",
                        "return most * two;",
                        "return -least;",
                        "return (int) most;",
                        "Long n = most; return Optional.empty().orElseGet(n::intValue);",
                        "return (int) far;",
                        "return (long) far;",
                        "return (byte) (two + 200);",
                        "return (short) max;",
                        "return (char) -two;",
                        "byte b = 127; b++; return b;",
                        "return (max + 1) / 2 & 7;",
                        "return max + 1 >> 1;",
                        "return two & (yes ? 1 : 0) + max + max;",
                        "return Math.abs(min);",
                        "return Integer.sum(max, 1);",
                        "return IntStream.of(max, 1).sum();",
                        "return LongStream.of(most, 1).sum();",
                        "return Stream.of(max, 1).reduce(0, Integer::sum);",
                        "return Stream.of(max, 1).map(each -> each + 1).toList();",
                        "return Stream.of(max, 1).collect(Collectors.summingInt(each -> each));");
        var expected = new LinkedHashMap<String, String>();
        bodies.forEach(body -> expected.put(body, OVERFLOW));
        expected.put("return two & (yes ? 1 : 0) + max + max;", "2");
        assertResults(expected);
    }

    @Test
    void arithmeticWithoutOverflowIsUnchanged() throws Exception {
        var expected = new LinkedHashMap<String, String>();
        expected.put("return max - 1 + \" \" + (min + 1);", "2147483646 -2147483647");
        expected.put("int n = 0; for (int i = 0; i < 10; i++) n += i; return n;", "45");
        expected.put("return (int) 2.9 + (int) -2.9 + (int) (most / most);", "1");
        expected.put("return (byte) -128 + (char) ('a' + two) + 7 % 4 - 7 / 2;", "-29");
        expected.put("return IntStream.of(1, 2).sum() + LongStream.of(3).sum();", "6");
        expected.put(
                "return Stream.of(1.5, 2.5).mapToDouble(e -> e).sum() + Math.abs(-1.5);", "5.5");
        expected.put("return (int) Math.ceil(max / 2.0) + (yes ? two : 1);", "1073741826");
        assertResults(expected);
    }

    @Test
    void wrapAroundIsAllowedInBitwiseOperationsAndHashCode() throws Exception {
        var expected = new LinkedHashMap<String, String>();
        expected.put("return max * 31 + two & 0xff;", "227");
        expected.put("return (max + (yes ? two : 1)) & -1;", "-2147483647");
        expected.put("return max + max >>> 1;", "2147483647");
        expected.put("return (int) (most ^ most >>> 32);", "-2147483648");
        expected.put("return (byte) (two | 0xf0);", "-14");
        expected.put("return (most + two) & 0xffL;", "1");
        expected.put(
                "return new Object() { public int hashCode() { return Integer.MAX_VALUE + two; }"
                        + " }.hashCode();",
                "-2147483647");
        assertResults(expected);
    }

    @Test
    void rewrittenCodeRunsWhenConditionalBranchesHaveDifferentModelTypes() throws Exception {
        assertResults(
                Map.of(
                        "record Yes(int n) {} record No() {} return yes ? new Yes(two + 1) : new"
                                + " No();",
                        "Yes[n=3]",
                        "class A { int n = 1; } class B extends A {} class C extends A {}"
                                + " A a = yes ? new B() : new C(); return a.n + two;",
                        "3"));
    }

    /// A class with an addition, which the rewriter must change.
    @SuppressWarnings("UnusedMethod") // Only its code is read.
    private record WithAddition(int count) {
        int next() {
            return count + 1;
        }
    }

    /// A class without arithmetic, which the rewriter must leave unchanged.
    private record WithoutArithmetic(int count) {}

    private static byte[] compiled(Class<?> type) throws IOException {
        var name = type.getName().substring(type.getPackageName().length() + 1) + ".class";
        try (var in = Objects.requireNonNull(type.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    @Test
    void rewritingAClassFolderKeepsABackupOfEachChangedClassFile(@TempDir Path folder)
            throws IOException {
        var type = folder.resolve("Type.class");
        var before = folder.resolve("Type.compiled");
        Files.write(type, compiled(WithAddition.class));
        for (int build = 0; build < 2; build++) {
            ExactArithmetic.main(new String[] {folder.toString()});
            assertArrayEquals(compiled(WithAddition.class), Files.readAllBytes(before));
            assertArrayEquals(
                    ExactArithmetic.in(compiled(WithAddition.class), getClass().getClassLoader()),
                    Files.readAllBytes(type));
        }
        Files.write(type, compiled(WithoutArithmetic.class));
        ExactArithmetic.main(new String[] {folder.toString()});
        assertFalse(Files.exists(before), "left from a build before");
        assertArrayEquals(compiled(WithoutArithmetic.class), Files.readAllBytes(type));
    }
}
