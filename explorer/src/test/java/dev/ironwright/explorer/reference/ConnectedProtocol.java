package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import java.util.Optional;

/// [FaultyProtocol] for a network of connections: resets replace its drops and duplicates.
public final class ConnectedProtocol extends FaultyProtocol {

    @Override
    public Setup setup(Bounds bounds) {
        return withResets(super.setup(bounds));
    }

    private static Setup withResets(Setup setup) {
        var faults = setup.faults();
        return setup.withoutFaults()
                .faults(
                        new Faults(
                                faults.crashes(),
                                0,
                                0,
                                faults.partitions(),
                                faults.clocks(),
                                faults.kinds(),
                                faults.drops() + faults.duplicates()));
    }

    /// Returns a model that suits the network: on connections, it has one reset for each drop and
    /// duplicate of `protocol`.
    public static <B extends Record> Model adapt(
            Model model, Protocol<B> protocol, Network network) {
        Protocol<B> adapted = bounds -> withResets(protocol.setup(bounds));
        return network != Network.CONNECTIONS
                ? model
                : new Model(
                        model.type(),
                        model.bounds(),
                        model.actions(),
                        model.claims(),
                        model.limits(),
                        model.pictures(),
                        Optional.of(adapted));
    }

    /// Learns of a reset.
    public record Notice(Bounds bounds) implements Receive<Walker, ConnectionReset> {
        @Override
        public Outcome<Walker> step(Walker self, Packet<ConnectionReset> in, Local at) {
            return randomOutcome(bounds.randomFor(this, self, in), this, WALKERS, at);
        }
    }

    /// Learns of a reset, and reads its clock.
    public record Log(Clock now, Bounds bounds) implements Receive<Keeper, ConnectionReset> {
        @Override
        public Outcome<Keeper> step(Keeper self, Packet<ConnectionReset> in, Local at) {
            return randomOutcome(bounds.randomFor(this, self, in), this, KEEPERS, at);
        }
    }

    /// A claim about a marker.
    public record Marked(Packet<ConnectionReset> marker, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.usuallyTrue(this);
        }
    }
}
