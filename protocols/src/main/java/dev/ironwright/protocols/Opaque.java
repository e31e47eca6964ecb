package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Hides a method or a type from `prove`. Other commands ignore this annotation.
///
/// The proof holds whatever an opaque method returns, so the method may use Java that the prover
/// cannot translate. It must not change its arguments, which `prove` checks. A [Contract] states
/// what the proof needs to know about the results.
///
/// The values of an opaque record or interface can only be stored, sent and compared. Its
/// constructors, methods and implementations are opaque too.
///
/// ```java
/// @Opaque
/// static String execute(String request) { return request.strip().toUpperCase(Locale.ROOT); }
/// ```
///
/// With [#arbitrary], a theorem about the following view applies to all views, whereas a check
/// uses the one in the body:
///
/// ```java
/// @Opaque(arbitrary = true)
/// static Ballot view() { return new Ballot(1, 1); }
/// ```
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Opaque {
    /// Whether a method's result stands for every value of its type, such as any log. No
    /// [Contract] may call the method, because that would narrow the theorem.
    boolean arbitrary() default false;
}
