package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.nodeTypes.SwitchNode;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.SwitchEntry;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.SetupSlice.Binding;
import dev.ironwright.protocols.generator.steps.SetupSlice.Copied;
import dev.ironwright.protocols.generator.steps.SetupSlice.Guard;
import dev.ironwright.protocols.generator.steps.SetupSlice.Item;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Generates the statements that create a host for one [HostsCall]. Code from several methods of
/// the model ends up in one method, so variables are renamed where their names clash.
final class StartBody implements Edits.Rule {

    private final ModelSource model;
    private final HelperMethodRegistry helpers;
    private final StartFunction function;
    private final Optional<InitialStateInliner.InlinedCall> inlinedCall;
    private final SetupSlice slice;
    private final ExpressionRewriter rewriter;

    /// The parameters of the methods on the path that only stand for a caller's variable.
    private final Map<Symbol, Symbol> aliases = new HashMap<>();

    private final Map<Symbol, String> variableNames = new HashMap<>();
    private final Set<Symbol> emittedSymbols = new HashSet<>();
    private final List<Item> possibleItems;

    /// @param isConditional whether the statements apply only if `setup` makes this call
    StartBody(HelperMethodRegistry helpers, HostsCall call, boolean isConditional) {
        this.helpers = helpers;
        this.model = helpers.model();
        this.function = StartFunction.of(call.startFunction(), model);
        this.inlinedCall =
                function.value()
                        .flatMap(new InitialStateInliner(model, helpers.role())::findInlinableCall);
        for (int i = 1; i < call.path().size(); i++) {
            call.caller(i)
                    .getParameters()
                    .forEach(parameter ->
                            call.argumentFor(parameter)
                                    .ifPresent(argument -> addAlias(parameter, argument)));
        }
        inlinedCall.stream()
                .flatMap(inlined -> inlined.bindings().stream())
                .filter(binding ->
                        binding.code() instanceof NameExpr name
                                && name.getName().equals(binding.parameter().getName()))
                .forEach(binding -> addAlias(binding.parameter(), binding.code()));
        this.slice =
                new SetupSlice(
                        call,
                        isConditional,
                        code -> SetupSlice.keptNodes(code).anyMatch(this::isSearchBounds));
        this.possibleItems = slice.itemsFor(Symbols.in(function.code()));
        var scope = new MethodScope(model.protocol(), helpers.role(), Set.of());

        this.rewriter = new ExpressionRewriter(scope, helpers, this);
    }

    private void addAlias(Parameter parameter, Expression argument) {
        var variable =
                Symbols.of(argument)
                        .filter(symbol ->
                                symbol.isLocalVariable() && !SyntaxPatterns.isReassigned(symbol));
        Symbols.of(parameter)
                .filter(alias -> variable.isPresent() && !SyntaxPatterns.isReassigned(alias))
                .ifPresent(alias -> aliases.put(alias, original(variable.orElseThrow())));
    }

    private Symbol original(Symbol variable) {
        return aliases.getOrDefault(variable, variable);
    }

    StartFunction function() {
        return function;
    }

    /// Returns the model's code that may be copied, in execution order.
    Stream<Node> code() {
        return Stream.of(
                        possibleItems.stream().map(Item::code),
                        Stream.of(function.code()),
                        inlinedCall.stream().<Node>map(InitialStateInliner.InlinedCall::method))
                .flatMap(nodes -> nodes);
    }

    /// Returns whether the generated statements read the bounds.
    boolean readsBounds() {
        return emittedSymbols.stream().anyMatch(this::isBounds);
    }

    /// Returns a block that creates the host, if the conditions of the call hold.
    String generate(InitialStateConverter.FactoryNames names, InitialStateConverter.Usage usage) {
        assignNames(names);
        var inlinesVariables = !SetupSlice.hasSideEffects(possibleItems);
        var body =
                functionBody(
                        names, new InitialStateConverter(rewriter, names, usage, inlinesVariables));
        for (var item : slice.itemsFor(emittedSymbols).reversed()) {
            body =
                    item instanceof Guard guard
                            ? Indent.braced(List.of("if (%s) %s".formatted(condition(guard), body)))
                            : MethodBodies.prepend(statements(item), body);
        }
        return body;
    }

    private void assignNames(InitialStateConverter.FactoryNames names) {
        var usedNames =
                new HashSet<>(
                        List.of(
                                names.at(),
                                names.bounds(),
                                names.outboxName(),
                                names.choiceExpression()));
        function.parameter()
                .flatMap(Symbols::of)
                .ifPresent(parameter -> variableNames.put(parameter, names.at()));
        Symbols.of(model.setup().getParameter(0))
                .ifPresent(parameter -> variableNames.put(parameter, names.bounds()));
        var inlinedBindings = inlinedCall.stream().flatMap(inlined -> inlined.bindings().stream());
        Stream.<Item>concat(possibleItems.stream(), inlinedBindings)
                .flatMap(item -> SetupSlice.declaredSymbols(item).stream())
                .filter(variable -> !aliases.containsKey(variable))
                .forEach(variable ->
                        usedNames.add(
                                variableNames.computeIfAbsent(
                                        variable, _ -> Names.pick(usedNames, variable.name()))));
        // The remaining variables are in nested scopes, so they may share names with each other.
        var innerVariables =
                code().flatMap(code -> Symbols.in(code).stream())
                        .filter(symbol ->
                                symbol.isLocalVariable()
                                        && !variableNames.containsKey(symbol)
                                        && !aliases.containsKey(symbol))
                        .toList();
        var clashingVariables =
                innerVariables.stream()
                        .filter(variable -> usedNames.contains(variable.name()))
                        .toList();
        innerVariables.forEach(variable -> usedNames.add(variable.name()));
        clashingVariables.forEach(variable ->
                usedNames.add(
                        variableNames.computeIfAbsent(
                                variable, _ -> Names.pick(usedNames, variable.name()))));
    }

    private String functionBody(
            InitialStateConverter.FactoryNames names, InitialStateConverter returnConverter) {
        if (inlinedCall.isPresent()) {
            var call = inlinedCall.get();
            var body =
                    ReturnRewriter.rewriteBody(
                            call.method(),
                            rewriter,
                            call.returnsOutcome()
                                    ? returnConverter
                                    : returnConverter.stateReturnConverter());
            return MethodBodies.prepend(
                    call.bindings().stream()
                            .flatMap(binding -> statements(binding).stream())
                            .toList(),
                    body);
        }
        if (function.value().isPresent()) {
            return Indent.braced(
                    ReturnRewriter.toStatements(function.value().get(), rewriter, returnConverter));
        }
        if (function.code() instanceof BlockStmt block) {
            return ReturnRewriter.rewriteBody(block, rewriter, returnConverter);
        }
        var outcome =
                "((java.util.function.Function<Local, Outcome<%s>>) %s).apply(%s)"
                        .formatted(
                                helpers.typeNames().state(helpers.role()),
                                "(" + rewriter.rewrite(function.code()) + ")",
                                names.at());
        return Indent.braced(returnConverter.applyOutcome(outcome, BranchExit.RETURN));
    }

    private List<String> statements(Item item) {
        return switch (item) {
            case Copied(var statement) -> List.of(rewriter.rewrite(statement));
            case Binding(var parameter, var argument)
                    when Symbols.of(parameter).filter(aliases::containsKey).isEmpty() ->
                    List.of(
                            rewriter.rewriteParameter(parameter)
                                    + " = "
                                    + rewriter.rewrite(argument)
                                    + ";");
            case Binding _, Guard _ -> List.of();
        };
    }

    private String condition(Guard guard) {
        var condition = rewriter.rewrite(guard.code());
        var parent = guard.branch().getParentNode().orElseThrow();
        if (parent instanceof SwitchNode choice) {
            var cases =
                    choice.getEntries().stream()
                            .filter(entry -> entry.getLabels().isNonEmpty())
                            .map(entry ->
                                    "case %s -> %s;"
                                            .formatted(
                                                    rewriter.rewriteArguments(entry.getLabels()),
                                                    leadsTo(entry, guard.branch(), choice)));
            var isDefault =
                    choice.getEntries().stream()
                            .anyMatch(entry ->
                                    entry.getLabels().isEmpty()
                                            && leadsTo(entry, guard.branch(), choice));
            return "switch (%s) %s"
                    .formatted(
                            condition,
                            Indent.braced(
                                    Stream.concat(cases, Stream.of("default -> " + isDefault + ";"))
                                            .toList()));
        }
        var thenBranch =
                parent instanceof IfStmt statement
                        ? statement.getThenStmt()
                        : ((ConditionalExpr) parent).getThenExpr();
        return Nodes.same(thenBranch, guard.branch()) ? condition : "!(" + condition + ")";
    }

    /// Returns whether selecting the switch case `entry` executes the statements of the case
    /// `branch`. Either they are the same case, or `entry` is empty and falls through to
    /// `branch`.
    private static boolean leadsTo(SwitchEntry entry, Node branch, SwitchNode choice) {
        return choice.getEntries().stream()
                .dropWhile(earlierEntry -> !Nodes.same(earlierEntry, entry))
                .filter(laterEntry -> laterEntry.getStatements().isNonEmpty())
                .findFirst()
                .filter(targetEntry -> Nodes.same(targetEntry, branch))
                .isPresent();
    }

    @Override
    public Optional<String> replace(Node node) {
        if (SetupSlice.isDropped(node)
                && !function.code().isAncestorOf(node)
                && possibleItems.stream().anyMatch(item -> item.code().isAncestorOf(node))) {
            return Optional.of(node.getParentNode().orElseThrow() instanceof BlockStmt ? "" : "{}");
        }
        if (isSearchBounds(node)) {
            throw new Ungeneratable(
                    ("%s: the initial state of %s depends on search bounds, which servers do not"
                                    + " have; use only %s.%s()")
                            .formatted(
                                    Text.location(node),
                                    helpers.role().state().name(),
                                    node,
                                    model.parametersInBounds().orElseThrow()));
        }
        var variable =
                selectsParameters(node)
                        ? SyntaxPatterns.qualifier(node).flatMap(Symbols::of)
                        : Symbols.of(node)
                                .filter(symbol -> node instanceof SimpleName && symbol.isLocal());
        variable.map(this::original).ifPresent(emittedSymbols::add);
        return variable.map(this::original).map(variableNames::get);
    }

    private boolean isBounds(Symbol variable) {
        return Symbols.is(model.setup().getParameter(0), original(variable));
    }

    /// Returns whether the node reads the record of protocol parameters that is nested in the
    /// model's bounds, as in `bounds.parameters()`. A generated host stores only that record,
    /// not the whole bounds.
    private boolean selectsParameters(Node node) {
        return SyntaxPatterns.qualifier(node)
                        .flatMap(Symbols::of)
                        .filter(this::isBounds)
                        .isPresent()
                && model.parametersInBounds().isPresent()
                && Symbols.of(node).map(Symbol::name).equals(model.parametersInBounds());
    }

    private boolean isSearchBounds(Node node) {
        return node instanceof NameExpr
                && model.parametersInBounds().isPresent()
                && Symbols.of(node).filter(this::isBounds).isPresent()
                && !selectsParameters(node.getParentNode().orElseThrow());
    }
}
