package dev.ironwright.protocols.model;

import dev.ironwright.protocols.In;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/// A record component of an action or claim that ranges over a constant domain.
///
/// @param in the name of the domain, if given by [In]
public record Parameter(String name, Type type, Optional<String> in) {

    static Parameter of(RecordComponent component) {
        return new Parameter(
                component.getName(),
                component.getGenericType(),
                Optional.ofNullable(component.getAnnotation(In.class)).map(In::value));
    }

    /// Returns the candidate names of the domain, in lookup order.
    public List<String> domainNames() {
        return in.map(List::of).orElseGet(() -> List.of(name, name + "s", name + "es"));
    }
}
