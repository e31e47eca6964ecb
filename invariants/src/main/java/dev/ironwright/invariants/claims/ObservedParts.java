package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Creates and caches the parts of the state ([ObservedPart]) that each component of a claim
/// ranges over.
public final class ObservedParts {

    private final Tables tables;
    private final Map<Component, List<ObservedPart>> fixed = new HashMap<>();
    private final Map<Class<?>, InboxReader> readers = new HashMap<>();
    private final Map<Class<?>, Map<Channel, ObservedPart>> packets = new HashMap<>();
    private final Map<Class<?>, List<ObservedPart>> latest = new HashMap<>();
    private int kinds;
    private final Map<Class<?>, Abstraction> abstractions = new HashMap<>();
    private final Map<Component, ObservedPart> candidates = new HashMap<>();
    private @Nullable InstrumentedClaims readClaims;
    private final AtomicInteger keyVersion = new AtomicInteger();

    private final CacheSettings settings;

    public ObservedParts(Tables tables) {
        this(tables, CacheSettings.of(tables.optimizations()));
    }

    ObservedParts(Tables tables, CacheSettings settings) {
        this.tables = tables;
        this.settings = settings;
    }

    CacheSettings settings() { return settings;
    }

    /// Signals that a group has changed its cache key functions.
    void keysChanged() {
        keyVersion.incrementAndGet();
    }

    /// Returns a counter that increases whenever cache key functions change.
    int keyVersion() {
        return keyVersion.get();
    }

    /// Returns the instrumented claims. Callers must hold the lock on the tables.
    InstrumentedClaims readClaims() {
        if (readClaims == null) {
            readClaims = new InstrumentedClaims(tables);
        }
        return readClaims;
    }

    /// Returns the parts that a component ranges over. For packets, the list grows as channels
    /// are discovered. Callers must hold the lock on the tables.
    public List<ObservedPart> of(Component component) {
        return switch (component) {
            case Component.Packets(var message) -> packets(message);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> known(component);
        };
    }

    /// Avoids `computeIfAbsent`, because creating an abstraction calls this method recursively.
    private List<ObservedPart> known(Component component) {
        var known = fixed.get(component);
        if (known == null) {
            known = fixed(component);
            fixed.put(component, known);
        }
        return known;
    }

    private List<ObservedPart> packets(Class<?> message) {
        if (kinds != tables.kinds()) {
            kinds = tables.kinds();
            latest.clear();
        }
        var known = latest.get(message);
        if (known == null) {
            known = packetsNow(message);
            latest.put(message, known);
        }
        return known;
    }

    private List<ObservedPart> packetsNow(Class<?> message) {
        var reader = readers.computeIfAbsent(message, m -> new InboxReader(tables, -1, m));
        var made = packets.computeIfAbsent(message, _ -> new HashMap<>());
        var places = new ArrayList<ObservedPart>();
        for (var channel : tables.channels()) {
            if (channel.carries(message)) {
                places.add(made.computeIfAbsent(channel, c -> new ObservedPart.Packets(reader, c)));
            }
        }
        return places;
    }

    private List<ObservedPart> fixed(Component component) {
        return switch (component) {
            case Component.Hosts(var state) ->
                    hosts(state)
                            .<ObservedPart>mapToObj(host -> new ObservedPart.Host(tables, host))
                            .toList();
            case Component.AllHosts(var state) ->
                    List.of(new CollectionPart(allHosts(state), ObservedParts::asHosts));
            case Component.AllCopies(var message) ->
                    List.of(new CollectionPart(allPackets(message, true), ObservedParts::asCopies));
            case Component.AllPackets(var message) ->
                    List.of(
                            new CollectionPart(
                                    allPackets(message, false), ObservedParts::asPackets));
            case Component.Abstraction(var _, var refinement) ->
                    List.of(new ObservedPart.Abstract(abstraction(refinement)));
            case Component.Inboxes(var message) ->
                    IntStream.range(0, tables.hosts())
                            .mapToObj(host -> new InboxReader(tables, host, message))
                            .<ObservedPart>map(reader -> new ObservedPart.Inbox(tables, reader))
                            .toList();
            case Component.Changes(var state) ->
                    slots(state)
                            .<ObservedPart>mapToObj(slot -> new ChangedPart(tables, slot))
                            .toList();
            case Component.SharedVariables _ ->
                    List.of(new ObservedPart.Variables(tables, tables.sharedSlot()));
            case Component.GhostVariables _ ->
                    List.of(new ObservedPart.Variables(tables, tables.ghostSlot()));
            case Component.TheEnvironment _ ->
                    List.of(
                            new ObservedPart.Variables(
                                    tables,
                                    tables.hasEnvironment() ? tables.environmentSlot() : -1));
            case Component.Packets _, Component.TheBounds _, Component.Values _ -> List.of();
        };
    }

    /// Returns the part that supplies the candidates for a witness.
    ObservedPart candidates(Component witness) {
        return candidates.computeIfAbsent(witness, this::chosenFrom);
    }

    private ObservedPart chosenFrom(Component witness) {
        return switch (witness) {
            case Component.Packets(var message) -> allPackets(message, false);
            case Component.Hosts(var state) -> allHosts(state);
            case Component.OfState _, Component.TheBounds _, Component.Values _ ->
                    throw new IllegalArgumentException("a witness must be a packet or a host");
        };
    }

    private ObservedPart allPackets(Class<?> message, boolean copies) {
        return new ObservedPart.AllPackets(tables, new InboxReader(tables, -1, message), copies);
    }

    private ObservedPart allHosts(Class<?> state) {
        return new AllHostsPart(tables, hosts(state).boxed().toList());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asHosts(List<?> all) {
        return new Hosts(all);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asPackets(List<?> all) {
        return new Packets(all);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asCopies(List<?> all) {
        return new PacketCopies(all);
    }

    /// Returns the abstraction function of a refinement.
    Abstraction abstraction(ClaimType refinement) {
        var known = abstractions.get(refinement.record());
        if (known != null) {
            return known;
        }
        var made = new Abstraction(tables, this, refinement);
        abstractions.put(refinement.record(), made);
        return made;
    }

    private IntStream hosts(Class<?> state) {
        return IntStream.range(0, tables.hosts())
                .filter(host -> state.isAssignableFrom(tables.instance().role(host).state()));
    }

    private IntStream slots(Class<?> state) {
        var setup = tables.instance().setup();
        if (setup.shared().stream().anyMatch(state::isInstance)) {
            return IntStream.of(tables.sharedSlot());
        }
        return setup.ghost().filter(state::isInstance).isPresent()
                ? IntStream.of(tables.ghostSlot())
                : hosts(state);
    }
}
