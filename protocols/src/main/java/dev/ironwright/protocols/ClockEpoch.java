package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Sets the year at whose start, in UTC, the ticks of a protocol's servers are 0. By default,
/// each cluster uses the year of its first start. A [Clock] or an `int` that is marked [Now] lasts
/// for six years and nine months from then.
///
/// Stored ticks are not converted. When you change the year for an existing cluster, replace each
/// component of a state or message that holds a tick with a new one. A server names any that you
/// have missed.
///
/// ```java
/// @ClockEpoch(2032)
/// public final class Ledger implements Protocol<Ledger.Bounds> { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ClockEpoch {

    /// The year, from 2026 to 9999.
    int value();
}
