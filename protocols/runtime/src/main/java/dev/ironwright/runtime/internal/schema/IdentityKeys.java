package dev.ironwright.runtime.internal.schema;

/// The keys under which a data directory records the code and parameters that wrote it.
public final class IdentityKeys {

    public static final String CODE_DIGEST = "code";
    public static final String PARAMETER_PREFIX = "parameter ";

    /// Absent for the default epoch.
    public static final String CLOCK_EPOCH = "upgrade clock epoch";

    private IdentityKeys() {}
}
