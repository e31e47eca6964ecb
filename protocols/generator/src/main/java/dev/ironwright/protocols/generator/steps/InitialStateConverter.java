package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.BlockStmt;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Rewrites a returned initial state into statements that construct the generated host.
final class InitialStateConverter implements ReturnRewriter.ReturnConverter {

    private final ExpressionRewriter rewriter;
    private final FactoryNames factoryNames;
    private final Usage usage;
    private final boolean inlinesVariables;

    /// @param inlinesVariables whether a variable of `setup` may be replaced by its initializer
    InitialStateConverter(
            ExpressionRewriter rewriter,
            FactoryNames names,
            Usage usage,
            boolean inlinesVariables) {
        this.rewriter = rewriter;
        this.factoryNames = names;
        this.usage = usage;
        this.inlinesVariables = inlinesVariables;
    }

    /// The identifiers available in a generated host's factory method.
    ///
    /// @param hostArguments the constructor arguments that precede the state
    /// @param outboxName the name of the outbox
    record FactoryNames(
            List<String> hostArguments,
            String at,
            String bounds,
            String outboxName,
            String choiceExpression) {}

    /// Records the parameters and support members that the generated statements need.
    static final class Usage {
        boolean appliesOutcome;
        boolean takesState;
        boolean sends;
    }

    /// Returns the strategy for a method that returns a state instead of an outcome.
    ReturnRewriter.ReturnConverter stateReturnConverter() {
        return (stateExpression, branchExit, _) ->
                returnHostInState(stateExpression, List.of(), branchExit);
    }

    @Override
    public List<String> toStatements(
            Expression returnedValue, BranchExit branchExit, ReturnRewriter returnRewriter) {
        var move = SyntaxPatterns.parseMove(returnedValue);
        if (move.isPresent()) {
            return returnHostInState(move.get().nextState(), move.get().sends(), branchExit);
        }
        if (SyntaxPatterns.isOutcomeFactory(returnedValue, "oneOf")
                && ((MethodCallExpr) returnedValue).getArguments().size() == 2) {
            return convertBinaryChoice((MethodCallExpr) returnedValue, branchExit, returnRewriter);
        }
        return applyOutcome(rewriter.rewrite(returnedValue), branchExit);
    }

    /// Returns statements that create the host from an `Outcome` value.
    List<String> applyOutcome(String outcome, BranchExit exit) {
        usage.appliesOutcome = true;
        usage.takesState = true;
        usage.sends = true;
        rewriter.helperMethods().requireStateRecord();
        var arguments = new ArrayList<>(factoryNames.hostArguments());
        if (!arguments.contains(factoryNames.outboxName())) {
            arguments.add(factoryNames.outboxName());
        }
        arguments.add(outcome);
        arguments.add(factoryNames.choiceExpression());
        return exit.statements("startOf(" + String.join(", ", arguments) + ")");
    }

    private List<String> convertBinaryChoice(
            MethodCallExpr oneOfCall, BranchExit branchExit, ReturnRewriter returnRewriter) {
        var lines = new ArrayList<String>();
        var firstAlternative =
                Indent.braced(returnRewriter.convertResult(oneOfCall.getArgument(0), branchExit));
        lines.add(
                "if (%s.among(2) == 0) %s"
                        .formatted(factoryNames.choiceExpression(), firstAlternative));
        lines.addAll(returnRewriter.convertResult(oneOfCall.getArgument(1), branchExit));
        return lines;
    }

    /// Generates statements that send the messages in `sends` and return a new host object
    /// whose state is `nextState`.
    private List<String> returnHostInState(
            Expression nextState, List<SyntaxPatterns.SendCall> sends, BranchExit branchExit) {
        var stateExpression = SyntaxPatterns.stripParentheses(nextState);
        return switch (stateExpression) {
            case ConditionalExpr conditional -> convertConditional(conditional, sends, branchExit);
            case NameExpr name when setupInitializerOf(name).isPresent() ->
                    returnHostInState(setupInitializerOf(name).get(), sends, branchExit);
            case ObjectCreationExpr creation when isStateCreation(creation) ->
                    returnNewHost(
                            rewriter.rewriteArguments(creation.getArguments()), sends, branchExit);
            default -> returnNewHost(stateRecordArgument(stateExpression), sends, branchExit);
        };
    }

    private List<String> convertConditional(
            ConditionalExpr conditional,
            List<SyntaxPatterns.SendCall> sends,
            BranchExit branchExit) {
        var lines = new ArrayList<String>();
        var thenBranch =
                Indent.braced(returnHostInState(conditional.getThenExpr(), sends, branchExit));
        lines.add("if (%s) %s".formatted(rewriter.rewrite(conditional.getCondition()), thenBranch));
        lines.addAll(returnHostInState(conditional.getElseExpr(), sends, branchExit));
        return lines;
    }

    /// Returns the initializer of the named variable, to be inlined in its place. Returns
    /// empty unless inlining is enabled and the variable is declared at the top level of the
    /// model's `setup` method.
    private Optional<Expression> setupInitializerOf(NameExpr name) {
        var setupBody = rewriter.helperMethods().model().setup().getBody().orElseThrow();
        return inlinesVariables
                        && Symbols.of(name).flatMap(Symbol::declaration).orElse(null)
                                instanceof VariableDeclarator variable
                        && SyntaxPatterns.findAncestor(variable, BlockStmt.class)
                                .filter(block -> Nodes.same(block, setupBody))
                                .isPresent()
                ? variable.getInitializer()
                : Optional.empty();
    }

    private boolean isStateCreation(ObjectCreationExpr creation) {
        var stateType = rewriter.scope().role().state();
        return rewriter.scope().role().hasFields()
                && SyntaxPatterns.callsCanonicalConstructor(creation, stateType)
                && Copies.of(stateType).isPresent();
    }

    /// Translates an expression for a host's initial state to an argument for the generated
    /// host's constructor. Also records that a constructor that takes the whole state must be
    /// generated.
    private String stateRecordArgument(Expression stateExpression) {
        usage.takesState = true;
        rewriter.helperMethods().requireStateRecord();
        return rewriter.rewrite(stateExpression);
    }

    private List<String> returnNewHost(
            String stateArguments, List<SyntaxPatterns.SendCall> sends, BranchExit branchExit) {
        var role = rewriter.scope().role();
        var constructorCall =
                "new %s(%s)"
                        .formatted(
                                role.host(),
                                stateArguments.isEmpty()
                                        ? String.join(", ", factoryNames.hostArguments())
                                        : String.join(", ", factoryNames.hostArguments())
                                                + ", "
                                                + stateArguments);
        if (sends.isEmpty()) {
            return branchExit.statements(constructorCall);
        }
        usage.sends = true;
        var lines = new ArrayList<String>();
        for (var send : sends) {
            var arguments = rewriter.rewriteArguments(List.of(send.recipient(), send.message()));
            lines.add(
                    "%s.%s(%s);"
                            .formatted(factoryNames.outboxName(), send.methodName(), arguments));
        }
        lines.addAll(branchExit.statements(constructorCall));
        return lines;
    }
}
