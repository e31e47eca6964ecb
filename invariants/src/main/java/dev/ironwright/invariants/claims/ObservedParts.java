package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Creates and caches the parts of the state ([ObservedPart]) that each component of a claim
/// ranges over.
public final class ObservedParts {

    private final Tables tables;
    private final Map<Component, List<ObservedPart>> partsByComponent = new HashMap<>();
    private final Map<Class<?>, InboxReader> readers = new HashMap<>();
    private final Map<Class<?>, Map<Channel, ObservedPart>> partsByChannel = new HashMap<>();
    private final Map<Class<?>, List<ObservedPart>> partsByMessageType = new HashMap<>();
    private int knownChannelKinds;
    private final Function<ClaimType, Abstraction> abstractions;
    private final Map<Component, ObservedPart> candidates = new HashMap<>();

    /// @param abstractions returns the abstraction function of a refinement
    public ObservedParts(Tables tables, Function<ClaimType, Abstraction> abstractions) {
        this.tables = tables;
        this.abstractions = abstractions;
    }

    /// Returns the parts that a component ranges over. For packets, the list grows as
    /// channels are discovered.
    public List<ObservedPart> of(Component component) {
        synchronized (tables) {
            return switch (component) {
                case Component.Packets(var message) -> packetParts(message);
                case Component.OfState _, Component.TheBounds _, Component.Values _ ->
                        fixedParts(component);
            };
        }
    }

    /// Returns the parts of the state (such as hosts) that a quantified variable ranges over,
    /// and caches them. Not for packet variables, whose range grows during the search.
    ///
    /// Does not use `computeIfAbsent`, because this method can be called recursively.
    private List<ObservedPart> fixedParts(Component component) {
        var cachedParts = partsByComponent.get(component);
        if (cachedParts == null) {
            cachedParts = createFixedParts(component);
            partsByComponent.put(component, cachedParts);
        }
        return cachedParts;
    }

    private List<ObservedPart> packetParts(Class<?> message) {
        if (knownChannelKinds != tables.kinds()) {
            knownChannelKinds = tables.kinds();
            partsByMessageType.clear();
        }
        var cachedParts = partsByMessageType.get(message);
        if (cachedParts == null) {
            cachedParts = findPacketParts(message);
            partsByMessageType.put(message, cachedParts);
        }
        return cachedParts;
    }

    private List<ObservedPart> findPacketParts(Class<?> message) {
        var reader =
                readers.computeIfAbsent(
                        message, messageType -> new InboxReader(tables, -1, messageType));
        var partsOfChannels = partsByChannel.computeIfAbsent(message, _ -> new HashMap<>());
        var parts = new ArrayList<ObservedPart>();
        for (var channel : tables.channels()) {
            if (channel.carries(message)) {
                parts.add(
                        partsOfChannels.computeIfAbsent(
                                channel, c -> new ObservedPart.Packets(reader, c)));
            }
        }
        return parts;
    }

    private List<ObservedPart> createFixedParts(Component component) {
        return switch (component) {
            case Component.Hosts(var state) ->
                    hostsOfRole(state)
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
                    slotsOfType(state)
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
    public ObservedPart candidates(Component witness) {
        synchronized (tables) {
            return candidates.computeIfAbsent(witness, this::createCandidatePart);
        }
    }

    private ObservedPart createCandidatePart(Component witness) {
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
        return new AllHostsPart(tables, hostsOfRole(state).boxed().toList());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asHosts(List<?> elements) {
        return new Hosts(elements);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asPackets(List<?> elements) {
        return new Packets(elements);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object asCopies(List<?> elements) {
        return new PacketCopies(elements);
    }

    /// Returns the abstraction function of a refinement.
    public Abstraction abstraction(ClaimType refinement) {
        return abstractions.apply(refinement);
    }

    private IntStream hostsOfRole(Class<?> state) {
        return IntStream.range(0, tables.hosts())
                .filter(host -> state.isAssignableFrom(tables.instance().role(host).state()));
    }

    private IntStream slotsOfType(Class<?> state) {
        var setup = tables.instance().setup();
        if (setup.shared().stream().anyMatch(state::isInstance)) {
            return IntStream.of(tables.sharedSlot());
        }
        return setup.ghost().filter(state::isInstance).isPresent()
                ? IntStream.of(tables.ghostSlot())
                : hostsOfRole(state);
    }
}
