package dev.ironwright.invariants.induction.kind;

import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Parameter;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The kinds of a model's numbers. Two numbers have the same kind if the model's code assigns one
/// to the other, compares them or adds them, or if they have the same name.
///
/// The result only selects candidates for lemmas, so no verdict depends on its precision.
public final class NumberKinds {

    /// Methods that combine unrelated numbers or accessors.
    private static final Set<String> IGNORED_METHODS = Set.of("hashCode", "$deserializeLambda$");

    private final ModelClassIndex classes;
    private final Map<String, NumberKind> kindsByName = new HashMap<>();
    private final Set<String> calledMethods = new HashSet<>();
    private final NumberKind hostIndex = new NumberKind();
    private final NumberKind count = new NumberKind();

    public NumberKinds(Model model) {
        classes = new ModelClassIndex(model.type());
        for (var classFile : classes.reachableFrom(ModelClassIndex.rootClassNames(model))) {
            for (var method : classFile.methods()) {
                if (!IGNORED_METHODS.contains(method.methodName().stringValue())) {
                    method.code().ifPresent(code -> new MethodFlow(this, method).analyze(code));
                }
            }
        }
        model.actions().forEach(action -> action.parameters().forEach(this::mergeWithDomain));
        for (var claim : model.claims()) {
            for (var component : claim.components()) {
                if (component instanceof Component.Values(var parameter)) {
                    mergeWithDomain(parameter);
                }
            }
        }
    }

    private void mergeWithDomain(Parameter parameter) {
        var kind = ofMember(parameter.name());
        var valueKind = parameter.type() instanceof Class ? kind : kind.element();
        parameter.domainNames().forEach(name -> ofMember(name).element().merge(valueKind));
    }

    /// Returns the kind of the fields, and of the results of the methods, that have a name.
    public NumberKind ofMember(String name) {
        return kindsByName.computeIfAbsent(name, _ -> new NumberKind());
    }

    /// Returns the kind of a parameter of the methods that have a name and a number of parameters.
    public NumberKind ofParameter(String methodName, int parameterCount, int index) {
        return ofMember(methodName + "/" + parameterCount + "/" + index);
    }

    /// Returns the kind of the readings of clocks.
    public NumberKind tick() {
        return ofMember("tick");
    }

    public NumberKind hostIndex() {
        return hostIndex;
    }

    /// Returns the kind of the sizes of sets, maps, streams and inboxes.
    public NumberKind count() {
        return count;
    }

    /// Returns whether the model calls a method. Otherwise nothing relates its parameters to the
    /// model's numbers.
    public boolean isCalled(String methodName) {
        return calledMethods.contains(methodName);
    }

    void recordCall(String methodName) {
        calledMethods.add(methodName);
    }

    boolean isModelClass(String internalName) {
        return classes.isModelClass(internalName);
    }
}
