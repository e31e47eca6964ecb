package dev.ironwright.invariants.induction.domain;

import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.Optional;

/// A position in the model's types that has a domain: a record, one of its components, or the
/// elements, keys or values of a component.
///
/// @param componentName the name of the component; empty for the record itself
/// @param collectionPath the route into the component's collections
record DomainSite(Class<?> recordClass, String componentName, String collectionPath) {

    static DomainSite of(Class<?> recordClass) {
        return new DomainSite(recordClass, "", "");
    }

    static DomainSite of(RecordComponent component) {
        return new DomainSite(component.getDeclaringRecord(), component.getName(), "");
    }

    /// Returns the site of one of the values of a group's parts.
    static DomainSite of(SharedPart.Group group, int position) {
        var component = group.components().get(position);
        if (!group.isKeyed()) {
            return of(component);
        }
        return SharedPart.isMap(component)
                ? of(component).valueSite()
                : of(component).elementSite();
    }

    DomainSite elementSite() {
        return new DomainSite(recordClass, componentName, collectionPath + " elements");
    }

    DomainSite valueSite() {
        return new DomainSite(recordClass, componentName, collectionPath + " value");
    }

    DomainSite keySite() {
        return new DomainSite(recordClass, componentName, collectionPath + " keys");
    }

    <A extends java.lang.annotation.Annotation> Optional<A> annotation(Class<A> annotationType) {
        return componentName.isEmpty()
                ? Optional.empty()
                : Records.components(recordClass).stream()
                        .filter(component -> component.getName().equals(componentName))
                        .findFirst()
                        .map(component -> component.getAnnotation(annotationType));
    }

    @Override
    public String toString() {
        return recordClass.getSimpleName()
                + (componentName.isEmpty() ? "" : "." + componentName)
                + collectionPath;
    }
}
