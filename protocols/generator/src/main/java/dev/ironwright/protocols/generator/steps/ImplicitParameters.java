package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.SimpleName;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// Finds helper method parameters that always receive the acting host's state or `Local`. The
/// generated method reads the host's fields instead.
record ImplicitParameters(Declared action, Declared stateTypeName) {

    /// Returns the indexes of those parameters.
    Set<Integer> indexesIn(MethodDeclaration method) {
        var droppedIndexes = new TreeSet<Integer>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (isImplicitParameter(method, i, new HashSet<>())) {
                droppedIndexes.add(i);
            }
        }
        return droppedIndexes;
    }

    private boolean isImplicitParameter(
            MethodDeclaration method, int parameterIndex, Set<Symbol> visitedParameters) {
        var parameter = method.getParameter(parameterIndex);
        var symbol = Symbols.of(parameter);
        var isStateOrLocal =
                SyntaxPatterns.isType(parameter.getType(), stateTypeName)
                        || Symbols.isApi(parameter.getType(), "Local");
        if (!isStateOrLocal
                || parameter.isVarArgs()
                || symbol.filter(SyntaxPatterns::isReassigned).isPresent()) {
            return false;
        }
        if (symbol.isPresent() && !visitedParameters.add(symbol.get())) {
            return true;
        }
        return Symbols.of(method).orElseThrow().references().stream()
                .filter(action.symbol()::encloses)
                .allMatch(name ->
                        name instanceof SimpleName
                                && name.getParentNode().orElseThrow() instanceof MethodCallExpr call
                                && isImplicitArgument(
                                        call.getArgument(parameterIndex), visitedParameters));
    }

    private boolean isImplicitArgument(Expression argument, Set<Symbol> visitedParameters) {
        if (!(Symbols.of(argument).flatMap(Symbol::declaration).orElse(null)
                        instanceof Parameter parameter)
                || !(parameter.getParentNode().orElseThrow() instanceof MethodDeclaration caller)) {
            return false;
        }
        return action.apiMethod("step").filter(step -> Nodes.same(step, caller)).isPresent()
                || isImplicitParameter(
                        caller, caller.getParameters().indexOf(parameter), visitedParameters);
    }
}
