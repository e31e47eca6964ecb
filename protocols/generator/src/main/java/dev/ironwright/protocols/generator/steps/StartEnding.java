package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.BlockStmt;

import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Rewrites a returned initial state into statements that construct the generated host.
final class StartEnding implements ReturnRewriter.Ending {

    private final Rewriter rewriter;
    private final MethodDeclaration setup;
    private final StartNames names;
    private boolean appliesOutcome;
    private boolean takesState;

    StartEnding(Rewriter rewriter, MethodDeclaration setup, StartNames names) {
        this.rewriter = rewriter;
        this.setup = setup;
        this.names = names;
    }

    /// The identifiers available in a generated host's factory method.
    ///
    /// @param host the constructor arguments that precede the state
    /// @param out the name of the outbox
    record StartNames(List<String> host, String out, String choice) {}

    /// Returns whether any return statement applies an `Outcome` value.
    boolean appliesOutcome() {
        return appliesOutcome;
    }

    /// Returns the strategy for a method that returns a state instead of an outcome.
    ReturnRewriter.Ending forStateResults() {
        return (state, exit, _) -> returnHostInState(state, List.of(), exit);
    }

    /// Returns whether any return statement constructs the host from a state record.
    boolean takesState() {
        return takesState || appliesOutcome;
    }

    @Override
    public List<String> statements(Expression result, Exit exit, ReturnRewriter returnRewriter) {
        var move = SyntaxPatterns.parseMove(result);
        if (move.isPresent()) {
            return returnHostInState(move.get().next(), move.get().sends(), exit);
        }
        if (SyntaxPatterns.isOutcomeFactory(result, "oneOf")
                && ((MethodCallExpr) result).getArguments().size() == 2) {
            return convertBinaryChoice((MethodCallExpr) result, exit, returnRewriter);
        }
        appliesOutcome = true;
        rewriter.helpers().requireStateRecord();
        var arguments = new ArrayList<>(names.host());
        if (!arguments.contains(names.out())) {
            arguments.add(names.out());
        }
        arguments.add(rewriter.text(result));
        arguments.add(names.choice());
        return exit.statements("startOf(" + String.join(", ", arguments) + ")");
    }

    private List<String> convertBinaryChoice(
            MethodCallExpr oneOf, Exit exit, ReturnRewriter returnRewriter) {
        var lines = new ArrayList<String>();
        var firstAlternative =
                Indent.braced(returnRewriter.convertResult(oneOf.getArgument(0), exit));
        lines.add("if (%s.among(2) == 0) %s".formatted(names.choice(), firstAlternative));
        lines.addAll(returnRewriter.convertResult(oneOf.getArgument(1), exit));
        return lines;
    }

    /// Generates statements that send the messages and return a new host in the given state.
    private List<String> returnHostInState(
            Expression next, List<SyntaxPatterns.Send> sends, Exit exit) {
        var state = SyntaxPatterns.stripParentheses(next);
        return switch (state) {
            case ConditionalExpr conditional -> convertConditional(conditional, sends, exit);
            case NameExpr name when initializer(name).isPresent() ->
                    returnHostInState(initializer(name).get(), sends, exit);
            case ObjectCreationExpr creation when isState(creation) ->
                    returnNewHost(rewriter.arguments(creation.getArguments()), sends, exit);
            default -> returnNewHost(stateRecordArgument(state), sends, exit);
        };
    }

    private List<String> convertConditional(
            ConditionalExpr conditional, List<SyntaxPatterns.Send> sends, Exit exit) {
        var lines = new ArrayList<String>();
        var thenBranch = Indent.braced(returnHostInState(conditional.getThenExpr(), sends, exit));
        lines.add("if (%s) %s".formatted(rewriter.text(conditional.getCondition()), thenBranch));
        lines.addAll(returnHostInState(conditional.getElseExpr(), sends, exit));
        return lines;
    }

    /// Returns the initializer of the local variable with this name in the model's `setup`
    /// method. Returns empty if there is none, or if an inner variable shadows it.
    private Optional<Expression> initializer(NameExpr name) {
        if (rewriter.scope().localVariables().contains(name.getNameAsString())) {
            return Optional.empty();
        }
        return setup.findAll(VariableDeclarator.class).stream()
                .filter(variable -> variable.getNameAsString().equals(name.getNameAsString()))
                .filter(this::isDirectlyInSetup)
                .findFirst()
                .flatMap(VariableDeclarator::getInitializer);
    }

    private boolean isDirectlyInSetup(Node node) {
        return SyntaxPatterns.ancestor(node, BlockStmt.class)
                .filter(block ->
                        setup.getBody().filter(body -> Nodes.same(body, block)).isPresent())
                .isPresent();
    }

    private boolean isState(ObjectCreationExpr creation) {
        var state = rewriter.scope().role().state();
        return rewriter.scope().role().hasFields()
                && SyntaxPatterns.isType(creation.getType(), state.name())
                && creation.getArguments().size() == state.components().size()
                && Copies.of(state).isPresent();
    }

    /// Rewrites an expression for the initial state as an argument of the generated host's
    /// constructor, and records that the host needs a constructor that takes a state record.
    private String stateRecordArgument(Expression state) {
        takesState = true;
        rewriter.helpers().requireStateRecord();
        return rewriter.text(state);
    }

    private List<String> returnNewHost(String state, List<SyntaxPatterns.Send> sends, Exit exit) {
        var role = rewriter.scope().role();
        var creation =
                "new %s(%s)"
                        .formatted(
                                role.host(),
                                state.isEmpty()
                                        ? String.join(", ", names.host())
                                        : String.join(", ", names.host()) + ", " + state);
        if (sends.isEmpty()) {
            return exit.statements(creation);
        }
        var lines = new ArrayList<String>();
        for (var send : sends) {
            var arguments = rewriter.arguments(List.of(send.to(), send.message()));
            lines.add("%s.%s(%s);".formatted(names.out(), send.method(), arguments));
        }
        lines.addAll(exit.statements(creation));
        return lines;
    }
}
