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
record OverflowCheckedCalls(Trees trees, ExactText.QualifierNames qualifierNames) {

    /// Returns the overflow-checking replacement of the method at the path: a method name, or
    /// a complete `reduce(…)` call for a stream's sum. Returns "" if none is needed.
    String checkedReplacement(TreePath methodPath) {
        var method = trees.getElement(methodPath);
        var returnKind = returnKind(method);
        if (method == null || returnKind == TypeKind.DOUBLE || returnKind == TypeKind.FLOAT) {
            return "";
        }
        var declaringClassName = String.valueOf(method.getEnclosingElement());
        return OverflowingMethods.checkedReplacement(
                        declaringClassName, method.getSimpleName().toString())
                .map(checkedMethod ->
                        method.getModifiers().contains(Modifier.STATIC)
                                ? (checkedMethod.owner() == Math.class
                                                ? qualifierNames.mathClassName()
                                                : qualifierNames.exactClassName())
                                        + "."
                                        + checkedMethod.name()
                                : "reduce(0, " + qualifierNames.mathClassName() + "::addExact)")
                .orElse("");
    }

    /// Returns the name of the method if it is `Long.intValue` or similar, and otherwise "".
    String narrowingMethodName(TreePath methodPath) {
        var method = trees.getElement(methodPath);
        var name = method == null ? "" : method.getSimpleName().toString();
        return method != null
                        && NarrowingMethods.isNarrowing(
                                String.valueOf(method.getEnclosingElement()), name)
                ? name
                : "";
    }

    /// Returns the kind of the method's return type, or `NONE` if the element is not a
    /// method.
    static TypeKind returnKind(@Nullable Element method) {
        return method instanceof ExecutableElement executable
                ? executable.getReturnType().getKind()
                : TypeKind.NONE;
    }
}
