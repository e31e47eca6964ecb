package dev.ironwright.protocols.generator.internal.export;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;

import dev.ironwright.protocols.generator.internal.tokens.SyntaxTrees;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A public or overriding method of a generated class that the user's version lacks. The compiler
/// reports the absence of other methods, if it matters.
///
/// @param changesBehaviour whether an inherited method takes its place in a running server
public record MissingMethod(String className, String signature, boolean changesBehaviour) {

    /// Compares two versions of a Java file. One with a syntax error has no missing methods.
    public static List<MissingMethod> in(String keptText, String generatedText) {
        var keptClasses = classesOf(keptText);
        var missing = new ArrayList<MissingMethod>();
        classesOf(generatedText)
                .forEach((name, generated) -> {
                    var kept = keptClasses.get(name);
                    if (kept != null) {
                        missing.addAll(in(name, kept, generated));
                    }
                });
        return missing;
    }

    private static List<MissingMethod> in(
            String className, TypeDeclaration<?> kept, TypeDeclaration<?> generated) {
        var keptSignatures = kept.getMethods().stream().map(MissingMethod::signatureOf).toList();
        var missing = new ArrayList<MissingMethod>();
        for (var method : generated.getMethods()) {
            boolean overrides = method.isAnnotationPresent(Override.class);
            if ((overrides || method.getModifiers().contains(Modifier.publicModifier()))
                    && !keptSignatures.contains(signatureOf(method))) {
                boolean changesBehaviour =
                        overrides && !method.getNameAsString().equals("toString");
                missing.add(new MissingMethod(className, signatureOf(method), changesBehaviour));
            }
        }
        return missing;
    }

    /// Returns a file's top-level and member classes by their qualified names.
    private static Map<String, TypeDeclaration<?>> classesOf(String text) {
        var classes = new LinkedHashMap<String, TypeDeclaration<?>>();
        SyntaxTrees.parse(text)
                .map(CompilationUnit::getTypes)
                .ifPresent(types -> types.forEach(type -> addWithMembers(type, classes)));
        return classes;
    }

    private static void addWithMembers(
            TypeDeclaration<?> type, Map<String, TypeDeclaration<?>> classes) {
        classes.put(type.getFullyQualifiedName().orElseThrow(), type);
        for (var member : type.getMembers()) {
            if (member instanceof TypeDeclaration<?> memberType) {
                addWithMembers(memberType, classes);
            }
        }
    }

    /// Omits type arguments and qualifiers, which an edit may spell differently.
    private static String signatureOf(MethodDeclaration method) {
        return method.getParameters().stream()
                .map(it -> it.getTypeAsString() + (it.isVarArgs() ? "[]" : ""))
                .map(type -> type.replaceAll("<.*>|\\w+\\.", ""))
                .collect(Collectors.joining(",", method.getNameAsString() + "(", ")"));
    }
}
