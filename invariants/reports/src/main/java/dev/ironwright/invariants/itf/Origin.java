package dev.ironwright.invariants.itf;

import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The metadata needed to reproduce a stored trace.
///
/// @param model the model's name as on the command line, without the variant
/// @param bounds the value of every bound
/// @param verdict the verdict's label, such as `violated`
/// @param property the violated claim, if any
/// @param classPath the libraries with which the model was loaded
public record Origin(
        String model,
        Optional<String> variant,
        Map<String, Object> bounds,
        Network network,
        String verdict,
        Optional<String> property,
        List<Path> classPath) {

    /// The origin of a trace whose model uses no libraries.
    public Origin(
            String model,
            Optional<String> variant,
            Map<String, Object> bounds,
            Network network,
            String verdict,
            Optional<String> property) {
        this(model, variant, bounds, network, verdict, property, List.of());
    }

    /// The origin of an execution of this model.
    ///
    /// @param modelName the model as named on the command line, with its variant
    public static Origin of(
            String modelName,
            Loaded loaded,
            Instance instance,
            String verdict,
            Optional<String> property) {
        var variant = loaded.variant().map(Variant::name);
        return new Origin(
                variant.map(name -> withoutVariant(modelName, name)).orElse(modelName),
                variant,
                ModelWords.bounds(instance),
                instance.setup().network(),
                verdict,
                property,
                Loader.classPath(loaded.model()));
    }

    private static String withoutVariant(String modelName, String variant) {
        var suffix = ":" + variant;
        return modelName.endsWith(suffix)
                ? modelName.substring(0, modelName.length() - suffix.length())
                : modelName;
    }

    /// Returns the model's command-line name, including its variant.
    public String spec() {
        return variant.map(name -> model + ":" + name).orElse(model);
    }
}
