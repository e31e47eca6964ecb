package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks an action parameter as the current time in milliseconds.
///
/// The checker tries every value in the parameter's domain. A generated server reads its clock.
///
/// Here, the domain is the list `clocks` in the bounds:
///
/// ```java
/// record StartElection(@Now @In("clocks") long now, Parameters parameters)
///         implements HostAction<Server> { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Now {}
