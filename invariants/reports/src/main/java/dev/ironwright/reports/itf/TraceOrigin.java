package dev.ironwright.reports.itf;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The metadata needed to reproduce a stored trace.
///
/// @param modelName the model's name as on the command line, without the variant
/// @param bounds the value of every bound
/// @param verdictLabel the verdict's label, such as `violated`
/// @param violatedProperty the violated claim, if any
/// @param classPath the libraries with which the model was loaded
public record TraceOrigin(
        String modelName,
        Optional<String> variantName,
        Map<String, Object> bounds,
        Network network,
        String verdictLabel,
        Optional<String> violatedProperty,
        List<Path> classPath) {

    /// The origin of a trace whose model uses no libraries.
    public TraceOrigin(
            String modelName,
            Optional<String> variantName,
            Map<String, Object> bounds,
            Network network,
            String verdictLabel,
            Optional<String> violatedProperty) {
        this(modelName, variantName, bounds, network, verdictLabel, violatedProperty, List.of());
    }

    /// The origin of an execution of this model.
    ///
    /// @param modelArgument the model as named on the command line, with its variant
    public static TraceOrigin of(
            String modelArgument,
            Loaded loadedModel,
            Instance instance,
            String verdictLabel,
            Optional<String> violatedProperty) {
        var variantName = loadedModel.variant().map(Variant::name);
        var argument = ModelArgument.split(modelArgument);
        // The name of one of several protocols in a file stays part of the model's name.
        return new TraceOrigin(
                argument.variantName().equals(variantName) ? argument.location() : modelArgument,
                variantName,
                ModelDescriptions.boundValues(instance),
                instance.setup().network(),
                verdictLabel,
                violatedProperty,
                Loader.classPath(loadedModel.model()));
    }
}
