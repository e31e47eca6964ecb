package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedHostFields.FieldIds;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Message;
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

    private final Tables transitionTables;
    private final Map<Component, List<ObservedPart>> partsByComponent = new HashMap<>();
    private final Map<Class<?>, InboxReader> readersByMessageType = new HashMap<>();
    private final Map<Class<?>, Map<Channel, ObservedPart>> partsByChannel = new HashMap<>();
    private final Map<Class<?>, List<ObservedPart>> partsByMessageType = new HashMap<>();
    private int knownChannelKindCount;
    private final Function<ClaimType, AbstractionFunction> abstractionLookup;
    private final Map<Component, ObservedPart> witnessSources = new HashMap<>();
    private final Map<List<Object>, ObservedPart> partsByHostAndFields = new HashMap<>();
    private final Map<List<Object>, FieldIds> idsByHostAndField = new HashMap<>();

    /// Returns the parts that a component of a claim ranges over.
    @FunctionalInterface
    public interface Lookup {
        List<ObservedPart> partsOf(ClaimType claim, Component component);
    }

    /// @param abstractionLookup returns the abstraction function of a refinement
    public ObservedParts(
            Tables transitionTables, Function<ClaimType, AbstractionFunction> abstractionLookup) {
        this.transitionTables = transitionTables;
        this.abstractionLookup = abstractionLookup;
    }

    /// Returns the parts that a component ranges over. For packets, the list grows as
    /// channels are discovered.
    public List<ObservedPart> partsOf(Component component) {
        synchronized (transitionTables) {
            return switch (component) {
                case Component.Packets(var messageType) -> packetParts(messageType);
                case Component.OfState _, Component.TheBounds _, Component.Values _ ->
                        nonPacketParts(component);
            };
        }
    }

    /// Like [#partsOf], but narrows each host to the fields that a claim can read, if they are known.
    public List<ObservedPart> narrowedPartsOf(ClaimType claim, Component component) {
        synchronized (transitionTables) {
            return partsOf(component).stream()
                    .map(it -> it instanceof ObservedPart.HostState host ? narrow(host, claim) : it)
                    .toList();
        }
    }

    private ObservedPart narrow(ObservedPart.HostState host, ClaimType claim) {
        int index = host.hostIndex();
        return ReadFields.ofHosts(claim, transitionTables.instance().role(index).state())
                .filter(ReadFields::omitsSomeField)
                .map(reads ->
                        partsByHostAndFields.computeIfAbsent(
                                List.of(index, reads), _ -> newHostFields(index, reads)))
                .orElse(host);
    }

    private ObservedPart newHostFields(int hostIndex, ReadFields reads) {
        var fields = new ArrayList<FieldIds>();
        for (var field : reads.fields()) {
            fields.add(
                    idsByHostAndField.computeIfAbsent(
                            List.of(hostIndex, field), _ -> new FieldIds(transitionTables, field)));
        }
        return new ObservedHostFields(transitionTables, hostIndex, fields);
    }

    /// Returns the parts of the state, such as hosts, that a quantified variable ranges over,
    /// and caches the result. The variable must not range over packets, because that range
    /// grows during the search.
    ///
    /// This method can be called recursively, so it cannot use `computeIfAbsent`.
    private List<ObservedPart> nonPacketParts(Component component) {
        var cachedParts = partsByComponent.get(component);
        if (cachedParts == null) {
            cachedParts = createNonPacketParts(component);
            partsByComponent.put(component, cachedParts);
        }
        return cachedParts;
    }

    private List<ObservedPart> packetParts(Class<?> messageType) {
        if (knownChannelKindCount != transitionTables.kinds()) {
            knownChannelKindCount = transitionTables.kinds();
            partsByMessageType.clear();
        }
        var cachedParts = partsByMessageType.get(messageType);
        if (cachedParts == null) {
            cachedParts = findPacketParts(messageType);
            partsByMessageType.put(messageType, cachedParts);
        }
        return cachedParts;
    }

    private List<ObservedPart> findPacketParts(Class<?> messageType) {
        var reader =
                readersByMessageType.computeIfAbsent(
                        messageType,
                        messageClass -> new InboxReader(transitionTables, -1, messageClass));
        var packetPartByChannel = partsByChannel.computeIfAbsent(messageType, _ -> new HashMap<>());
        var packetParts = new ArrayList<ObservedPart>();
        for (var channel : transitionTables.channels()) {
            if (channel.carries(messageType)) {
                packetParts.add(
                        packetPartByChannel.computeIfAbsent(
                                channel,
                                newChannel -> new ObservedPart.ChannelPackets(reader, newChannel)));
            }
        }
        return packetParts;
    }

    private List<ObservedPart> createNonPacketParts(Component component) {
        return switch (component) {
            case Component.Hosts(var stateType) ->
                    hostIndicesOfRole(stateType)
                            .<ObservedPart>mapToObj(hostIndex ->
                                    new ObservedPart.HostState(transitionTables, hostIndex))
                            .toList();
            case Component.AllHosts(var stateType) ->
                    List.of(
                            new ObservedCollection(
                                    allHostsPart(stateType), ObservedParts::asHosts));
            case Component.AllCopies(var messageType) ->
                    List.of(
                            new ObservedCollection(
                                    allPacketsPart(messageType, true), ObservedParts::asCopies));
            // Caches see the whole network as one value, which ClaimEvaluator takes apart.
            case Component.QueuedPackets _ ->
                    nonPacketParts(new Component.AllCopies(Message.class));
            case Component.AllPackets(var messageType) ->
                    List.of(
                            new ObservedCollection(
                                    allPacketsPart(messageType, false), ObservedParts::asPackets));
            case Component.Abstraction(var _, var refinement) ->
                    List.of(new ObservedPart.AbstractState(abstractionOf(refinement)));
            case Component.Inboxes(var messageType) ->
                    IntStream.range(0, transitionTables.hosts())
                            .mapToObj(hostIndex ->
                                    new InboxReader(transitionTables, hostIndex, messageType))
                            .<ObservedPart>map(
                                    reader -> new ObservedPart.Inbox(transitionTables, reader))
                            .toList();
            case Component.Changes(var stateType) ->
                    slotsOfType(stateType)
                            .<ObservedPart>mapToObj(slot ->
                                    new ObservedSlotChange(transitionTables, slot, stateType))
                            .toList();
            case Component.SharedVariables _ ->
                    List.of(
                            new ObservedPart.GlobalVariables(
                                    transitionTables, transitionTables.sharedSlot()));
            case Component.GhostVariables(var type) ->
                    List.of(
                            new ObservedPart.GlobalVariables(
                                    transitionTables, transitionTables.ghostSlot(), type));
            case Component.TheEnvironment _ ->
                    List.of(
                            new ObservedPart.GlobalVariables(
                                    transitionTables,
                                    transitionTables.hasEnvironment()
                                            ? transitionTables.environmentSlot()
                                            : -1));
            case Component.Packets _, Component.TheBounds _, Component.Values _ -> List.of();
        };
    }

    /// Returns the part that supplies the candidates for a witness.
    public ObservedPart witnessSource(Component witnessComponent) {
        synchronized (transitionTables) {
            return witnessSources.computeIfAbsent(witnessComponent, this::createWitnessSource);
        }
    }

    private ObservedPart createWitnessSource(Component witnessComponent) {
        return switch (witnessComponent) {
            case Component.Packets(var messageType) -> allPacketsPart(messageType, false);
            case Component.Hosts(var stateType) -> allHostsPart(stateType);
            case Component.OfState _, Component.TheBounds _, Component.Values _ ->
                    throw new IllegalArgumentException("a witness must be a packet or a host");
        };
    }

    private ObservedPart allPacketsPart(Class<?> messageType, boolean includesCopies) {
        return new ObservedPart.AllPackets(
                transitionTables,
                new InboxReader(transitionTables, -1, messageType),
                includesCopies);
    }

    private ObservedPart allHostsPart(Class<?> stateType) {
        return new ObservedRoleHosts(
                transitionTables, hostIndicesOfRole(stateType).boxed().toList());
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
    public AbstractionFunction abstractionOf(ClaimType refinement) {
        return abstractionLookup.apply(refinement);
    }

    private IntStream hostIndicesOfRole(Class<?> stateType) {
        return IntStream.range(0, transitionTables.hosts())
                .filter(hostIndex ->
                        stateType.isAssignableFrom(
                                transitionTables.instance().role(hostIndex).state()));
    }

    private IntStream slotsOfType(Class<?> stateType) {
        var setup = transitionTables.instance().setup();
        if (setup.shared().stream().anyMatch(stateType::isInstance)) {
            return IntStream.of(transitionTables.sharedSlot());
        }
        return setup.ghosts().stream().anyMatch(stateType::isInstance)
                ? IntStream.of(transitionTables.ghostSlot())
                : hostIndicesOfRole(stateType);
    }
}
