/// A model whose false liveness claim needs other bounds than its safety claim.
package dev.ironwright.junit.bell;
