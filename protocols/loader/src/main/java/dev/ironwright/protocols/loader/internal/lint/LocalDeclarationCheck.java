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
record LocalDeclarationCheck(ReachableCode reachableCode) {

    Stream<IneffectiveCode> findLocalDeclarations(List<Class<?>> classes) {
        var lambdaFindings =
                reachableCode.declaredInstructions().stream()
                        .filter(LocatedInstruction::isLambda)
                        .flatMap(this::lambdaFindings);
        var localClassFindings =
                classes.stream()
                        .filter(type -> type.isAnonymousClass() || type.isLocalClass())
                        .filter(type ->
                                isClaimOrAction(type) && !Modifier.isAbstract(type.getModifiers()))
                        .filter(type -> reachableCode.isClassUsed(type.getEnclosingClass()))
                        .map(type -> newFinding(siteOf(type), type, describeForm(type)));
        return Stream.concat(lambdaFindings, localClassFindings);
    }

    private Stream<IneffectiveCode> lambdaFindings(LocatedInstruction instruction) {
        var lambdaType =
                ((InvokeDynamicInstruction) instruction.instruction()).typeSymbol().returnType();
        return reachableCode.loadType(lambdaType).stream()
                .filter(LocalDeclarationCheck::isClaimOrAction)
                .map(type -> newFinding(instruction.site(), type, "a lambda"));
    }

    private static boolean isClaimOrAction(Class<?> type) {
        return Claim.class.isAssignableFrom(type) || Action.class.isAssignableFrom(type);
    }

    private static String describeForm(Class<?> type) {
        return type.isAnonymousClass()
                ? "an anonymous class"
                : "a local %s (%s)"
                        .formatted(type.isRecord() ? "record" : "class", type.getSimpleName());
    }

    private IneffectiveCode newFinding(Mistake.Site site, Class<?> type, String declarationForm) {
        boolean mayBeHelper = mayBeCalled(type);
        boolean isClaim = Claim.class.isAssignableFrom(type);
        var consequence = isClaim ? "is never checked" : "is never taken";
        return new IneffectiveCode(
                site,
                "%s declared as %s %s"
                        .formatted(
                                isClaim ? "a claim" : "an action",
                                declarationForm,
                                mayBeHelper ? "runs only where the model calls it" : consequence),
                "Declare it as a record nested in the protocol class, outside any method.",
                !mayBeHelper);
    }

    /// Returns true if reachable code outside the type may call one of the type's methods,
    /// directly or through an interface.
    private boolean mayBeCalled(Class<?> type) {
        if (!type.isInterface() && !reachableCode.isClassUsed(type)) {
            return false;
        }
        var methodNames =
                Arrays.stream(type.getDeclaredMethods()).map(method -> method.getName()).toList();
        return reachableCode.instructions().stream()
                .filter(locatedInstruction -> locatedInstruction.declaringClass() != type)
                .flatMap(locatedInstruction -> locatedInstruction.targetMethod().stream())
                .filter(calledMethod ->
                        type.isInterface()
                                || methodNames.contains(calledMethod.name().stringValue()))
                .flatMap(calledMethod ->
                        reachableCode.loadType(calledMethod.owner().asSymbol()).stream())
                .anyMatch(ownerClass -> ownerClass.isAssignableFrom(type));
    }

    private static Mistake.Site siteOf(Class<?> type) {
        int line =
                ClassFiles.parse(type).stream()
                        .flatMap(classModel -> classModel.methods().stream())
                        .flatMap(method -> method.code().stream())
                        .flatMap(body -> body.elementStream())
                        .filter(LineNumber.class::isInstance)
                        .mapToInt(element -> ((LineNumber) element).line())
                        .min()
                        .orElse(0);
        return new Mistake.Site(type.getName(), "", line, Optional.empty(), Optional.empty());
    }
}
