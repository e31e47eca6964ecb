import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// Casts and sums that throw `ArithmeticException` on overflow.
public final class Exact {

    private Exact() {}

    /// Truncates toward zero, like a cast.
    public static int toInt(double value) {
        return Math.toIntExact(toLong(value));
    }

    /// Truncates toward zero, like a cast.
    public static long toLong(double value) {
        if (!(value >= -0x1p63 && value < 0x1p63)) {
            throw new ArithmeticException("long overflow: " + value);
        }
        return (long) value;
    }

    public static byte toByte(double value) {
        return toByte(toLong(value));
    }

    public static byte toByte(long value) {
        return (byte) within(value, Byte.MIN_VALUE, Byte.MAX_VALUE, "byte");
    }

    public static short toShort(double value) {
        return toShort(toLong(value));
    }

    public static short toShort(long value) {
        return (short) within(value, Short.MIN_VALUE, Short.MAX_VALUE, "short");
    }

    public static char toChar(double value) {
        return toChar(toLong(value));
    }

    public static char toChar(long value) {
        return (char) within(value, Character.MIN_VALUE, Character.MAX_VALUE, "char");
    }

    /// As `Number.longValue`.
    public static long longValue(Number value) {
        return switch (value) {
            case BigInteger big -> big.longValueExact();
            case BigDecimal big -> big.toBigInteger().longValueExact();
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

    private static long within(long value, long least, long most, String type) {
        if (value < least || value > most) {
            throw new ArithmeticException(type + " overflow: " + value);
        }
        return value;
    }
}
