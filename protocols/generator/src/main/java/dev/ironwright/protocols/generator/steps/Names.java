package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.TypePatternExpr;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Chooses identifiers for generated code that do not clash with existing names.
public final class Names {

    /// The methods of `Object` that an action's method must not be named after.
    private static final Set<String> OBJECT_METHODS =
            Set.of("wait", "notify", "notifyAll", "finalize", "getClass", "clone", "toString");

    private Names() {}

    /// Returns the first unused candidate. If all are taken, appends a number to the last
    /// one.
    public static String pick(Set<String> usedNames, String... candidates) {
        var last = candidates[candidates.length - 1];
        var numbered = Stream.iterate(2, n -> n + 1).map(n -> last + n);
        return Stream.concat(Arrays.stream(candidates), numbered)
                .filter(name -> !usedNames.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /// The name of the method for an action: `grant` for `Grant`.
    public static String method(String action) {
        var name = decapitalized(action);
        return SourceVersion.isKeyword(name) || OBJECT_METHODS.contains(name)
                ? name + "Step"
                : name;
    }

    public static String decapitalized(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    public static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /// Returns the names of all variables that the code declares.
    static Set<String> declaredIn(Node code) {
        var names = new HashSet<String>();
        code.walk(VariableDeclarator.class, each -> names.add(each.getNameAsString()));
        code.walk(Parameter.class, each -> names.add(each.getNameAsString()));
        code.walk(TypePatternExpr.class, each -> names.add(each.getNameAsString()));
        return names;
    }
}
