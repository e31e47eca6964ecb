package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a method of a liveness claim that measures the remaining work. It is a hint for `prove`,
/// which checks it, and guesses simple ranks by itself.
///
/// The method returns an `int` or a `long`, and has one of two forms:
///
/// - Without parameters, it must never rise while the claim is pending, and must have a lower limit.
/// - With a [Packet] parameter, it ranks the packets of one class. A step may send one only with
///   a rank that is not negative, and that is lower than that of the packet that it consumes.
///
/// ```java
/// @Rank
/// int hops(Packet<Token> token) {
///     return Math.floorMod(host.id().index() - token.destination().index(), bounds.hosts());
/// }
/// ```
///
/// The following rank is the distance that a lock still has to travel around a ring:
///
/// ```java
/// @Rank
/// int hops() {
///     return Math.floorMod(host.id().index() - latest.host.index(), bounds.hosts());
/// }
/// ```
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Rank {}
