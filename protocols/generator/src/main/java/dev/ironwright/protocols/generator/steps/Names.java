package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.TypePatternExpr;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Chooses identifiers for generated code that do not clash with existing names.
public final class Names {

    /// The methods of `Object` that an action's method must not be named after.
    static final Set<String> OBJECT_METHOD_NAMES =
            Set.of(
                    "wait",
                    "notify",
                    "notifyAll",
                    "finalize",
                    "getClass",
                    "clone",
                    "toString",
                    "hashCode",
                    "equals");

    private Names() {}

    /// Returns the first unused candidate. If all are taken, appends a number to the last
    /// one.
    public static String pick(Set<String> usedNames, String... candidateNames) {
        var lastCandidate = candidateNames[candidateNames.length - 1];
        var numberedNames =
                Stream.iterate(2, suffix -> suffix + 1).map(suffix -> lastCandidate + suffix);
        return Stream.concat(Arrays.stream(candidateNames), numberedNames)
                .filter(name -> !usedNames.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /// The name of the method for an action: `grant` for `Grant`.
    public static String method(String actionName) {
        var name = decapitalized(actionName);
        return SourceVersion.isKeyword(name) || OBJECT_METHOD_NAMES.contains(name)
                ? name + "Step"
                : name;
    }

    static String method(Declared action) {
        var name = method(action.type().getSimpleName());
        return List.of("snapshot", "become", "perform").contains(name) ? name + "Step" : name;
    }

    public static String decapitalized(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    public static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /// Returns the names of all variables that the code declares.
    static Set<String> variablesDeclaredIn(Node syntaxNode) {
        var variableNames = new HashSet<String>();
        syntaxNode.walk(
                VariableDeclarator.class,
                declaration -> variableNames.add(declaration.getNameAsString()));
        syntaxNode.walk(
                Parameter.class, declaration -> variableNames.add(declaration.getNameAsString()));
        syntaxNode.walk(
                TypePatternExpr.class,
                declaration -> variableNames.add(declaration.getNameAsString()));
        return variableNames;
    }
}
