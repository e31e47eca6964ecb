package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The inclusive range of a numeric bound, or of each element of a list-valued bound.
///
/// ```java
/// record Bounds(@Default("3") @Range(min = 1) int nodes, @Default("2") int terms) {}
/// ```
///
/// `prove` assumes the minimum, but the maximum only with `--keep-maximum`. On a component of
/// a state or message, the range is the domain for `induct` and `infer`. It does not limit a
/// search, which warns of a value outside it.
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Range {
    long min() default Long.MIN_VALUE;

    long max() default Long.MAX_VALUE;
}
