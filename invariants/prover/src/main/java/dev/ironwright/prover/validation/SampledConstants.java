package dev.ironwright.prover.validation;

import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Interprets unknown constants as the hosts, packets and parameters of a sampled state.
record SampledConstants(RealCalls calls) {

    /// Gives the unknown constants in a value the parts of a Java value.
    void assign(Value constant, Object value) {
        switch (constant) {
            case Value.Composite(var type, var fields) -> {
                for (int i = 0; i < fields.size(); i++) {
                    assign(fields.get(i), Records.get(Records.components(type).get(i), value));
                }
            }
            case Value.OptionalValue(var isPresent, var content) -> {
                assign(Value.of(isPresent), ((Optional<?>) value).isPresent());
                ((Optional<?>) value).ifPresent(it -> assign(content, it));
            }
            default ->
                    calls.encoder()
                            .encode(value.getClass(), constant.term().name(), List.of(), value);
        }
    }

    /// Returns unknown constants that now have the value of a host id or a packet.
    Value of(String name, Optional<?> value) {
        if (value.isEmpty()) {
            return Marker.UNDEFINED;
        }
        if (value.get() instanceof Packet<?> packet) {
            return Value.composite(
                    Packet.class,
                    of(name + "!source", Optional.of(packet.source())),
                    of(name + "!destination", Optional.of(packet.destination())),
                    of(name, Optional.of(packet.message())));
        }
        var type = value.get().getClass();
        var path = name + "!" + type.getSimpleName();
        calls.interpretation().clear(path + ".");
        calls.encoder().encode(type, path, List.of(), value.get());
        return new UnknownValues("", Map.of(), _ -> {}).read(type, path, List.of());
    }
}
