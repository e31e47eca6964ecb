package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.In;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        return in.map(List::of).orElseGet(() -> withPlurals(name));
    }

    /// Returns true if a method of the bounds that has one of the [#domainNames] is the domain. A
    /// clock reading ignores a collection of other values, such as the `nows` of a `@Now` number.
    public boolean mayRangeOver(Method boundsMethod) {
        if (!Iterable.class.isAssignableFrom(boundsMethod.getReturnType())) {
            return false;
        }
        return type != Clock.class
                || in.isPresent()
                || TypeToken.of(boundsMethod.getGenericReturnType())
                        .resolveType(Iterable.class.getTypeParameters()[0])
                        .getRawType()
                        .isAssignableFrom(Clock.class);
    }

    /// Returns the role that a host id ranges over, or empty for all hosts. [In] may name
    /// the role in the plural.
    public Optional<String> roleAmong(List<String> roleNames) {
        return Stream.concat(
                        domainNames().stream().filter(roleNames::contains),
                        roleNames.stream()
                                .filter(role -> in.filter(withPlurals(role)::contains).isPresent()))
                .findFirst();
    }

    /// Returns the parameter for the elements of a set that names no collection in the bounds.
    /// A set of host ids may be named after a role in the plural.
    public Parameter element(Type elementType, List<String> roleNames) {
        var named = new Parameter(name, elementType, in.or(() -> Optional.of(name)));
        return elementType == HostId.class && named.roleAmong(roleNames).isPresent()
                ? named
                : new Parameter(name, elementType, in);
    }

    private static List<String> withPlurals(String noun) {
        return List.of(noun, noun + "s", noun + "es");
    }
}
