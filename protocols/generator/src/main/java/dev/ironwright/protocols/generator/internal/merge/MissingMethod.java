package dev.ironwright.protocols.generator.internal.merge;

import com.github.javaparser.ast.body.MethodDeclaration;

import java.util.List;
import java.util.stream.Stream;

/// A public or overriding method of a generated class that the user's version lacks. The compiler
/// reports the absence of other methods, if it matters.
///
/// @param changesBehaviour whether an inherited method takes its place in a running server
public record MissingMethod(String className, String signature, boolean changesBehaviour) {

    /// Compares two versions of a Java file. One with a syntax error has no missing methods.
    public static List<MissingMethod> in(String keptText, String generatedText) {
        return Declaration.parse(keptText)
                .flatMap(kept ->
                        Declaration.parse(generatedText)
                                .map(generated -> in(kept.name(), kept, generated).toList()))
                .orElse(List.of());
    }

    private static Stream<MissingMethod> in(String name, Declaration kept, Declaration generated) {
        return generated.children().stream()
                .flatMap(member -> {
                    var keptMember = kept.child(member.key());
                    if (keptMember.isPresent()) {
                        return in(name + "." + member.name(), keptMember.get(), member);
                    }
                    var modifiers = member.tokensBeforeName();
                    boolean overrides = modifiers.contains("Override");
                    boolean isNeeded =
                            member.kind() == MethodDeclaration.class
                                    && (overrides || modifiers.contains("public"));
                    boolean changesBehaviour = overrides && !member.name().equals("toString");
                    return isNeeded
                            ? Stream.of(new MissingMethod(name, member.key(), changesBehaviour))
                            : Stream.empty();
                });
    }
}
