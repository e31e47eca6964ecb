package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Enables a [Claim] only if the named boolean member of the bounds is true. For example, it
/// can disable a goal that needs two clients when there is only one.
///
/// On an [Action], it disables nothing. It declares that the action is expected to be enabled only
/// if the condition holds. If the condition is false, a check warns if the action is enabled,
/// instead of warning if it never is. Nor does it then warn of claims that were never evaluated
/// for lack of a packet that only such actions receive.
///
/// ```java
/// @When("recordsHistory")
/// public record ActsAsOneRegister(RealTime time) implements Linearizable { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface When {

    /// The name of a boolean component or no-argument method of the bounds.
    ///
    /// An action can list alternatives, as in `heartbeats || scheduler=round_robin`. Each is such a
    /// name, the name of a numeric or list bound, which is true unless it is 0 or empty, or a setting.
    String value();
}
