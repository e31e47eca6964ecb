package dev.ironwright.protocols;

/// A liveness lemma whose condition is true again and again, but need not stay true, such as "the
/// request is in flight".
///
/// Its [Helpful] step must be enabled while [#holds] is false, and must make it true. A claim that
/// names the lemma may rely on it only at those moments, whereas any other lemma must hold from
/// some point on.
public interface Recurs extends AlwaysEventually {}
