package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// States what `prove` proves by default, for a model that also has claims that are only checked.
/// It belongs on the protocol or on one [ProofOnly] interface.
///
/// ```java
/// @ProofOnly
/// @Theorem({
///     ElectionSafety.class, OneVotePerTerm.class, LeaderAppendOnly.class,
///     LogMatching.class, LogWithinTerm.class
/// })
/// …
/// interface RaftLemmas { … }
/// ```
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Theorem {
    /// The claims to prove, unless `--property` selects others.
    Class<? extends Claim>[] value();

    /// Further claims, which rest on [tested contracts][Contract]. They are omitted if the verdict
    /// `proved` is expected.
    Class<? extends Claim>[] assumingContracts() default {};

    /// The liveness claims that `--liveness` proves, or empty for all.
    Class<? extends Temporal>[] liveness() default {};

    /// The bounds that every proof fixes, such as `lossy=false`, unless `--set` does.
    String[] set() default {};

    /// Whether the prover guesses invariants about roles and ranges. A large proof that states all
    /// of its lemmas is faster without them.
    boolean guesses() default true;

    /// Whether a [Now] component takes any value, instead of those of its domain. A proof then
    /// covers the clocks of real servers.
    boolean anyClock() default false;

    /// Whether `generate --require proved` needs only this theorem, instead of all safety claims.
    /// The other claims must still not fail.
    boolean sufficesForExport() default false;
}
