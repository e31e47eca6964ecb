package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The output of `conform --format json`.
public record ConformanceJson(
        String model,
        JsonObject bounds,
        String verdict,
        int hosts,
        long steps,
        @SerializedName("asked") long statesChecked,
        List<String> slowClaims,
        @SerializedName("place") @Nullable String location,
        @SerializedName("what") @Nullable String mismatch,
        @Nullable String property,
        @Nullable JsonObject trace) {

    /// Converts the result of validating step logs.
    ///
    /// @param trace the steps that lead to the mismatch or violation, in the Informal Trace Format
    public static ConformanceJson of(
            String model,
            Instance instance,
            String verdict,
            ConformanceResult result,
            Optional<JsonObject> trace) {
        var extent = result.extent();
        return new ConformanceJson(
                model,
                ModelValues.bounds(instance),
                verdict,
                extent.hosts(),
                extent.steps(),
                extent.asked(),
                extent.slow(),
                switch (result) {
                    case ConformanceResult.Agrees _ -> null;
                    case ConformanceResult.Differs differs -> differs.place();
                    case ConformanceResult.Violated violated -> violated.place();
                },
                result instanceof ConformanceResult.Differs differs ? differs.what() : null,
                result instanceof ConformanceResult.Violated violated
                        ? violated.violation().property()
                        : null,
                trace.orElse(null));
    }
}
