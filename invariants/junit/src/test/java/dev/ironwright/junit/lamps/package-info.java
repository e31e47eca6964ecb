/// A model with a liveness claim.
package dev.ironwright.junit.lamps;
