package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.Network;

import org.junit.jupiter.params.provider.EnumSource;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Runs a parameterized test on every network except [Network#CONNECTIONS]. It is for tests in which
/// no connection breaks, so that this network would only repeat [Network#ORDERED].
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@EnumSource(value = Network.class, names = "CONNECTIONS", mode = EnumSource.Mode.EXCLUDE)
public @interface NetworksWithoutConnections {}
