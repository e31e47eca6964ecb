package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a protocol that executes [KeyValueRequest]s, so that its servers can accept Redis
/// connections.
///
/// ```java
/// @KeyValueService(transactions = true)
/// public final class IronKv implements Protocol<Bounds>, … { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface KeyValueService {

    /// The parameter setting that this requires, as `NAME=VALUE`; empty if there is none.
    String when() default "";

    /// Whether the protocol also executes [KeyValueTransaction]s. If not, its servers accept
    /// only GET, DEL, and SET without options.
    boolean transactions() default false;
}
