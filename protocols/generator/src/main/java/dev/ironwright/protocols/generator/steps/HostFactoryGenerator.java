package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates a host's factory method from the initial state given in the protocol's `setup`.
final class HostFactoryGenerator {

    private final ModelSource model;
    private final HelperMethodRegistry helperMethods;
    private final Role role;
    private final boolean hasOutbox;

    /// @param hasOutbox whether the host has an outbox field
    HostFactoryGenerator(ModelSource model, HelperMethodRegistry helperMethods, boolean hasOutbox) {
        this.model = model;
        this.helperMethods = helperMethods;
        this.hasOutbox = hasOutbox;
        this.role = helperMethods.role();
    }

    /// The parsed function that computes a host's initial state, and the name of its parameter.
    private record InitialStateFunction(
            Node body, Optional<Expression> soleResult, String localParameterName) {}

    /// The parameter names of a generated host's factory method.
    ///
    /// @param choiceName empty if the initial state is deterministic
    private record ParameterNames(
            String localParameterName, String outboxName, Optional<String> choiceName) {}

    StartText generate() {
        var initialStateFunction = findInitialState();
        var inlinedCall =
                initialStateFunction
                        .soleResult()
                        .flatMap(resultExpression ->
                                new InitialStateInliner(model, role)
                                        .findInlinableCall(resultExpression));
        var localVariables = localVariables(initialStateFunction, inlinedCall);
        var parameterNames = parameterNames(initialStateFunction, inlinedCall, localVariables);
        var rewriter =
                new ExpressionRewriter(
                        newScope(localVariables),
                        helperMethods,
                        boundsReplacements(initialStateFunction));
        var returnConverter =
                new InitialStateConverter(rewriter, model.setup(), factoryNames(parameterNames));
        var body =
                inlinedCall
                        .map(call -> inlinedBody(call, rewriter, returnConverter))
                        .orElseGet(
                                () -> factoryBody(initialStateFunction, rewriter, returnConverter));
        var factoryName = helperMethods.reserveMethodName("initial", "starting", "fresh");
        var parameters = factoryParameters(parameterNames, body, returnConverter);
        var parameterList =
                parameters.stream()
                        .map(parameter -> parameter.type() + " " + parameter.name())
                        .collect(Collectors.joining(", "));
        return new StartText(
                factoryName,
                parameters,
                "/// Creates a host in its initial state.\npublic static %s %s(%s) %s"
                        .formatted(role.host(), factoryName, parameterList, body),
                returnConverter.appliesOutcome(),
                returnConverter.needsStateConstructor());
    }

    /// Returns a text substitution that maps `bounds.parameters()` to `bounds`, because a
    /// generated host stores only the protocol parameters, not the search bounds. Throws
    /// [Ungeneratable] if the initial state depends on a search bound.
    private Map<String, String> boundsReplacements(InitialStateFunction initialStateFunction) {
        var parametersComponent = model.parametersInBounds();
        if (parametersComponent.isEmpty()) {
            return Map.of();
        }
        var parametersCall = boundsName() + "." + parametersComponent.get() + "()";
        if (mentionsName(
                initialStateFunction.body().toString().replace(parametersCall, ""), boundsName())) {
            throw new Ungeneratable(
                    ("the initial state of %s depends on search bounds, which servers"
                                    + " do not have; use only %s")
                            .formatted(role.state().name(), parametersCall));
        }
        return Map.of(parametersCall, boundsName());
    }

    private static Set<String> localVariables(
            InitialStateFunction initialStateFunction,
            Optional<InitialStateInliner.InlinedCall> inlinedCall) {
        var localVariables = Names.variablesDeclaredIn(initialStateFunction.body());
        inlinedCall.ifPresent(
                call -> localVariables.addAll(Names.variablesDeclaredIn(call.method())));
        localVariables.remove(initialStateFunction.localParameterName());
        return Set.copyOf(localVariables);
    }

    private ParameterNames parameterNames(
            InitialStateFunction initialStateFunction,
            Optional<InitialStateInliner.InlinedCall> inlinedCall,
            Set<String> localVariables) {
        var usedNames = new HashSet<>(localVariables);
        usedNames.add(initialStateFunction.localParameterName());
        usedNames.add(boundsName());
        var sourceText =
                initialStateFunction.body()
                        + inlinedCall.map(call -> call.method().toString()).orElse("");
        var isNondeterministic = Pattern.compile("\\boneOf\\b").matcher(sourceText).find();
        return new ParameterNames(
                initialStateFunction.localParameterName(),
                Names.pick(usedNames, role.out(), "outbox"),
                isNondeterministic
                        ? Optional.of(Names.pick(usedNames, "choice", "chooser"))
                        : Optional.empty());
    }

    private String boundsName() {
        return model.setup().getParameter(0).getNameAsString();
    }

    private MethodScope newScope(Set<String> localVariables) {
        return new MethodScope(
                model.protocol(),
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                localVariables);
    }

    private InitialStateConverter.FactoryNames factoryNames(ParameterNames parameterNames) {
        var hostArguments = new ArrayList<>(List.of(parameterNames.localParameterName()));
        if (hasOutbox) {
            hostArguments.add(parameterNames.outboxName());
        }
        if (role.looksAtBounds(model.bounds())) {
            hostArguments.add(boundsName());
        }
        var choiceExpression =
                parameterNames
                        .choiceName()
                        .orElseGet(() -> new ChoiceParameters(helperMethods).noChoiceExpression());
        return new InitialStateConverter.FactoryNames(
                List.copyOf(hostArguments), parameterNames.outboxName(), choiceExpression);
    }

    private List<StartText.Given> factoryParameters(
            ParameterNames parameterNames, String body, InitialStateConverter returnConverter) {
        var parameters =
                new ArrayList<>(
                        List.of(new StartText.Given("Local", parameterNames.localParameterName())));
        if (hasOutbox
                || mentionsName(body, parameterNames.outboxName())
                || returnConverter.appliesOutcome()) {
            parameters.add(
                    new StartText.Given(
                            helperMethods.typeNames().runtime("Outbox"),
                            parameterNames.outboxName()));
        }
        if (role.looksAtBounds(model.bounds()) || mentionsName(body, boundsName())) {
            parameters.add(new StartText.Given(model.bounds(), boundsName()));
        }
        parameterNames
                .choiceName()
                .ifPresent(name ->
                        parameters.add(
                                new StartText.Given(
                                        new ChoiceParameters(helperMethods).choiceTypeName(),
                                        name)));
        return List.copyOf(parameters);
    }

    private String factoryBody(
            InitialStateFunction initialStateFunction,
            ExpressionRewriter rewriter,
            InitialStateConverter returnConverter) {
        if (initialStateFunction.soleResult().isPresent()) {
            var lines =
                    ReturnRewriter.toStatements(
                            initialStateFunction.soleResult().get(), rewriter, returnConverter);
            return withSetupVariables(Indent.braced(lines), rewriter);
        }
        return withSetupVariables(
                ReturnRewriter.rewriteBody(
                        (BlockStmt) initialStateFunction.body(), rewriter, returnConverter),
                rewriter);
    }

    /// Returns the body of an inlined method, with its parameters declared as local
    /// variables.
    private String inlinedBody(
            InitialStateInliner.InlinedCall inlinedCall,
            ExpressionRewriter rewriter,
            InitialStateConverter returnConverter) {
        var body =
                ReturnRewriter.rewriteBody(
                        inlinedCall.method(),
                        rewriter,
                        inlinedCall.returnsOutcome()
                                ? returnConverter
                                : returnConverter.stateReturnConverter());
        var lines = new ArrayList<String>();
        inlinedCall
                .argumentsByParameter()
                .forEach((parameter, argument) -> {
                    var argumentText = rewriter.rewrite(argument);
                    if (!argumentText.equals(parameter.getNameAsString())) {
                        lines.add(
                                rewriter.rewriteParameter(parameter) + " = " + argumentText + ";");
                    }
                });
        return withSetupVariables(MethodBodies.prepend(lines, body), rewriter);
    }

    /// Returns the body, preceded by the declarations of the variables that it uses from the
    /// model's `setup` method.
    private String withSetupVariables(String body, ExpressionRewriter rewriter) {
        var statements = model.setup().getBody().orElseThrow().getStatements();
        var extendedBody = body;
        for (int i = statements.size() - 1; i >= 0; i--) {
            var statement = statements.get(i);
            if (declaresVariableUsedIn(statement, extendedBody)) {
                extendedBody =
                        MethodBodies.prepend(List.of(rewriter.rewrite(statement)), extendedBody);
            }
        }
        return extendedBody;
    }

    private static boolean declaresVariableUsedIn(Statement statement, String sourceText) {
        return statement instanceof ExpressionStmt expression
                && expression.getExpression().isVariableDeclarationExpr()
                && expression.getExpression().asVariableDeclarationExpr().getVariables().stream()
                        .anyMatch(variable -> mentionsName(sourceText, variable.getNameAsString()));
    }

    private static boolean mentionsName(String sourceText, String name) {
        return Pattern.compile("(?<![.\\w])" + name + "\\b").matcher(sourceText).find();
    }

    /// Finds the role's initial-state function: the last argument of a call such as
    /// `hosts(Acceptor.class, n, start)`.
    private InitialStateFunction findInitialState() {
        return model.setup().findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getNameAsString().equals("hosts"))
                .filter(call -> call.getArguments().size() == 3)
                .filter(call ->
                        call.getArgument(0) instanceof ClassExpr classLiteral
                                && SyntaxPatterns.hasSimpleName(
                                        classLiteral.getType(), role.state().name()))
                .findFirst()
                .flatMap(call -> parseInitialState(call.getArgument(2)))
                .orElseThrow(this::missingInitialStateError);
    }

    private Optional<InitialStateFunction> parseInitialState(Expression function) {
        if (function instanceof LambdaExpr lambda) {
            var parameterName = lambda.getParameter(0).getNameAsString();
            return Optional.of(
                    new InitialStateFunction(
                            lambda.getBody(),
                            lambda.getExpressionBody(),
                            parameterName.matches("_+") ? role.at() : parameterName));
        }
        return function instanceof MethodReferenceExpr reference
                ? model.protocol()
                        .method(reference.getIdentifier())
                        .map(HostFactoryGenerator::parseInitialState)
                : Optional.empty();
    }

    private static InitialStateFunction parseInitialState(MethodDeclaration method) {
        var body = method.getBody().orElseThrow();
        var soleResult =
                body.getStatements().size() == 1
                                && body.getStatement(0) instanceof ReturnStmt returnStatement
                        ? returnStatement.getExpression()
                        : Optional.<Expression>empty();
        return new InitialStateFunction(body, soleResult, method.getParameter(0).getNameAsString());
    }

    private Ungeneratable missingInitialStateError() {
        return new Ungeneratable(
                ("cannot find the initial state of %s; write `hosts(%s.class, …, at ->"
                                        + " …)` directly in the")
                                .formatted(role.state().name(), role.state().name())
                        + " setup method");
    }
}
