package dev.ironwright.prover.source;

import com.google.common.base.Suppliers;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/// Finds the methods that a call may run, directly or indirectly.
public final class Methods {
    private final SourceIndex sources;
    private final Multimap<String, ExecutableElement> methodsByName = LinkedHashMultimap.create();
    private final Map<Element, Set<Element>> reachableCode = new HashMap<>();
    private final Map<List<Object>, ExecutableElement> overridesByClassAndMethod = new HashMap<>();

    /// Unlike [#methodsByName], this includes implicit methods, such as the accessors of records.
    private final Supplier<Multimap<Name, ExecutableElement>> membersByName =
            Suppliers.memoize(this::indexMembers);

    Methods(SourceIndex sources) {
        this.sources = sources;
    }

    void add(ExecutableElement method) {
        methodsByName.put(method.getSimpleName().toString(), method);
    }

    /// Returns true if the sources declare a method such as `put` or `Store.put`.
    public boolean declares(String name) {
        return methodsByName.values().stream().anyMatch(it -> isNamed(it, name));
    }

    public static boolean isNamed(Element code, String name) {
        return code.getSimpleName().contentEquals(name)
                || name.equals(
                        SourceIndex.ownerOf(code).getSimpleName() + "." + code.getSimpleName());
    }

    /// Returns the expression that a record's implementation of a method returns, or else a call.
    public String resultTextOf(Class<?> record, Class<?> owner, String methodName) {
        return resultOf(overrideIn(record, methodOf(owner, methodName, 0)))
                .map(it -> it.toString().replaceAll("\\s+", " "))
                .orElse(methodName + "()");
    }

    /// Returns the expression of a method whose only statement returns it.
    Optional<ExpressionTree> resultOf(ExecutableElement method) {
        if (sources.declarationOf(method) instanceof MethodTree tree
                && tree.getBody() != null
                && tree.getBody().getStatements().size() == 1
                && tree.getBody().getStatements().getFirst() instanceof ReturnTree result) {
            return Optional.ofNullable(result.getExpression());
        }
        return Optional.empty();
    }

    ExecutableElement methodOf(Class<?> declaringType, String methodName, int parameterCount) {
        return ElementFilter.methodsIn(sources.typeElementOf(declaringType).getEnclosedElements())
                .stream()
                .filter(method ->
                        method.getSimpleName().contentEquals(methodName)
                                && method.getParameters().size() == parameterCount)
                .findFirst()
                .orElseThrow(() -> SourceIndex.missingSource("the method " + methodName));
    }

    ExecutableElement overrideIn(Class<?> receiverClass, ExecutableElement declaredMethod) {
        return overridesByClassAndMethod.computeIfAbsent(
                List.of(receiverClass, declaredMethod),
                _ -> {
                    var type = sources.typeElementOf(receiverClass);
                    var method = declaredMethod;
                    for (var member :
                            ElementFilter.methodsIn(sources.elements().getAllMembers(type))) {
                        if (member.getSimpleName().equals(method.getSimpleName())
                                && sources.elements().overrides(member, method, type)) {
                            method = member;
                        }
                    }
                    return method;
                });
    }

    Optional<ExecutableElement> canonicalConstructorOf(Class<?> type) {
        return ElementFilter.constructorsIn(sources.typeElementOf(type).getEnclosedElements())
                .stream()
                .filter(sources.elements()::isCanonicalConstructor)
                .findFirst();
    }

    /// Returns the method of an interface that this one implements, or else this one.
    ExecutableElement declaredIn(Class<?> type, ExecutableElement method) {
        return ElementFilter.methodsIn(sources.typeElementOf(type).getEnclosedElements()).stream()
                .filter(it -> overrides(method, it))
                .findFirst()
                .orElse(method);
    }

    private boolean overrides(ExecutableElement method, ExecutableElement other) {
        return sources.elements()
                .overrides(method, other, (TypeElement) SourceIndex.ownerOf(method));
    }

    /// Returns the methods of the model's types that a call of this one may dispatch to instead.
    List<ExecutableElement> overridesOf(ExecutableElement method) {
        return membersByName.get().get(method.getSimpleName()).stream()
                .filter(it -> overrides(it, method))
                .toList();
    }

    private Multimap<Name, ExecutableElement> indexMembers() {
        var members =
                sources.declaredTypes().stream()
                        .flatMap(it -> ElementFilter.methodsIn(it.getEnclosedElements()).stream());
        return Multimaps.index(members.iterator(), ExecutableElement::getSimpleName);
    }

    /// Returns true if some code may use a method, a constructor or a constant.
    boolean mayReach(Element start, Element target) {
        return reachableCode.computeIfAbsent(start, this::searchFrom).contains(target);
    }

    private Set<Element> searchFrom(Element start) {
        var found = new HashSet<Element>();
        var pending = new ArrayDeque<>(usedBy(start));
        while (!pending.isEmpty()) {
            var code = pending.remove();
            if ((code instanceof ExecutableElement || code.getKind().isField())
                    && found.add(code)) {
                pending.addAll(usedBy(code));
            }
        }
        return found;
    }

    private List<Element> usedBy(Element code) {
        var used = new ArrayList<Element>();
        var declaration = sources.declarationOf(code);
        if (declaration != null) {
            SourceIndex.subtreesOf(declaration).stream()
                    .skip(1)
                    .forEach(it -> sources.findElement(it).ifPresent(used::add));
        }
        if (code instanceof ExecutableElement method) {
            methodsByName.get(code.getSimpleName().toString()).stream()
                    .filter(it -> overrides(it, method))
                    .forEach(used::add);
        }
        return used;
    }
}
