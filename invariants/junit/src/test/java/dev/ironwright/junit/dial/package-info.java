/// A model with a tested contract.
package dev.ironwright.junit.dial;
