package dev.ironwright.protocols.loader.internal.source;

import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.Trees;

import javax.tools.JavaCompiler;

/// Runs the checks that need javac's types on each class that it has analyzed.
public final class CompilerChecks implements TaskListener {
    /// The diagnostic code of these checks' warnings.
    public static final String WARNING_CODE = "compiler.warn.proc.messager";

    /// The words that identify a warning about unrelated types; javac gives it no code of its own.
    public static final String UNRELATED_TYPE = " with the unrelated type ";

    private final JavacTask task;

    private CompilerChecks(JavacTask task) {
        this.task = task;
    }

    /// Adds the checks to a task of javac. Callers need no class of the compiler's own API, and so
    /// can be loaded by a runtime that lacks it.
    public static void addTo(JavaCompiler.CompilationTask task) {
        var javacTask = (JavacTask) task;
        javacTask.addTaskListener(new CompilerChecks(javacTask));
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() != TaskEvent.Kind.ANALYZE || event.getTypeElement() == null) {
            return;
        }
        var classPath = Trees.instance(task).getPath(event.getTypeElement());
        if (classPath != null) {
            new CopyArgumentCheck(task).scan(classPath);
            new ConstantOverflowCheck(task).scan(classPath, null);
            new UnrelatedTypeCheck(task).scan(classPath, null);
        }
    }
}
