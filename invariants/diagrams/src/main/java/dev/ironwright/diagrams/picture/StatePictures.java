package dev.ironwright.diagrams.picture;

import com.google.common.collect.Lists;
import com.google.common.collect.MapMaker;

import dev.ironwright.diagrams.picture.StatePicture.DepictedSubject;
import dev.ironwright.diagrams.picture.StatePicture.PictureItem;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.PictureType;
import dev.ironwright.protocols.model.Records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Evaluates a model's [Picture] records on states. If one throws, an error box is drawn
/// instead.
public final class StatePictures {

    private static final Duration DRAWING_TIMEOUT = Duration.ofSeconds(10);

    /// The shape of a host without a picture, of which only the name is shown.
    private static final Shape EMPTY_SHAPE = Shape.of(Shape.Form.TEXT, "", List.of());

    /// The hosts' pictures by the identity of their instance and state. Each click on a path needs
    /// those of all its states, of which at most a few are new.
    private static final Map<Instance, Map<GlobalState, Map<HostId, Shape>>> DRAWN_HOSTS =
            new MapMaker().weakKeys().makeMap();

    private final Instance instance;
    private final PendingPackets pendingPackets;
    private final List<String> roleNames;

    /// The pending packets of the state that is being drawn.
    private List<Packet<?>> packetsToDraw = List.of();

    /// Whether any picture draws packets. Their arrows need every host, even one without a
    /// picture.
    private final boolean drawsPackets;

    private StatePictures(Instance instance) {
        this.instance = instance;
        pendingPackets = new PendingPackets(instance);
        roleNames = instance.hosts().stream().map(HostId::role).distinct().toList();
        drawsPackets = instance.model().pictures().stream().anyMatch(StatePictures::drawsPacket);
    }

    /// Returns whether the model defines any picture.
    public static boolean hasPictures(Instance instance) {
        return !instance.model().pictures().isEmpty();
    }

    /// Returns the picture of each state. If drawing takes more than ten seconds, every
    /// picture is an error message.
    public static List<StatePicture> drawStates(Instance instance, List<GlobalState> states) {
        return drawStates(instance, states, DRAWING_TIMEOUT);
    }

    static List<StatePicture> drawStates(
            Instance instance, List<GlobalState> states, Duration timeout) {
        var pictures = new StatePictures(instance);
        return drawOrElse(
                timeout,
                () -> states.stream().map(pictures::drawState).toList(),
                errorShape ->
                        Collections.nCopies(
                                states.size(),
                                new StatePicture(
                                        List.of(
                                                new PictureItem(
                                                        new DepictedSubject.OtherValue("", 0),
                                                        errorShape)))));
    }

    /// The shapes of one state, by what they depict.
    public record StateShapes(
            Map<HostId, Shape> hostShapes,
            List<Shape> valueShapes,
            Map<Packet<?>, Shape> packetShapes) {}

    /// Draws a state and some of its packets. Hosts and packets without a picture are omitted.
    public static StateShapes drawWithPackets(
            Instance instance, GlobalState state, List<Packet<?>> packets) {
        return hasPictures(instance)
                ? drawOrElse(
                        DRAWING_TIMEOUT,
                        () -> new StatePictures(instance).drawShapes(state, packets),
                        errorShape -> new StateShapes(Map.of(), List.of(errorShape), Map.of()))
                : new StateShapes(Map.of(), List.of(), Map.of());
    }

    /// Draws the hosts of each state, unless it has been drawn before. Hosts without a picture are
    /// omitted.
    static List<Map<HostId, Shape>> drawHosts(Instance instance, List<GlobalState> states) {
        var noShapes = Collections.nCopies(states.size(), Map.<HostId, Shape>of());
        if (!hasPictures(instance)) {
            return noShapes;
        }
        var drawn = DRAWN_HOSTS.computeIfAbsent(instance, _ -> new MapMaker().weakKeys().makeMap());
        if (states.stream().allMatch(drawn::containsKey)) {
            return states.stream().map(drawn::get).toList();
        }
        return drawOrElse(
                DRAWING_TIMEOUT,
                () -> {
                    var pictures = new StatePictures(instance);
                    for (var state : states) {
                        // A picture may hang, so it must not run under the map's lock.
                        if (!drawn.containsKey(state)) {
                            drawn.put(state, pictures.drawShapes(state, List.of()).hostShapes());
                        }
                    }
                    return states.stream().map(drawn::get).toList();
                },
                _ -> noShapes);
    }

    private StateShapes drawShapes(GlobalState state, List<Packet<?>> packets) {
        var hostShapes = new HashMap<HostId, Shape>();
        var valueShapes = new ArrayList<Shape>();
        for (var item :
                mergeHostShapes(
                        instance.model().pictures().stream()
                                .flatMap(pictureType -> drawItems(pictureType, state).stream())
                                .toList())) {
            if (item.subject() instanceof DepictedSubject.Host(var hostId, var _)) {
                hostShapes.put(hostId, item.shape());
            } else {
                valueShapes.add(item.shape());
            }
        }
        var packetShapes = new HashMap<Packet<?>, Shape>();
        for (var packet : packets) {
            drawPacket(packet, state).ifPresent(shape -> packetShapes.put(packet, shape));
        }
        valueShapes.removeIf(shape -> shape.form() == Shape.Form.NOTHING);
        return new StateShapes(hostShapes, valueShapes, packetShapes);
    }

    private Optional<Shape> drawPacket(Packet<?> packet, GlobalState state) {
        packetsToDraw = List.of(packet);
        return instance.model().pictures().stream()
                .filter(StatePictures::drawsPacket)
                .flatMap(pictureType -> drawItems(pictureType, state).stream())
                .map(PictureItem::shape)
                .filter(shape -> shape.form() != Shape.Form.NOTHING)
                .findFirst();
    }

    /// Returns the text of each packet's picture, in the state in which it first appears in a
    /// trace. Packets without a picture are omitted.
    public static Map<Packet<?>, String> labelPackets(Instance instance, Trace trace) {
        if (instance.model().pictures().stream().noneMatch(StatePictures::drawsPacket)) {
            return Map.of();
        }
        var firstStates = new HashMap<Packet<?>, GlobalState>();
        trace.initial().network().forEach(packet -> firstStates.put(packet, trace.initial()));
        for (var transition : trace.transitions()) {
            if (transition.step() instanceof Step.Taken step) {
                step.sent().forEach(packet -> firstStates.putIfAbsent(packet, transition.after()));
            }
        }
        return drawOrElse(
                DRAWING_TIMEOUT,
                () -> new StatePictures(instance).drawLabels(firstStates),
                _ -> Map.of());
    }

    private Map<Packet<?>, String> drawLabels(Map<Packet<?>, GlobalState> states) {
        var labels = new HashMap<Packet<?>, String>();
        states.forEach((packet, state) ->
                drawPacket(packet, state).ifPresent(shape -> labels.put(packet, textOf(shape))));
        return labels;
    }

    /// Returns the labels of a shape on one line.
    public static String textOf(Shape shape) {
        return Stream.concat(
                        Stream.of(shape.label()), shape.parts().stream().map(StatePictures::textOf))
                .collect(Collectors.joining(" "))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static boolean drawsPacket(PictureType pictureType) {
        return !pictureType.components().isEmpty()
                && pictureType.components().getFirst() instanceof Component.Packets;
    }

    /// Runs `drawingTask` on a separate thread and returns its result. If it times out, returns
    /// the result of applying `onTimeout` to a shape that shows an error message.
    private static <T> T drawOrElse(
            Duration timeout, Callable<T> drawingTask, Function<Shape, T> onTimeout) {
        try {
            return Watchdog.callWithTimeout("pictures", timeout, drawingTask)
                    .orElseGet(() -> onTimeout.apply(timeoutBox(timeout)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while drawing the state pictures", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot draw the state pictures", e.getCause());
        }
    }

    private static Shape timeoutBox(Duration timeout) {
        return errorBox(
                "Drawing timed out after %s s. Check the Picture records for infinite loops."
                        .formatted(timeout.toSeconds()));
    }

    private StatePicture drawState(GlobalState state) {
        var items = new ArrayList<PictureItem>();
        if (instance.model().pictures().stream()
                .flatMap(pictureType -> pictureType.components().stream())
                .anyMatch(Component.Packets.class::isInstance)) {
            packetsToDraw =
                    state.network().stream()
                            .filter(pendingPackets.advanceTo(state)::contains)
                            .toList();
        }
        if (drawsPackets) {
            instance.hosts()
                    .forEach(host -> items.add(new PictureItem(subjectOf(host), EMPTY_SHAPE)));
        }
        instance.model()
                .pictures()
                .forEach(pictureType -> items.addAll(drawItems(pictureType, state)));
        items.sort(Comparator.comparingInt(this::drawingOrder));
        return new StatePicture(mergeHostShapes(items));
    }

    private int drawingOrder(PictureItem item) {
        return item.subject() instanceof DepictedSubject.Host(var hostId, var _)
                ? instance.indexOf(hostId)
                : instance.hosts().size();
    }

    /// Merges all shapes that depict the same host into one vertical stack.
    private List<PictureItem> mergeHostShapes(List<PictureItem> items) {
        var itemsByHost = new LinkedHashMap<DepictedSubject, PictureItem>();
        var nonHostItems = new ArrayList<PictureItem>();
        for (var item : items) {
            if (item.subject() instanceof DepictedSubject.Host) {
                itemsByHost.merge(item.subject(), item, StatePictures::stackVertically);
            } else {
                nonHostItems.add(item);
            }
        }
        // A duplicating network holds each packet once, so equal shapes are merged.
        boolean countsCopies = instance.setup().network().consumes();
        return Stream.concat(
                        itemsByHost.values().stream(),
                        countsCopies ? nonHostItems.stream() : nonHostItems.stream().distinct())
                .toList();
    }

    private static PictureItem stackVertically(PictureItem upperItem, PictureItem lowerItem) {
        if (upperItem.shape().equals(EMPTY_SHAPE)
                || upperItem.shape().form() == Shape.Form.NOTHING) {
            return lowerItem;
        }
        if (lowerItem.shape().form() == Shape.Form.NOTHING) {
            return upperItem;
        }
        var stackedShape =
                new Shape(
                        Shape.Form.COLUMN,
                        "",
                        List.of(upperItem.shape(), lowerItem.shape()),
                        Optional.empty(),
                        false,
                        upperItem.shape().place().or(() -> lowerItem.shape().place()));
        return new PictureItem(upperItem.subject(), stackedShape);
    }

    private List<PictureItem> drawItems(PictureType pictureType, GlobalState state) {
        var items = new ArrayList<PictureItem>();
        try {
            var valuesByComponent =
                    pictureType.components().stream()
                            .map(component -> componentValues(pictureType, component, state))
                            .toList();
            for (var arguments : Lists.cartesianProduct(valuesByComponent)) {
                items.add(
                        new PictureItem(
                                subjectOf(pictureType, arguments, items.size()),
                                drawShape(pictureType, arguments)));
            }
        } catch (RuntimeException e) {
            var subject = new DepictedSubject.OtherValue(pictureType.name(), 0);
            return List.of(
                    new PictureItem(subject, errorBox(pictureType.name() + ": " + e.getMessage())));
        }
        return items;
    }

    private DepictedSubject subjectOf(
            PictureType pictureType, List<Object> arguments, int shapeIndex) {
        return switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
            case At<?>(var hostId, var _) -> subjectOf(hostId);
            case Packet<?> packet ->
                    new DepictedSubject.Packet(packet.source(), packet.destination());
            default -> new DepictedSubject.OtherValue(pictureType.name(), shapeIndex);
        };
    }

    private DepictedSubject subjectOf(HostId host) {
        return new DepictedSubject.Host(host, roleNames.indexOf(host.role()));
    }

    private static Shape drawShape(PictureType pictureType, List<Object> arguments) {
        try {
            Picture picture = Records.construct(pictureType.record(), arguments.toArray());
            var shape = picture.shape();
            return shape == null
                    ? errorBox(pictureType.name() + " returned null from shape(). Return a Shape.")
                    : shape;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            return errorBox(
                    "%s threw %s: %s"
                            .formatted(
                                    pictureType.name(),
                                    e.getClass().getSimpleName(),
                                    e.getMessage()));
        }
    }

    private static Shape errorBox(String message) {
        var wrappedMessage = message.replaceAll("(.{1,40})(\\s+|$)", "$1\n").strip();
        return Shape.of(Shape.Form.BOX, wrappedMessage, List.of()).colour(Colour.RED);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private List<Object> componentValues(
            PictureType pictureType, Component component, GlobalState state) {
        return switch (component) {
            case Component.Hosts(var stateClass) -> (List) hostsOfRole(stateClass, state);
            case Component.AllHosts(var stateClass) ->
                    List.of(new Hosts(hostsOfRole(stateClass, state)));
            case Component.Packets(var messageType) -> (List) pendingPacketsOfType(messageType);
            case Component.AllCopies(var messageType) ->
                    List.of(new PacketCopies(packetsOfType(messageType, state)));
            case Component.AllPackets(var messageType) ->
                    List.of(
                            new Packets(
                                    packetsOfType(messageType, state).stream()
                                            .distinct()
                                            .toList()));
            case Component.Inboxes(var messageType) ->
                    instance.hosts().stream()
                            .<Object>map(host -> inboxOf(host, messageType, state))
                            .toList();
            case Component.SharedVariables _ -> state.shared().stream().toList();
            case Component.GhostVariables(var type) ->
                    state.ghost().map(it -> Ghosts.select(it, type)).stream().toList();
            case Component.TheEnvironment _ ->
                    List.of(
                            state.environment()
                                    .orElseGet(() ->
                                            Environment.initial(
                                                    instance.setup().faults(), instance.hosts())));
            case Component.TheBounds _ -> List.of(instance.bounds());
            case Component.Values(var parameter) ->
                    (List) instance.domains().of(pictureType.record(), parameter);
            case Component.Changes _, Component.Abstraction _, Component.QueuedPackets _ ->
                    throw new IllegalStateException(
                            "a picture cannot have a Change, Queued or abstract-state component");
        };
    }

    private static List<At<?>> hostsOfRole(Class<?> stateClass, GlobalState state) {
        return state.hosts().stream().filter(host -> stateClass.isInstance(host.state())).toList();
    }

    private List<Packet<?>> pendingPacketsOfType(Class<?> messageType) {
        return packetsToDraw.stream().filter(it -> messageType.isInstance(it.message())).toList();
    }

    private static List<Packet<?>> packetsOfType(Class<?> messageType, GlobalState state) {
        return state.network().stream().filter(it -> messageType.isInstance(it.message())).toList();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Inbox<?> inboxOf(HostId host, Class<?> messageType, GlobalState state) {
        return new Inbox(
                host,
                packetsOfType(messageType, state).stream()
                        .filter(packet -> packet.destination().equals(host))
                        .toList());
    }
}
