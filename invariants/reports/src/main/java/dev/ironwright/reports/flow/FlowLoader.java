package dev.ironwright.reports.flow;

import dev.ironwright.invariants.reading.ModelCopyLoader;

/// Loads a copy of a model's classes that a [FlowTracker] can follow.
public final class FlowLoader extends ModelCopyLoader {
    private final String transparentClass;

    /// @param transparentClass a class whose static methods return their last argument, or nothing
    public FlowLoader(Class<?> modelClass, Class<?> transparentClass) {
        super("flow", modelClass, FlowFrame.class);
        this.transparentClass = transparentClass.getName().replace('.', '/');
        setDefaultAssertionStatus(true);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        var original = getParent().loadClass(name);
        return getParent().equals(original.getClassLoader())
                ? super.loadClass(name, resolve)
                : original;
    }

    @Override
    protected byte[] instrument(String className, byte[] bytes) {
        return FlowInstrumentation.instrument(classFile, bytes, transparentClass);
    }
}
