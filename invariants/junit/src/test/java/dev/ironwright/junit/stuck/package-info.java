/// A model with a vacuous liveness claim.
package dev.ironwright.junit.stuck;
