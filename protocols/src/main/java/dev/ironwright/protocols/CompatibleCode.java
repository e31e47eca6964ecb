package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares that a protocol's servers behave exactly as earlier versions of its code did, for
/// example after a refactoring. They then replay the journals of those versions, and do not
/// start if the replay differs from the recorded run.
///
/// A version is identified by its code digest, which is the `code` line of the `identity` file
/// in a data directory. This annotation is not part of the digest.
///
/// ```java
/// @CompatibleCode(current = "5b1f0c9e22d4a7e3", earlier = {"e7d63a37603bcf96"})
/// public final class Ledger implements Protocol<Ledger.Bounds> { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CompatibleCode {

    /// The digest of the annotated code. The declaration does not apply to code with another
    /// digest, such as a variant or a later edit.
    String current();

    /// The digests of the earlier versions.
    String[] earlier();
}
