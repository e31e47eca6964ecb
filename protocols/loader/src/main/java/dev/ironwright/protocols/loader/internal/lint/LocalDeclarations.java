package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.loader.internal.lint.ReachableCode.LocatedInstruction;
import dev.ironwright.protocols.model.Mistake;

import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds claims and actions declared as lambdas, anonymous classes or local records.
///
/// The checker does not discover these. One that the model may call as a helper is a warning.
record LocalDeclarations(ReachableCode code) {

    Stream<IneffectiveCode> find(List<Class<?>> classes) {
        var lambdas =
                code.declaredInstructions().stream()
                        .filter(LocatedInstruction::isLambda)
                        .flatMap(this::lambda);
        var localClassFindings =
                classes.stream()
                        .filter(type -> type.isAnonymousClass() || type.isLocalClass())
                        .filter(type -> isPart(type) && !Modifier.isAbstract(type.getModifiers()))
                        .filter(type -> code.uses(type.getEnclosingClass()))
                        .map(type -> finding(site(type), type, describeForm(type)));
        return Stream.concat(lambdas, localClassFindings);
    }

    private Stream<IneffectiveCode> lambda(LocatedInstruction instruction) {
        var lambdaType =
                ((InvokeDynamicInstruction) instruction.instruction()).typeSymbol().returnType();
        return code.type(lambdaType).stream()
                .filter(LocalDeclarations::isPart)
                .map(type -> finding(instruction.site(), type, "a lambda"));
    }

    private static boolean isPart(Class<?> type) {
        return Claim.class.isAssignableFrom(type) || Action.class.isAssignableFrom(type);
    }

    private static String describeForm(Class<?> type) {
        return type.isAnonymousClass()
                ? "an anonymous class"
                : "a local %s (%s)"
                        .formatted(type.isRecord() ? "record" : "class", type.getSimpleName());
    }

    private IneffectiveCode finding(Mistake.Site site, Class<?> type, String declarationForm) {
        boolean mayBeHelper = mayBeCalled(type);
        boolean claim = Claim.class.isAssignableFrom(type);
        var effect = claim ? "is never checked" : "is never taken";
        return new IneffectiveCode(
                site,
                "%s declared as %s %s"
                        .formatted(
                                claim ? "a claim" : "an action",
                                declarationForm,
                                mayBeHelper ? "runs only where the model calls it" : effect),
                "Declare it as a record nested in the protocol class, outside any method.",
                !mayBeHelper);
    }

    /// Returns true if other reachable code calls a method of the type, directly or through an
    /// interface.
    private boolean mayBeCalled(Class<?> type) {
        if (!type.isInterface() && !code.uses(type)) {
            return false;
        }
        var methods = Arrays.stream(type.getDeclaredMethods()).map(it -> it.getName()).toList();
        return code.instructions().stream()
                .filter(located -> located.type() != type)
                .flatMap(located -> located.target().stream())
                .filter(called ->
                        type.isInterface() || methods.contains(called.name().stringValue()))
                .flatMap(called -> code.type(called.owner().asSymbol()).stream())
                .anyMatch(owner -> owner.isAssignableFrom(type));
    }

    private static Mistake.Site site(Class<?> type) {
        int line =
                ClassFiles.parse(type).stream()
                        .flatMap(file -> file.methods().stream())
                        .flatMap(method -> method.code().stream())
                        .flatMap(body -> body.elementStream())
                        .filter(LineNumber.class::isInstance)
                        .mapToInt(element -> ((LineNumber) element).line())
                        .min()
                        .orElse(0);
        return new Mistake.Site(type.getName(), "", line, Optional.empty(), Optional.empty());
    }
}
