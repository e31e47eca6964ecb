package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;

import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.Optional;

/// A parsed call of `Copyable.with`, such as `self.with(Replica::log, next)`.
///
/// @param accessor the accessor of the component that changes
record WithCall(MethodCallExpr call, Symbol accessor) {

    /// Returns empty if the node is not a call of `with`.
    ///
    /// @throws Ungeneratable if the first argument does not name a record of the model
    static Optional<WithCall> parse(Node node) {
        if (!(node instanceof MethodCallExpr call) || !Symbols.isApi(call, "Copyable.with")) {
            return Optional.empty();
        }
        var accessor =
                Optional.of(SyntaxPatterns.stripParentheses(call.getArgument(0)))
                        .filter(MethodReferenceExpr.class::isInstance)
                        .flatMap(Symbols::of)
                        .filter(WithCall::isMemberOfModelRecord)
                        .orElseThrow(() -> unknownRecordError(call));
        return Optional.of(new WithCall(call, accessor));
    }

    /// Returns whether the node is the first argument of a call of `with`.
    static boolean isAccessor(Node node) {
        return node.getParentNode().orElse(node) instanceof MethodCallExpr call
                && Symbols.isApi(call, "Copyable.with")
                && Nodes.same(node, call.getArgument(0));
    }

    private static boolean isMemberOfModelRecord(Symbol method) {
        return method.owner().flatMap(Symbol::declaration).orElse(null)
                instanceof RecordDeclaration;
    }

    private static Ungeneratable unknownRecordError(MethodCallExpr call) {
        return new Ungeneratable(
                Text.location(call)
                        + ": generated code needs the source of the record that with copies;"
                        + " declare the record in the model, and write Record::component");
    }

    Symbol recordType() {
        return accessor.owner().orElseThrow();
    }

    String componentName() {
        return accessor.name();
    }

    /// Returns the record that is copied, or empty for an implicit `this`.
    Optional<Expression> receiver() {
        return call.getScope().map(SyntaxPatterns::stripParentheses);
    }

    Expression value() {
        return call.getArgument(1);
    }
}
