package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the domain of a parameter: a method of the bounds that returns its values, or a role
/// for a [HostId]. The default is the parameter's name or its plural in -s or -es. A component
/// of the type of the shared variables needs it to be a parameter and not the current value.
///
/// ```java
/// record Bounds(@Default("1,2") List<Integer> data) {}
///
/// record Write(@In("data") int value) implements HostAction<Primary> { ... }
/// ```
///
/// A `Set` parameter ranges over the subsets of the domain, unless the domain lists such sets.
///
/// On a component of a state or message, it gives the domain for inductive invariant checking.
/// On a collection, it applies to the elements, unless the domain itself consists of
/// collections.
///
/// A claim's components are named in the same way. Here, `value` ranges over the list `data`:
///
/// ```java
/// record SentIsTaken(At<Sender> sender, At<Receiver> receiver, @In("data") int value)
///         implements LeadsTo { … }
/// ```
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface In {
    String value();
}
