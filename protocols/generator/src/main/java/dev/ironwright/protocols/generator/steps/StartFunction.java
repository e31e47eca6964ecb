package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.stmt.ReturnStmt;

import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.Optional;

/// The function that a [HostsCall] passes to compute a host's initial state.
///
/// @param code the function's body, or the function itself if its body is unknown
/// @param value the expression that the body returns, if it does nothing else
/// @param parameter the `Local` parameter; empty if the body is unknown
record StartFunction(Node code, Optional<Expression> value, Optional<Parameter> parameter) {

    static StartFunction of(Expression function, ModelSource model) {
        if (function instanceof LambdaExpr lambda) {
            return new StartFunction(
                    lambda.getBody(),
                    lambda.getExpressionBody(),
                    Optional.of(lambda.getParameter(0)));
        }
        return Symbols.of(function)
                .filter(method ->
                        function instanceof MethodReferenceExpr
                                && method.owner().filter(model::isHome).isPresent())
                .map(model::implementation)
                .flatMap(Symbol::declaration)
                .map(method -> of((MethodDeclaration) method))
                .orElse(new StartFunction(function, Optional.empty(), Optional.empty()));
    }

    private static StartFunction of(MethodDeclaration method) {
        var body = method.getBody().orElseThrow();
        var soleResult =
                body.getStatements().size() == 1
                                && body.getStatement(0) instanceof ReturnStmt result
                        ? result.getExpression()
                        : Optional.<Expression>empty();
        return new StartFunction(body, soleResult, Optional.of(method.getParameter(0)));
    }

    /// Returns the parameter's name, if the body is known and the parameter has one.
    Optional<String> parameterName() {
        return parameter.flatMap(Symbols::of).map(Symbol::name).filter(name -> !name.matches("_+"));
    }
}
