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
final class Starts {

    private final ModelSource model;
    private final Helpers helpers;
    private final Role role;
    private final boolean sends;

    /// @param sends whether the host has an outbox field
    Starts(ModelSource model, Helpers helpers, boolean sends) {
        this.model = model;
        this.helpers = helpers;
        this.sends = sends;
        this.role = helpers.role();
    }

    /// The parsed function that computes a host's initial state, and the name of its parameter.
    private record InitialStateFunction(Node code, Optional<Expression> value, String at) {}

    /// The parameter names of a generated host's factory method.
    ///
    /// @param choice empty if the initial state is deterministic
    private record ParameterNames(String at, String out, Optional<String> choice) {}

    StartText generate() {
        var start = findInitialState();
        var inlinedCall = start.value().flatMap(value -> new Inlining(model, role).of(value));
        var localVariables = localVariables(start, inlinedCall);
        var names = parameterNames(start, inlinedCall, localVariables);
        var rewriter = new Rewriter(scope(localVariables), helpers, boundsReplacements(start));
        var returnConverter = new StartEnding(rewriter, model.setup(), names(names));
        var body =
                inlinedCall
                        .map(it -> inlinedBody(it, rewriter, returnConverter))
                        .orElseGet(() -> body(start, rewriter, returnConverter));
        var name = helpers.reserveMethodName("initial", "starting", "fresh");
        var parameters = parameters(names, body, returnConverter);
        var text =
                parameters.stream()
                        .map(each -> each.type() + " " + each.name())
                        .collect(Collectors.joining(", "));
        return new StartText(
                name,
                parameters,
                "/// Creates a host in its initial state.\npublic static %s %s(%s) %s"
                        .formatted(role.host(), name, text, body),
                returnConverter.appliesOutcome(),
                returnConverter.takesState());
    }

    /// Returns a text substitution that maps `bounds.parameters()` to `bounds`, because a
    /// generated host stores only the protocol parameters, not the search bounds. Throws
    /// [Ungeneratable] if the initial state depends on a search bound.
    private Map<String, String> boundsReplacements(InitialStateFunction start) {
        var parameters = model.parametersInBounds();
        if (parameters.isEmpty()) {
            return Map.of();
        }
        var parametersCall = boundsName() + "." + parameters.get() + "()";
        if (mentions(start.code().toString().replace(parametersCall, ""), boundsName())) {
            throw new Ungeneratable(
                    ("the initial state of %s depends on search bounds, which servers"
                                    + " do not have; use only %s")
                            .formatted(role.state().name(), parametersCall));
        }
        return Map.of(parametersCall, boundsName());
    }

    private static Set<String> localVariables(
            InitialStateFunction start, Optional<Inlining.Inlined> inlinedCall) {
        var localVariables = Names.declaredIn(start.code());
        inlinedCall.ifPresent(it -> localVariables.addAll(Names.declaredIn(it.method())));
        localVariables.remove(start.at());
        return Set.copyOf(localVariables);
    }

    private ParameterNames parameterNames(
            InitialStateFunction start,
            Optional<Inlining.Inlined> inlinedCall,
            Set<String> localVariables) {
        var usedNames = new HashSet<>(localVariables);
        usedNames.add(start.at());
        usedNames.add(boundsName());
        var code = start.code() + inlinedCall.map(it -> it.method().toString()).orElse("");
        var isNondeterministic = Pattern.compile("\\boneOf\\b").matcher(code).find();
        return new ParameterNames(
                start.at(),
                Names.pick(usedNames, role.out(), "outbox"),
                isNondeterministic
                        ? Optional.of(Names.pick(usedNames, "choice", "chooser"))
                        : Optional.empty());
    }

    private String boundsName() {
        return model.setup().getParameter(0).getNameAsString();
    }

    private Scope scope(Set<String> localVariables) {
        return new Scope(
                model.protocol(),
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                localVariables);
    }

    private StartEnding.StartNames names(ParameterNames names) {
        var host = new ArrayList<>(List.of(names.at()));
        if (sends) {
            host.add(names.out());
        }
        if (role.looksAtBounds(model.bounds())) {
            host.add(boundsName());
        }
        var choice = names.choice().orElseGet(() -> new Choices(helpers).noChoice());
        return new StartEnding.StartNames(List.copyOf(host), names.out(), choice);
    }

    private List<StartText.Given> parameters(
            ParameterNames names, String body, StartEnding returnConverter) {
        var parameters = new ArrayList<>(List.of(new StartText.Given("Local", names.at())));
        if (sends || mentions(body, names.out()) || returnConverter.appliesOutcome()) {
            parameters.add(new StartText.Given(helpers.types().runtime("Outbox"), names.out()));
        }
        if (role.looksAtBounds(model.bounds()) || mentions(body, boundsName())) {
            parameters.add(new StartText.Given(model.bounds(), boundsName()));
        }
        names.choice()
                .ifPresent(name ->
                        parameters.add(new StartText.Given(new Choices(helpers).type(), name)));
        return List.copyOf(parameters);
    }

    private String body(
            InitialStateFunction start, Rewriter rewriter, StartEnding returnConverter) {
        if (start.value().isPresent()) {
            var lines = ReturnRewriter.statements(start.value().get(), rewriter, returnConverter);
            return withLocals(Indent.braced(lines), rewriter);
        }
        return withLocals(
                ReturnRewriter.body((BlockStmt) start.code(), rewriter, returnConverter), rewriter);
    }

    /// Returns the body of an inlined method, with its parameters declared as local
    /// variables.
    private String inlinedBody(
            Inlining.Inlined inlinedCall, Rewriter rewriter, StartEnding returnConverter) {
        var body =
                ReturnRewriter.body(
                        inlinedCall.method(),
                        rewriter,
                        inlinedCall.returnsOutcome()
                                ? returnConverter
                                : returnConverter.forStateResults());
        var lines = new ArrayList<String>();
        inlinedCall
                .arguments()
                .forEach((parameter, argument) -> {
                    var text = rewriter.text(argument);
                    if (!text.equals(parameter.getNameAsString())) {
                        lines.add(rewriter.parameter(parameter) + " = " + text + ";");
                    }
                });
        return withLocals(Bodies.prepend(lines, body), rewriter);
    }

    /// Returns the body, preceded by the declarations of the variables that it uses from the
    /// model's `setup` method.
    private String withLocals(String body, Rewriter rewriter) {
        var statements = model.setup().getBody().orElseThrow().getStatements();
        var text = body;
        for (int i = statements.size() - 1; i >= 0; i--) {
            var statement = statements.get(i);
            if (declares(statement, text)) {
                text = Bodies.prepend(List.of(rewriter.text(statement)), text);
            }
        }
        return text;
    }

    private static boolean declares(Statement statement, String text) {
        return statement instanceof ExpressionStmt expression
                && expression.getExpression().isVariableDeclarationExpr()
                && expression.getExpression().asVariableDeclarationExpr().getVariables().stream()
                        .anyMatch(variable -> mentions(text, variable.getNameAsString()));
    }

    private static boolean mentions(String text, String name) {
        return Pattern.compile("(?<![.\\w])" + name + "\\b").matcher(text).find();
    }

    /// Finds the role's initial-state function: the last argument of a call such as
    /// `hosts(Acceptor.class, n, start)`.
    private InitialStateFunction findInitialState() {
        return model.setup().findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getNameAsString().equals("hosts"))
                .filter(call -> call.getArguments().size() == 3)
                .filter(call ->
                        call.getArgument(0) instanceof ClassExpr literal
                                && SyntaxPatterns.isType(literal.getType(), role.state().name()))
                .findFirst()
                .flatMap(call -> parseInitialState(call.getArgument(2)))
                .orElseThrow(this::missingInitialStateError);
    }

    private Optional<InitialStateFunction> parseInitialState(Expression function) {
        if (function instanceof LambdaExpr lambda) {
            var name = lambda.getParameter(0).getNameAsString();
            return Optional.of(
                    new InitialStateFunction(
                            lambda.getBody(),
                            lambda.getExpressionBody(),
                            name.matches("_+") ? role.at() : name));
        }
        return function instanceof MethodReferenceExpr reference
                ? model.protocol().method(reference.getIdentifier()).map(Starts::parseInitialState)
                : Optional.empty();
    }

    private static InitialStateFunction parseInitialState(MethodDeclaration method) {
        var body = method.getBody().orElseThrow();
        var soleResult =
                body.getStatements().size() == 1
                                && body.getStatement(0) instanceof ReturnStmt result
                        ? result.getExpression()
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
