package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.StepLimit;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A serializable model with its bounds and class files, for processes that lack the source.
///
/// @param classFiles by binary name; empty for a built-in protocol
/// @param exact the names of the classes with overflow checks
/// @param protocol the name of the protocol class
/// @param beside the action and claim classes that are not nested in the protocol
/// @param claims the names of the claims to check
/// @param limits the names of the step constraints to apply
/// @param bounds the bounds in command-line syntax
public record PortableInstance(
        Map<String, byte[]> classFiles,
        Set<String> exact,
        String protocol,
        List<String> beside,
        List<String> claims,
        List<String> limits,
        Map<String, String> bounds,
        Network network)
        implements Serializable {

    public static PortableInstance of(Instance instance) {
        var model = instance.model();
        var boundSettings = BoundsType.settingsOf(instance.bounds());
        var nestedTypes = Model.parts(model.type()).collect(Collectors.toSet());
        var unnestedTypeNames =
                Stream.concat(
                                model.actions().stream().map(ActionType::record),
                                model.claims().stream().map(ClaimType::record))
                        .filter(recordClass -> !nestedTypes.contains(recordClass))
                        .<String>map(Class::getName)
                        .toList();
        var modelLoader =
                model.type().getClassLoader() instanceof ModelClassLoader ownModelLoader
                        ? ownModelLoader
                        : null;
        return new PortableInstance(
                modelLoader == null ? Map.of() : modelLoader.classFilesWithLibraries(),
                modelLoader == null ? Set.of() : modelLoader.overflowCheckedClassNames(),
                model.type().getName(),
                unnestedTypeNames,
                model.claims().stream().map(ClaimType::name).toList(),
                model.limits().stream().map(StepLimit::name).toList(),
                boundSettings,
                instance.setup().network());
    }

    /// Recreates the instance in this process.
    public Instance instance() {
        var loader =
                classFiles.isEmpty()
                        ? PortableInstance.class.getClassLoader()
                        : new ModelClassLoader(classFiles, exact::contains);
        var unnestedTypes = new ArrayList<Class<?>>();
        beside.forEach(name -> unnestedTypes.add(loadClass(name, loader)));
        var protocolClass = loadClass(protocol, loader);
        var lemmas =
                Stream.concat(Model.parts(protocolClass), unnestedTypes.stream())
                        .filter(type ->
                                Model.isProofOnly(type) && claims.contains(type.getSimpleName()))
                        .toList();
        var fullModel = Model.of(protocolClass, unnestedTypes).withAdditionalClaims(lemmas);
        var restrictedModel =
                new Model(
                        fullModel.type(),
                        fullModel.bounds(),
                        fullModel.actions(),
                        fullModel.claims().stream()
                                .filter(declaration -> claims.contains(declaration.name()))
                                .toList(),
                        fullModel.limits().stream()
                                .filter(declaration -> limits.contains(declaration.name()))
                                .toList());
        return restrictedModel.within(bounds, Optional.of(network));
    }

    private static Class<?> loadClass(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new LoadException("this process cannot find the model class " + name, e);
        }
    }
}
