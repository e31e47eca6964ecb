package dev.ironwright.protocols.generator;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.HostsCall;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Rejects server code that lists the clients, which a server does not know in advance.
/// Their number is only a parameter to a server, so reading it causes a warning.
///
/// It reports definite uses, at their lines in the model. Code that only may depend on the
/// clients is left to [dev.ironwright.protocols.generator.internal.ClientReferences].
final class ClientEnumeration {

    private static final String REMEDY =
            "take each client's id from `in.source()`, and keep a map that starts empty, as in"
                    + " `table.getOrDefault(in.source(), 0)`";

    private final ModelSource source;
    private final Instance instance;
    private final List<Role> roles;
    private final List<Role> clientRoles;
    private final List<Role> serverRoles;
    private final Set<String> countBounds = new HashSet<>();
    private final Map<String, String> warnings = new LinkedHashMap<>();
    private final Set<Symbol> visitedSymbols = new HashSet<>();

    private ClientEnumeration(ModelSource source, Instance instance, List<Role> roles) {
        this.source = source;
        this.instance = instance;
        this.roles = roles;
        clientRoles =
                roles.stream().filter(it -> instance.setup().isOutside(it.state().type())).toList();
        serverRoles = roles.stream().filter(it -> !clientRoles.contains(it)).toList();
        clientRoles.stream().flatMap(this::countBoundsOf).forEach(countBounds::add);
        serverRoles.stream().flatMap(this::countBoundsOf).forEach(countBounds::remove);
    }

    /// Checks the initial states and actions, and returns at most one warning for each line.
    ///
    /// @throws Ungeneratable at the first code that lists the clients
    static List<String> checkServers(ModelSource source, Instance instance, List<Role> roles) {
        if (!instance.setup().serves()) {
            return List.of();
        }
        var enumeration = new ClientEnumeration(source, instance, roles);
        for (var role : enumeration.serverRoles) {
            enumeration.hostsArguments(role, 2).forEach(enumeration::check);
            role.actions().forEach(enumeration::checkAction);
        }
        return List.copyOf(enumeration.warnings.values());
    }

    private Stream<Expression> hostsArguments(Role role, int index) {
        return HostsCall.of(source, role).stream()
                .map(call -> call.path().getLast().getArgument(index));
    }

    private Stream<String> countBoundsOf(Role role) {
        return hostsArguments(role, 1).flatMap(count -> boundNamedBy(count).stream());
    }

    /// Returns the member of the bounds or parameters that a call, field or variable refers to.
    private Optional<String> boundNamedBy(Node node) {
        var bounds = instance.model().bounds();
        return Symbols.of(node)
                .flatMap(symbol ->
                        symbol.isLocalVariable()
                                ? symbol.declaration()
                                        .filter(VariableDeclarator.class::isInstance)
                                        .flatMap(it -> ((VariableDeclarator) it).getInitializer())
                                        .flatMap(Symbols::of)
                                : Optional.of(symbol))
                .filter(symbol ->
                        symbol.owner()
                                .filter(it -> it.is(bounds.record()) || it.is(source.boundsClass()))
                                .isPresent())
                .map(Symbol::name);
    }

    private void checkAction(Declared action) {
        // An application supplies the arguments, so the server does not enumerate them.
        if (Trigger.of(action.type()) != Trigger.APPLICATION) {
            for (var it : instance.model().action(action.name()).orElseThrow().parameters()) {
                checkDomain(action, instance.domains().subsetElement(it).orElse(it));
            }
        }
        check(action.node());
    }

    private void checkDomain(Declared action, Parameter parameter) {
        var domainMethod =
                source.find(source.boundsClass()).stream()
                        .flatMap(bounds -> bounds.methods().stream())
                        .filter(it -> it.getParameters().isEmpty())
                        .filter(it -> parameter.domainNames().contains(it.getNameAsString()))
                        .findFirst();
        if (domainMethod.isPresent()) {
            check(domainMethod.get());
        } else if (parameter.type() == HostId.class) {
            var domainRole =
                    parameter.roleAmong(roles.stream().map(ClientEnumeration::nameOf).toList());
            for (var role : clientRoles) {
                if (domainRole.equals(Optional.of(nameOf(role)))) {
                    throw rejection(
                            action.node().getName(),
                            "%s.%s ranges over the clients of role %s"
                                    .formatted(
                                            action.name(), parameter.name(), role.state().name()),
                            REMEDY);
                }
            }
        }
    }

    private static String nameOf(Role role) {
        return Names.decapitalized(role.state().name());
    }

    /// Checks the code, and the methods and variables that it uses.
    private void check(Node code) {
        if (code instanceof AnnotationExpr) {
            return;
        }
        if (code instanceof Expression expression) {
            checkExpression(expression);
            Symbols.of(expression).ifPresent(this::follow);
        }
        code.getChildNodes().forEach(this::check);
    }

    private void follow(Symbol symbol) {
        if (!symbol.isType() && visitedSymbols.add(symbol)) {
            symbol.declaration().ifPresent(this::check);
            symbol.overridingMethods().forEach(this::follow);
        }
    }

    private void checkExpression(Expression expression) {
        for (var role : clientRoles) {
            if (expression instanceof ClassExpr literal
                    && Symbols.is(literal.getType(), role.state().symbol())) {
                throw rejection(
                        expression,
                        "server code looks up the clients of role " + role.state().name(),
                        REMEDY);
            }
        }
        if (boundNamedBy(expression).filter(countBounds::contains).isPresent()) {
            warnings.putIfAbsent(
                    Text.location(expression),
                    ("%s: server code reads `%s`, the number of clients, but servers accept any"
                         + " number, so no result covers them. Use a separate parameter for a"
                         + " capacity.")
                            .formatted(Text.location(expression), expression));
        }
        if (expression instanceof MethodCallExpr call
                && Symbols.isApi(call, "Local.hosts")
                && call.getArguments().isEmpty()
                && !isBroadcastTarget(call)) {
            throw rejection(
                    call,
                    "`%s` includes the clients of role %s"
                            .formatted(call, clientRoles.getFirst().state().name()),
                    "list the servers with `hosts(%s.class)`"
                            .formatted(serverRoles.getFirst().state().name()));
        }
    }

    /// A broadcast to all hosts reaches the servers, and real clients only await replies.
    private static boolean isBroadcastTarget(MethodCallExpr hosts) {
        return hosts.getParentNode()
                .flatMap(Symbols::of)
                .filter(it -> it.isApi() && it.name().equals("broadcast"))
                .isPresent();
    }

    private static Ungeneratable rejection(Node node, String problem, String remedy) {
        return new Ungeneratable(
                "%s: %s, but a server does not know its clients in advance; %s"
                        .formatted(Text.location(node), problem, remedy));
    }
}
