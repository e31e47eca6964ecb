package dev.ironwright.runtime.service;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The version of a [TypedMachine]'s stored state, which is 1 without this annotation. Increase it
/// when stored values must be [converted][TypedMachine#migrate(String, int)].
///
/// A replica rejects data of a later version.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StateVersion {
    int value();
}
