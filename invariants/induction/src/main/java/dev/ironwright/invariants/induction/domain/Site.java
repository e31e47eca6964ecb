package dev.ironwright.invariants.induction.domain;

import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.Optional;

/// A position in the model's types that has a domain: a record, one of its components, or the
/// elements, keys or values of a component.
///
/// @param name the name of the component; empty for the record itself
/// @param path the route into the component's collections
record Site(Class<?> owner, String name, String path) {

    static Site of(Class<?> record) {
        return new Site(record, "", "");
    }

    static Site of(RecordComponent component) {
        return new Site(component.getDeclaringRecord(), component.getName(), "");
    }

    Site elements() {
        return new Site(owner, name, path + " elements");
    }

    Site content() {
        return new Site(owner, name, path + " value");
    }

    Site keys() {
        return new Site(owner, name, path + " keys");
    }

    <A extends java.lang.annotation.Annotation> Optional<A> annotation(Class<A> type) {
        return name.isEmpty()
                ? Optional.empty()
                : Records.components(owner).stream()
                        .filter(component -> component.getName().equals(name))
                        .findFirst()
                        .map(component -> component.getAnnotation(type));
    }

    @Override
    public String toString() {
        return owner.getSimpleName() + (name.isEmpty() ? "" : "." + name) + path;
    }
}
