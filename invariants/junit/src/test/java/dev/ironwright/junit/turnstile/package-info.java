/// A protocol for the tests of proofs.
package dev.ironwright.junit.turnstile;
