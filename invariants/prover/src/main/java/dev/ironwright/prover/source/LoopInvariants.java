package dev.ironwright.prover.source;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Streams;
import com.google.common.primitives.Primitives;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Value;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/// The `invariant` methods of the contract that is being proved.
///
/// A method applies to a loop if its parameters have the names and types of variables, one of which
/// the loop changes. `self` is the receiver, and `visited` lists the earlier elements.
public final class LoopInvariants {
    private static final String SELF = "self";
    private static final String VISITED = "visited";

    /// The variables that a method can name at one loop.
    ///
    /// @param elementType is empty for a loop without elements, which visits 0, 1, 2 and so on
    record Site(
            Map<String, Element> variables,
            List<Element> changed,
            Value receiver,
            Optional<TypeMirror> elementType) {}

    private final Evaluator evaluator;
    private final SourceIndex sources;
    private final Value.Composite contract;
    private final List<ExecutableElement> methods;
    private final Set<ExecutableElement> used = new HashSet<>();
    private final Multimap<ExecutableElement, Tree> nestedCode = LinkedHashMultimap.create();

    LoopInvariants(Evaluator evaluator, Value.Composite contract) {
        this.evaluator = evaluator;
        this.contract = contract;
        sources = evaluator.sources();
        var members = sources.typeElementOf(contract.type()).getEnclosedElements();
        methods =
                Values.filter(
                        ElementFilter.methodsIn(members),
                        it ->
                                it.getSimpleName().contentEquals("invariant")
                                        && evaluator.hasBody(it));
    }

    /// Returns the signature and location of each method that has not applied to any loop so far.
    public List<String> unused() {
        return methods.stream().filter(it -> !used.contains(it)).map(this::describe).toList();
    }

    private String describe(ExecutableElement method) {
        var declaration = declarationOf(method);
        return "invariant(%s) (%s)"
                .formatted(
                        String.join(
                                ", ", Values.map(declaration.getParameters(), Object::toString)),
                        sources.locationOf(declaration));
    }

    MethodTree declarationOf(ExecutableElement method) {
        return (MethodTree) Objects.requireNonNull(sources.declarationOf(method));
    }

    /// Returns true if a method names a variable that this body changes, and no unknown one, unless
    /// it already describes an enclosing loop.
    boolean mayApplyTo(Tree body, Bindings bindings) {
        if (methods.isEmpty()) {
            return false;
        }
        var changed = Values.map(new Updates(sources).variablesChangedIn(body), Object::toString);
        var known = new HashSet<>(List.of(SELF, VISITED));
        bindings.variables().forEach(it -> known.add(it.toString()));
        boolean mayApply = false;
        for (var method : methods) {
            var names = Values.map(method.getParameters(), Object::toString);
            if (known.containsAll(names)
                    && !Collections.disjoint(names, changed)
                    && !nestedCode.containsEntry(method, body)) {
                nestedCode.putAll(method, Values.tail(SourceIndex.subtreesOf(body)));
                mayApply = true;
            }
        }
        return mayApply;
    }

    /// Returns the methods that apply to a loop, which then count as used.
    List<ExecutableElement> applyTo(Site site) {
        var applicable = Values.filter(methods, it -> applies(it, site));
        used.addAll(applicable);
        return applicable;
    }

    Term holds(ExecutableElement method, Site site, Bindings now, Value visited) {
        Function<String, Value> valueOf =
                name -> {
                    var variable = site.variables.get(name);
                    if (variable != null) {
                        return Nulls.requireNonNull(now.find(variable).orElseThrow());
                    }
                    return name.equals(SELF) ? site.receiver : visited;
                };
        var arguments = Values.map(method.getParameters(), it -> valueOf.apply(it.toString()));
        return evaluator.invoke(method, contract, arguments).condition();
    }

    private boolean applies(ExecutableElement method, Site site) {
        var names = Values.map(method.getParameters(), Object::toString);
        return method.getReturnType().getKind() == TypeKind.BOOLEAN
                && site.changed.stream().anyMatch(it -> names.contains(it.toString()))
                && method.getParameters().stream().allMatch(it -> isAvailable(it, site));
    }

    private boolean isAvailable(Element parameter, Site site) {
        var type = parameter.asType();
        var variable = site.variables.get(parameter.toString());
        if (variable != null) {
            return accepts(type, variable.asType());
        }
        return switch (parameter.toString()) {
            case SELF ->
                    switch (site.receiver) {
                        case Value.Scalar it -> it.type().isAssignableFrom(classOf(type));
                        case Value.Composite it -> classOf(type).isAssignableFrom(it.type());
                        default -> false;
                    };
            case VISITED ->
                    classOf(type) == List.class
                            && argumentsOf(type).stream()
                                    .allMatch(element ->
                                            site.elementType
                                                    .map(it -> accepts(element, it))
                                                    .orElse(true));
            default -> false;
        };
    }

    /// A type variable of the loop's method may stand for any type.
    private boolean accepts(TypeMirror parameter, TypeMirror variable) {
        return isOpen(parameter)
                || isOpen(variable)
                || (classOf(parameter).isAssignableFrom(classOf(variable))
                        && Streams.zip(
                                        argumentsOf(parameter).stream(),
                                        argumentsOf(variable).stream(),
                                        this::accepts)
                                .allMatch(it -> it));
    }

    private static boolean isOpen(TypeMirror type) {
        return type.getKind() != TypeKind.DECLARED && !type.getKind().isPrimitive();
    }

    private Class<?> classOf(TypeMirror type) {
        return Primitives.wrap(sources.erasureOf(type));
    }

    private static List<? extends TypeMirror> argumentsOf(TypeMirror type) {
        return type instanceof DeclaredType declared ? declared.getTypeArguments() : List.of();
    }
}
