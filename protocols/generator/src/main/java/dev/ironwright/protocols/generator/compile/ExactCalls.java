package dev.ironwright.protocols.generator.compile;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.bytecode.NarrowingMethods;

import org.jspecify.annotations.Nullable;

import java.util.Map;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;

/// The JDK's methods that wrap round, and what says the same exactly.
record ExactCalls(Trees trees, ExactText.Names names) {

    private static final Map<String, String> METHODS =
            Map.of(
                    "java.lang.Integer.sum", "Math.addExact",
                    "java.lang.Long.sum", "Math.addExact",
                    "java.lang.Math.abs", "Math.absExact",
                    "java.util.stream.IntStream.sum", "reduce(0, Math::addExact)",
                    "java.util.stream.LongStream.sum", "reduce(0, Math::addExact)",
                    "java.util.stream.Collectors.summingInt", "Exact.summingInt",
                    "java.util.stream.Collectors.summingLong", "Exact.summingLong");

    /// The exact method instead of the one that is named here, or a whole call `reduce(…)` on the
    /// same stream; empty when the method may stay, such as one that gives a fraction.
    String of(TreePath path) {
        var method = trees.getElement(path);
        var type = returned(method);
        if (method == null || type == TypeKind.DOUBLE || type == TypeKind.FLOAT) {
            return "";
        }
        return METHODS.getOrDefault(method.getEnclosingElement() + "." + method.getSimpleName(), "")
                .replaceFirst("\\bMath\\b", names.math())
                .replaceFirst("\\bExact\\b", names.exact());
    }

    /// Returns the name of the method if it is `Long.intValue` or similar, and otherwise "".
    String narrowing(TreePath path) {
        var method = trees.getElement(path);
        var name = method == null ? "" : method.getSimpleName().toString();
        return method != null
                        && NarrowingMethods.contains(
                                String.valueOf(method.getEnclosingElement()), name)
                ? name
                : "";
    }

    /// What a method returns.
    static TypeKind returned(@Nullable Element method) {
        return method instanceof ExecutableElement it
                ? it.getReturnType().getKind()
                : TypeKind.NONE;
    }
}
