package dev.ironwright.prover.source;

import com.sun.source.tree.VariableTree;

import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;

/// Reads the static fields that are not compile-time constants, by evaluating their initializers.
final class StaticFields {
    private final SourceIndex sources;
    private final Evaluator evaluator;
    private final Deque<Element> fieldsBeingInitialized = new ArrayDeque<>();

    StaticFields(SourceIndex sources, Evaluator evaluator) {
        this.sources = sources;
        this.evaluator = evaluator;
    }

    Value read(Element field) {
        return evaluator.opaqueCode().asConstant(field, initialValueOf(field));
    }

    Value initialValueOf(Element field) {
        if (!field.getModifiers().contains(Modifier.FINAL)
                || sources.hasStaticInitializer()
                || !(sources.declarationOf(field) instanceof VariableTree declaration)
                || declaration.getInitializer() == null) {
            throw new UnsupportedConstructException(
                    "the static field " + field.getSimpleName(),
                    "Use a final field with an initializer, and no static blocks.");
        }
        if (mayBeUninitialized(field)) {
            throw new UnsupportedConstructException(
                    "the static field %s, which may be read before it is initialized"
                            .formatted(field.getSimpleName()),
                    "Declare it in the same class as the fields that use it, and before them.");
        }
        fieldsBeingInitialized.push(field);
        try {
            var value =
                    evaluator.evaluateBody(
                            declaration.getInitializer(),
                            new Bindings(Marker.UNDEFINED),
                            _ -> Marker.UNDEFINED);
            return value;
        } finally {
            fieldsBeingInitialized.pop();
        }
    }

    /// Java initializes a class's fields in order. If two classes read each other's fields, the
    /// values also depend on which class is used first.
    private boolean mayBeUninitialized(Element field) {
        var owner = SourceIndex.ownerOf(field);
        boolean isReadThroughAnotherClass = false;
        for (var reader : fieldsBeingInitialized) {
            if (!SourceIndex.ownerOf(reader).equals(owner)) {
                isReadThroughAnotherClass = true;
            } else if (isReadThroughAnotherClass || positionOf(reader) <= positionOf(field)) {
                return true;
            }
        }
        return false;
    }

    private long positionOf(Element field) {
        var declaration = (VariableTree) Objects.requireNonNull(sources.declarationOf(field));
        return sources.startOf(declaration.getInitializer());
    }
}
