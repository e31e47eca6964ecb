package dev.ironwright.protocols.internal;

/// Enables the `assert` statements of models, regardless of the JVM's `-ea` and `-da` options.
public final class ModelAssertions {

    private ModelAssertions() {}

    /// Enables assertions in every class of a loader that was created for a model.
    public static void enable(ClassLoader loader) {
        loader.clearAssertionStatus();
        loader.setDefaultAssertionStatus(true);
    }

    /// Enables assertions in the top-level class of `type` and its nested classes, for a model
    /// on the application's class path. Classes that are already initialized are not affected.
    public static void enable(Class<?> type) {
        var loader = type.getClassLoader();
        if (loader != null) {
            loader.setClassAssertionStatus(type.getNestHost().getName(), true);
        }
    }
}
