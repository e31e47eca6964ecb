package dev.ironwright.protocols.model;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Overflow-checked casts and sums that [Math] lacks. They throw `ArithmeticException`, and
/// replace the unchecked operations in a model and in the code generated from it.
public final class Exact {

    private Exact() {}

    /// Truncates toward zero, like a cast.
    public static int toInt(double value) {
        return (int) requireInRange(value, -0x1p31, 0x1p31, "int");
    }

    /// Truncates toward zero, like a cast.
    public static long toLong(double value) {
        return (long) requireInRange(value, -0x1p63, 0x1p63, "long");
    }

    public static byte toByte(double value) {
        return toByte(toLong(value));
    }

    public static byte toByte(long value) {
        return (byte) requireInRange(value, Byte.MIN_VALUE, Byte.MAX_VALUE, "byte");
    }

    public static short toShort(double value) {
        return toShort(toLong(value));
    }

    public static short toShort(long value) {
        return (short) requireInRange(value, Short.MIN_VALUE, Short.MAX_VALUE, "short");
    }

    public static char toChar(double value) {
        return toChar(toLong(value));
    }

    public static char toChar(long value) {
        return (char) requireInRange(value, Character.MIN_VALUE, Character.MAX_VALUE, "char");
    }

    /// As `IntStream.sum`.
    public static int sum(IntStream values) {
        return values.reduce(0, Math::addExact);
    }

    /// As `LongStream.sum`.
    public static long sum(LongStream values) {
        return values.reduce(0, Math::addExact);
    }

    /// As `Number.longValue`.
    public static long longValue(Number value) {
        return switch (value) {
            case BigInteger bigNumber -> bigNumber.longValueExact();
            case BigDecimal bigNumber -> bigNumber.toBigInteger().longValueExact();
            case Double _, Float _ -> toLong(value.doubleValue());
            default -> value.longValue();
        };
    }

    /// As `Number.intValue`.
    public static int intValue(Number value) {
        return Math.toIntExact(longValue(value));
    }

    /// As `Number.shortValue`.
    public static short shortValue(Number value) {
        return toShort(intValue(value));
    }

    /// As `Number.byteValue`.
    public static byte byteValue(Number value) {
        return toByte(intValue(value));
    }

    /// As `Collectors.summingInt`.
    public static <T> Collector<T, ?, Integer> summingInt(ToIntFunction<? super T> mapper) {
        return Collectors.reducing(0, mapper::applyAsInt, Math::addExact);
    }

    /// As `Collectors.summingLong`.
    public static <T> Collector<T, ?, Long> summingLong(ToLongFunction<? super T> mapper) {
        return Collectors.reducing(0L, mapper::applyAsLong, Math::addExact);
    }

    private static long requireInRange(long value, long min, long max, String typeName) {
        if (value < min || value > max) {
            throw new ArithmeticException(
                    "%s overflow: %s is out of range".formatted(typeName, value));
        }
        return value;
    }

    /// Returns the value if its integer part is at least `min` and less than `exclusiveMax`.
    private static double requireInRange(
            double value, double min, double exclusiveMax, String typeName) {
        double integerPart = value < 0 ? Math.ceil(value) : Math.floor(value);
        if (!(integerPart >= min && integerPart < exclusiveMax)) {
            throw new ArithmeticException(
                    "%s overflow: %s is out of range".formatted(typeName, value));
        }
        return value;
    }

    // Checker only: these overloads have the operand types of the JVM's conversion instructions.
    // Generated projects omit them, because a server's code digest covers the chosen overload.

    public static int toInt(long value) {
        return Math.toIntExact(value);
    }

    public static int toInt(float value) {
        return toInt((double) value);
    }

    public static long toLong(float value) {
        return toLong((double) value);
    }

    public static byte toByte(int value) {
        return toByte((long) value);
    }

    public static short toShort(int value) {
        return toShort((long) value);
    }

    public static char toChar(int value) {
        return toChar((long) value);
    }
}
