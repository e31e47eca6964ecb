package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithStatements;
import com.github.javaparser.ast.nodeTypes.SwitchNode;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.LocalClassDeclarationStmt;
import com.github.javaparser.ast.stmt.LocalEnumDeclarationStmt;
import com.github.javaparser.ast.stmt.LocalRecordDeclarationStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The code in `setup`, and in the methods on the way to a [HostsCall], on which a host's initial
/// state depends: declarations, statements that may modify the declared values, and conditions.
final class SetupSlice {

    /// A piece of code that runs before the initial state is computed.
    sealed interface Item {

        /// Returns the code that the item evaluates.
        Node code();
    }

    record Copied(Statement code) implements Item {}

    /// A parameter of a called method, which becomes a local variable.
    record Binding(Parameter parameter, Expression code) implements Item {}

    /// The condition under which a branch runs.
    ///
    /// @param code the condition, or the selector of a switch
    record Guard(Node branch, Expression code) implements Item {}

    private final List<Item> candidates = new ArrayList<>();
    private final Predicate<Node> usesSearchBounds;
    private final Node startFunction;

    /// @param isConditional whether to include the conditions under which the call is made
    SetupSlice(HostsCall call, boolean isConditional, Predicate<Node> usesSearchBounds) {
        this.usesSearchBounds = usesSearchBounds;
        this.startFunction = call.startFunction();
        // The initial state is computed after `setup` returns, so later statements count too.
        var laterStatements = new ArrayList<Item>();
        for (int i = 0; i < call.path().size(); i++) {
            var method = call.caller(i);
            for (var parameter : method.getParameters()) {
                call.argumentFor(parameter)
                        .ifPresent(argument -> candidates.add(new Binding(parameter, argument)));
            }
            var site = call.path().get(i);
            var enclosingNodes =
                    Stream.concat(Stream.of(site), Nodes.ancestors(site, Node.class))
                            .takeWhile(method::isAncestorOf)
                            .toList();
            for (var node : enclosingNodes.reversed()) {
                addSiblings(node, laterStatements);
                guard(node).filter(_ -> isConditional).ifPresent(candidates::add);
            }
        }
        candidates.addAll(laterStatements);
    }

    private void addSiblings(Node node, List<Item> laterStatements) {
        if (node.getParentNode().orElseThrow() instanceof NodeWithStatements<?> block) {
            var statements = block.getStatements().stream().map(Copied::new).toList();
            var earlierStatements =
                    statements.stream()
                            .takeWhile(statement -> !Nodes.same(statement.code(), node))
                            .toList();
            candidates.addAll(earlierStatements);
            laterStatements.addAll(
                    0, statements.stream().skip(earlierStatements.size() + 1L).toList());
        }
    }

    private static Optional<Guard> guard(Node branch) {
        var condition =
                switch (branch.getParentNode().orElseThrow()) {
                    case IfStmt parent -> parent.getCondition();
                    case ConditionalExpr parent -> parent.getCondition();
                    case SwitchNode parent -> parent.getSelector();
                    default -> branch;
                };
        return Nodes.same(condition, branch)
                ? Optional.empty()
                : Optional.of(new Guard(branch, (Expression) condition));
    }

    /// Returns the items on which the variables depend, in execution order.
    List<Item> itemsFor(Set<Symbol> symbols) {
        var variables = symbols.stream().filter(Symbol::isLocal).collect(Collectors.toSet());
        Set<Item> selectedItems = Collections.newSetFromMap(new IdentityHashMap<>());
        int previousCount;
        do {
            previousCount = selectedItems.size();
            for (var item : candidates) {
                if (isNeeded(item, variables) && selectedItems.add(item)) {
                    keptNodes(item.code())
                            .flatMap(node -> Symbols.of(node).stream())
                            .filter(Symbol::isLocal)
                            .forEach(variables::add);
                    variables.addAll(declaredSymbols(item));
                }
            }
        } while (selectedItems.size() > previousCount);
        return candidates.stream().filter(selectedItems::contains).toList();
    }

    private boolean isNeeded(Item item, Set<Symbol> variables) {
        return item instanceof Guard
                || declaredSymbols(item).stream().anyMatch(variables::contains)
                || mayModify(item, variables);
    }

    /// Returns whether any of the items may change a variable or its value after the declaration.
    static boolean hasSideEffects(List<Item> items) {
        return items.stream()
                .anyMatch(item -> item instanceof Copied && declaredSymbols(item).isEmpty());
    }

    /// Returns the variables or the class that the item declares for later code.
    static List<Symbol> declaredSymbols(Item item) {
        if (item instanceof Binding binding) {
            return Symbols.of(binding.parameter()).stream().toList();
        }
        if (item.code() instanceof LocalRecordDeclarationStmt
                || item.code() instanceof LocalEnumDeclarationStmt
                || item.code() instanceof LocalClassDeclarationStmt) {
            return item.code().findFirst(TypeDeclaration.class).flatMap(Symbols::of).stream()
                    .toList();
        }
        return item.code() instanceof ExpressionStmt statement
                        && statement.getExpression() instanceof VariableDeclarationExpr declaration
                ? declaration.getVariables().stream()
                        .flatMap(variable -> Symbols.of(variable).stream())
                        .toList()
                : List.of();
    }

    /// Returns whether a piece of the model's setup code may modify one of the variables, by
    /// assigning to it or by using its mutable value. If the code can run only in the model
    /// checker, only uses in expression statements count.
    private boolean mayModify(Item item, Set<Symbol> variables) {
        var code = item.code();
        if (Nodes.same(code, startFunction) || code.isAncestorOf(startFunction)) {
            return false;
        }
        var uses =
                keptNodes(code)
                        .filter(node ->
                                node instanceof NameExpr
                                        ? Symbols.of(node)
                                                .filter(variable ->
                                                        variables.contains(variable)
                                                                && !variable.holdsImmutableValue())
                                                .isPresent()
                                        : variables.stream()
                                                .anyMatch(variable ->
                                                        SyntaxPatterns.isAssignment(
                                                                node, variable)));
        var isPortable =
                !usesSearchBounds.test(code)
                        && (item instanceof Copied || !CheckerOnly.isUsedIn(code));
        return uses.anyMatch(
                use -> isPortable || item instanceof Copied && isInExpressionStatement(use));
    }

    private static boolean isInExpressionStatement(Node node) {
        return SyntaxPatterns.findAncestor(node, Statement.class).orElseThrow()
                        instanceof ExpressionStmt statement
                && !statement.getExpression().isVariableDeclarationExpr();
    }

    /// Returns the code's nodes, except those in dropped statements.
    static Stream<Node> keptNodes(Node code) {
        return isDropped(code)
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(code),
                        code.getChildNodes().stream().flatMap(SetupSlice::keptNodes));
    }

    /// Returns whether the node is a statement that configures the checker, such as a call of
    /// `Setup.over`.
    static boolean isDropped(Node node) {
        return (node instanceof ExpressionStmt || node instanceof ReturnStmt)
                && Symbols.in(node).stream()
                        .anyMatch(symbol ->
                                CheckerOnly.cause(symbol).isPresent() || isSetupVariable(symbol));
    }

    private static boolean isSetupVariable(Symbol symbol) {
        return symbol.isLocalVariable()
                && symbol.declaration().filter(CheckerOnly::isUsedIn).isPresent();
    }
}
