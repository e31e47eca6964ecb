package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Doc;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts helper methods of a state record or action into private host methods.
final class HelperMethodConverter {

    private final HelperMethodRegistry helperMethods;
    private final Role role;
    private final Declared declaringType;

    HelperMethodConverter(HelperMethodRegistry helperMethods, Declared declaringType) {
        this.helperMethods = helperMethods;
        this.role = helperMethods.role();
        this.declaringType = declaringType;
    }

    HelperMethod convertStateMethod(MethodDeclaration method) {
        var returnsState = SyntaxPatterns.isType(method.getType(), role.state());
        var hostMethodName =
                helperMethods.reserveMethodName(
                        method.getNameAsString(), method.getNameAsString() + "Now");
        var helperKind = returnsState ? HelperMethod.Kind.MUTATOR : HelperMethod.Kind.QUERY;
        helperMethods.registerPlaceholder(
                method, placeholder(helperKind, hostMethodName, List.of(), Set.of()));
        var scope = MethodScope.ofStateMethod(role, method);
        var rewriter =
                new ExpressionRewriter(
                        returnsState ? InPlaceVariables.addTo(scope, helperMethods, method) : scope,
                        helperMethods);
        var fieldReads = new FieldReadAnalyzer(rewriter.scope(), helperMethods, method);
        var returnConverter =
                new MutatorReturnConverter(new StateUpdateConverter(rewriter, fieldReads));
        var body =
                returnsState
                        ? ReturnRewriter.rewriteBody(method, rewriter, returnConverter)
                        : rewriter.rewrite(method.getBody().orElseThrow());
        var signature =
                "%s %s(%s) "
                        .formatted(
                                returnsState ? "void" : rewriter.rewrite(method.getType()),
                                hostMethodName,
                                String.join(
                                        ", ", parameterDeclarations(method, rewriter, Set.of())));
        return new HelperMethod(
                helperKind,
                hostMethodName,
                List.of(),
                Set.of(),
                text(method, rewriter, "", signature + body),
                fieldReads.fieldsReadBy(method.getBody().orElseThrow()),
                returnConverter.modifiedFields());
    }

    HelperMethod convertActionMethod(MethodDeclaration method) {
        if (SyntaxPatterns.isType(method.getType(), role.state())) {
            throw new UnconvertibleException(
                    "a helper method of the action returns the next state");
        }
        var droppedIndexes = new ImplicitParameters(declaringType, role.state()).indexesIn(method);
        var modelMethodName = method.getNameAsString();
        var returnsOutcome = returnsOutcome(method);
        var placeholder =
                placeholder(
                        returnsOutcome ? HelperMethod.Kind.STEP : HelperMethod.Kind.QUERY,
                        helperMethods.reserveMethodName(
                                modelMethodName,
                                Names.method(declaringType) + Names.capitalized(modelMethodName)),
                        usedComponents(method),
                        droppedIndexes);
        helperMethods.registerPlaceholder(method, placeholder);
        var rewriter = new ExpressionRewriter(newScope(method, droppedIndexes), helperMethods);
        var fieldReads = new FieldReadAnalyzer(rewriter.scope(), helperMethods, method);
        var choiceParameters = new ChoiceParameters(helperMethods);
        var choiceParameterName =
                choiceParameters.parameterName(declaringType, method).filter(_ -> returnsOutcome);
        var returnConverter =
                new OutcomeConverter(
                        rewriter,
                        fieldReads,
                        choiceParameterName.orElse(choiceParameters.noChoiceExpression()));
        var body =
                returnsOutcome
                        ? ReturnRewriter.rewriteBody(method, rewriter, returnConverter)
                        : rewriter.rewrite(method.getBody().orElseThrow());
        var parameters = new ArrayList<String>();
        declaringType.components().stream()
                .filter(component ->
                        placeholder.actionComponents().contains(component.getNameAsString()))
                .forEach(component -> parameters.add(rewriter.rewriteParameter(component)));
        parameters.addAll(parameterDeclarations(method, rewriter, droppedIndexes));
        choiceParameterName.ifPresent(
                name -> parameters.add(choiceParameters.choiceTypeName() + " " + name));
        var returnTypeText =
                returnsOutcome
                        ? helperMethods.typeNames().runtime("Step")
                        : rewriter.rewrite(method.getType());
        var signature =
                "%s %s(%s) "
                        .formatted(
                                returnTypeText, placeholder.name(), String.join(", ", parameters));
        var staticModifier =
                method.isStatic() && droppedIndexes.isEmpty() && !returnsOutcome ? "static " : "";
        return placeholder.withSource(
                text(method, rewriter, staticModifier, signature + body),
                fieldReads.fieldsReadBy(method.getBody().orElseThrow()));
    }

    /// Returns a placeholder for a helper method whose translation is still in progress, so
    /// that recursive calls to it can be translated. The placeholder is assumed to read and
    /// write every field of the host's state.
    private HelperMethod placeholder(
            HelperMethod.Kind helperKind,
            String methodName,
            List<String> componentNames,
            Set<Integer> droppedIndexes) {
        var allFields = Set.copyOf(role.fields());
        return new HelperMethod(
                helperKind, methodName, componentNames, droppedIndexes, "", allFields, allFields);
    }

    static boolean returnsOutcome(MethodDeclaration method) {
        return Stream.of("Outcome", "Outcome.Move")
                .anyMatch(name -> Symbols.isApi(method.getType(), name));
    }

    private MethodScope newScope(MethodDeclaration method, Set<Integer> droppedIndexes) {
        var stateParameter =
                droppedParameter(method, droppedIndexes, role.state().symbol()::equals);
        var localParameter = droppedParameter(method, droppedIndexes, type -> type.isApi("Local"));
        var scope =
                MethodScope.ofActionMethod(
                        declaringType,
                        role,
                        stateParameter,
                        localParameter,
                        helperMethods.model(),
                        method);
        var shadowedNames = new HashSet<>(scope.actionParameterNames());
        shadowedNames.retainAll(scope.localVariableNames());
        shadowedNames.retainAll(usedComponents(method));
        if (!shadowedNames.isEmpty()) {
            throw new UnconvertibleException(
                    "a local variable shadows an action parameter that the method reads");
        }
        return returnsOutcome(method)
                ? InPlaceVariables.addTo(scope, helperMethods, method)
                : scope;
    }

    private static Optional<Symbol> droppedParameter(
            MethodDeclaration method, Set<Integer> droppedIndexes, Predicate<Symbol> isType) {
        return droppedIndexes.stream()
                .map(method::getParameter)
                .filter(parameter -> Symbols.of(parameter.getType()).filter(isType).isPresent())
                .flatMap(parameter -> Symbols.of(parameter).stream())
                .findFirst();
    }

    /// Returns the names of the action's parameters that the method reads, directly or through
    /// other methods.
    private List<String> usedComponents(MethodDeclaration method) {
        var names =
                Symbols.reachableFrom(method).stream()
                        .filter(member ->
                                member.isMemberOf(declaringType.symbol()) && !member.isStatic())
                        .filter(member -> member.kind().isField() || member.declaration().isEmpty())
                        .map(Symbol::name)
                        .collect(Collectors.toSet());
        return declaringType.components().stream()
                .filter(component -> !helperMethods.model().isBounds(component))
                .map(Parameter::getNameAsString)
                .filter(names::contains)
                .toList();
    }

    private static List<String> parameterDeclarations(
            MethodDeclaration method, ExpressionRewriter rewriter, Set<Integer> droppedIndexes) {
        var parameters = new ArrayList<String>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (!droppedIndexes.contains(i)) {
                parameters.add(rewriter.rewriteParameter(method.getParameter(i)));
            }
        }
        return parameters;
    }

    private static String text(
            MethodDeclaration method,
            ExpressionRewriter rewriter,
            String staticModifier,
            String signatureAndBody) {
        var lines = new ArrayList<>(Doc.of(method).commentWithTags());
        var generics =
                method.getTypeParameters().stream()
                        .map(rewriter::rewrite)
                        .collect(Collectors.joining(", ", "<", "> "));
        lines.add(
                "private "
                        + staticModifier
                        + (method.getTypeParameters().isEmpty() ? "" : generics)
                        + signatureAndBody);
        return String.join("\n", lines);
    }

    /// Rewrites `return nextState` in a state record's method into updates of the host's fields.
    private static final class MutatorReturnConverter implements ReturnRewriter.ReturnConverter {

        private final StateUpdateConverter updateConverter;
        private final Set<String> modifiedFields = new HashSet<>();

        MutatorReturnConverter(StateUpdateConverter updateConverter) {
            this.updateConverter = updateConverter;
        }

        /// Returns the fields that any return statement of the method may modify.
        Set<String> modifiedFields() {
            return Set.copyOf(modifiedFields);
        }

        @Override
        public List<String> toStatements(
                Expression returnedValue, BranchExit branchExit, ReturnRewriter returnRewriter) {
            var fieldUpdates = updateConverter.toFieldUpdates(returnedValue);
            modifiedFields.addAll(fieldUpdates.modifiedFields());
            var lines = new ArrayList<>(fieldUpdates.lines());
            lines.addAll(branchExit.statements(""));
            return lines.isEmpty() && !updateConverter.isInPlaceVariable(returnedValue)
                    ? List.of("// Nothing changes.")
                    : lines;
        }

        @Override
        public Optional<List<String>> toFieldUpdates(ExpressionStmt statement) {
            var fieldUpdates = updateConverter.convertAssignment(statement);
            fieldUpdates.ifPresent(updates -> modifiedFields.addAll(updates.modifiedFields()));
            return fieldUpdates.map(updates -> updates.lines());
        }

        @Override
        public BranchExit exitKind(boolean isLastStatement) {
            return isLastStatement ? BranchExit.FALL_THROUGH : BranchExit.RETURN_VOID;
        }
    }
}
