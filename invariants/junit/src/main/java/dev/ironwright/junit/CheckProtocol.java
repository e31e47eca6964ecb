package dev.ironwright.junit;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Order;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares a JUnit test that model-checks a protocol and fails with the counterexample if a
/// claim is violated.
///
/// ```java
/// @CheckProtocol(Ticket.class)
/// void oneTicketAtATime() {}
/// ```
///
/// The method body runs after the check. On a class, the check runs once before all tests.
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(CheckProtocolExtension.class)
public @interface CheckProtocol {

    /// The protocol class to check.
    Class<? extends Protocol<?>> value();

    /// Bounds in command-line syntax, such as `hosts=3`. Other bounds keep their defaults.
    String[] set() default {};

    /// A seeded bug or configuration, by name: see [ProtocolCheck#variant].
    String variant() default "";

    /// The claims to check; all when none is named.
    String[] property() default {};

    /// A network model that overrides the one in the protocol's setup.
    Network[] network() default {};

    /// The search algorithm; by default, that of the variant, or else the one that `check` selects.
    Order[] search() default {};

    /// The expected verdict, such as `violated:OneTicket`: see [ProtocolCheck#expect].
    String expect() default "";

    /// The kinds of doubt that do not fail the test: see [ProtocolCheck#accept].
    Doubt.Kind[] accept() default {};
}
