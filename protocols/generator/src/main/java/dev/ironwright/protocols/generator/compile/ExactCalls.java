package dev.ironwright.protocols.generator.compile;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.bytecode.NarrowingMethods;
import dev.ironwright.protocols.internal.bytecode.OverflowingMethods;

import org.jspecify.annotations.Nullable;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;

/// Finds overflow-checking replacements for calls to JDK methods that overflow silently.
record ExactCalls(Trees trees, ExactText.Names names) {

    /// Returns the overflow-checking replacement of the method at the path: a method name, or
    /// a complete `reduce(…)` call for a stream's sum. Returns "" if none is needed.
    String replacement(TreePath path) {
        var method = trees.getElement(path);
        var type = returnKind(method);
        if (method == null || type == TypeKind.DOUBLE || type == TypeKind.FLOAT) {
            return "";
        }
        var owner = String.valueOf(method.getEnclosingElement());
        return OverflowingMethods.replacement(owner, method.getSimpleName().toString())
                .map(it ->
                        method.getModifiers().contains(Modifier.STATIC)
                                ? (it.owner() == Math.class ? names.math() : names.exact())
                                        + "."
                                        + it.name()
                                : "reduce(0, " + names.math() + "::addExact)")
                .orElse("");
    }

    /// Returns the name of the method if it is `Long.intValue` or similar, and otherwise "".
    String narrowingMethod(TreePath path) {
        var method = trees.getElement(path);
        var name = method == null ? "" : method.getSimpleName().toString();
        return method != null
                        && NarrowingMethods.contains(
                                String.valueOf(method.getEnclosingElement()), name)
                ? name
                : "";
    }

    /// Returns the kind of the method's return type, or `NONE` if the element is not a
    /// method.
    static TypeKind returnKind(@Nullable Element method) {
        return method instanceof ExecutableElement it
                ? it.getReturnType().getKind()
                : TypeKind.NONE;
    }
}
