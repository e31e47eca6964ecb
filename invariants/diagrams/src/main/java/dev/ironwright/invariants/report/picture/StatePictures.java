package dev.ironwright.invariants.report.picture;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.invariants.report.picture.StatePicture.Item;
import dev.ironwright.invariants.report.picture.StatePicture.Subject;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.Environment;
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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;

/// Evaluates a model's [Picture] records on states. If one throws, an error box is drawn
/// instead.
public final class StatePictures {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The shape of a host without a picture, of which only the name is shown.
    private static final Shape EMPTY_SHAPE = Shape.of(Shape.Form.TEXT, "", List.of());

    private final Instance instance;
    private final PendingPackets pendingPackets;
    private final List<String> roles;

    /// The pending packets of the state that is being drawn.
    private Set<Packet<?>> packetsToDraw = Set.of();

    /// Whether any picture draws packets. Their arrows need every host, even one without a
    /// picture.
    private final boolean drawsPackets;

    private StatePictures(Instance instance) {
        this.instance = instance;
        pendingPackets = new PendingPackets(instance);
        roles = instance.hosts().stream().map(HostId::role).distinct().toList();
        drawsPackets = instance.model().pictures().stream().anyMatch(StatePictures::drawsPacket);
    }

    /// Returns whether the model defines any picture.
    public static boolean isDrawn(Instance instance) {
        return !instance.model().pictures().isEmpty();
    }

    /// Returns the picture of each state. If drawing takes more than ten seconds, every
    /// picture is an error message.
    public static List<StatePicture> of(Instance instance, List<GlobalState> states) {
        return of(instance, states, TIMEOUT);
    }

    static List<StatePicture> of(Instance instance, List<GlobalState> states, Duration timeout) {
        var pictures = new StatePictures(instance);
        return drawOrElse(
                timeout,
                () -> states.stream().map(pictures::picture).toList(),
                error ->
                        Collections.nCopies(
                                states.size(),
                                new StatePicture(
                                        List.of(new Item(new Subject.Value("", 0), error)))));
    }

    /// The shapes of one state, by what they depict.
    public record Parts(
            Map<HostId, Shape> hosts, List<Shape> values, Map<Packet<?>, Shape> packets) {}

    /// Draws a state and some of its packets. Hosts and packets without a picture are omitted.
    public static Parts withPackets(Instance instance, GlobalState state, List<Packet<?>> packets) {
        return isDrawn(instance)
                ? drawOrElse(
                        TIMEOUT,
                        () -> new StatePictures(instance).parts(state, packets),
                        error -> new Parts(Map.of(), List.of(error), Map.of()))
                : new Parts(Map.of(), List.of(), Map.of());
    }

    private Parts parts(GlobalState state, List<Packet<?>> packets) {
        var hosts = new HashMap<HostId, Shape>();
        var values = new ArrayList<Shape>();
        for (var item :
                mergeHostShapes(
                        instance.model().pictures().stream()
                                .flatMap(type -> items(type, state).stream())
                                .toList())) {
            if (item.subject() instanceof Subject.Host(var id, var _)) {
                hosts.put(id, item.shape());
            } else {
                values.add(item.shape());
            }
        }
        var labels = new HashMap<Packet<?>, Shape>();
        for (var packet : packets) {
            packetsToDraw = Set.of(packet);
            instance.model().pictures().stream()
                    .filter(StatePictures::drawsPacket)
                    .flatMap(type -> items(type, state).stream())
                    .filter(item -> item.shape().form() != Shape.Form.NOTHING)
                    .forEach(item -> labels.putIfAbsent(packet, item.shape()));
        }
        values.removeIf(shape -> shape.form() == Shape.Form.NOTHING);
        return new Parts(hosts, values, labels);
    }

    private static boolean drawsPacket(PictureType type) {
        return !type.components().isEmpty()
                && type.components().getFirst() instanceof Component.Packets;
    }

    /// Runs `drawing` on a separate thread and returns its result. If it times out, returns
    /// the result of applying `onTimeout` to a shape that shows an error message.
    private static <T> T drawOrElse(
            Duration timeout, Callable<T> drawing, Function<Shape, T> onTimeout) {
        try {
            return Watchdog.callWithTimeout("pictures", timeout, drawing)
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
                "Drawing timed out after %d s. Check the Picture records for infinite loops."
                        .formatted(timeout.toSeconds()));
    }

    private StatePicture picture(GlobalState state) {
        var items = new ArrayList<Item>();
        if (instance.model().pictures().stream()
                .flatMap(type -> type.components().stream())
                .anyMatch(Component.Packets.class::isInstance)) {
            packetsToDraw = pendingPackets.next(state);
        }
        if (drawsPackets) {
            instance.hosts().forEach(host -> items.add(new Item(subject(host), EMPTY_SHAPE)));
        }
        instance.model().pictures().forEach(type -> items.addAll(items(type, state)));
        items.sort(Comparator.comparingInt(this::drawingOrder));
        return new StatePicture(mergeHostShapes(items));
    }

    private int drawingOrder(Item item) {
        return item.subject() instanceof Subject.Host(var id, var _)
                ? instance.indexOf(id)
                : instance.hosts().size();
    }

    /// Merges all shapes that depict the same host into one vertical stack.
    private List<Item> mergeHostShapes(List<Item> items) {
        var hosts = new LinkedHashMap<Subject, Item>();
        var nonHostItems = new ArrayList<Item>();
        for (var item : items) {
            if (item.subject() instanceof Subject.Host) {
                hosts.merge(item.subject(), item, StatePictures::stack);
            } else {
                nonHostItems.add(item);
            }
        }
        // A duplicating network holds each packet once, so equal shapes are merged.
        boolean countsCopies = instance.setup().network().consumes();
        return Stream.concat(
                        hosts.values().stream(),
                        countsCopies ? nonHostItems.stream() : nonHostItems.stream().distinct())
                .toList();
    }

    private static Item stack(Item one, Item other) {
        if (one.shape().equals(EMPTY_SHAPE) || one.shape().form() == Shape.Form.NOTHING) {
            return other;
        }
        if (other.shape().form() == Shape.Form.NOTHING) {
            return one;
        }
        var stackedShape =
                new Shape(
                        Shape.Form.COLUMN,
                        "",
                        List.of(one.shape(), other.shape()),
                        Optional.empty(),
                        false,
                        one.shape().place().or(() -> other.shape().place()));
        return new Item(one.subject(), stackedShape);
    }

    private List<Item> items(PictureType type, GlobalState state) {
        var items = new ArrayList<Item>();
        try {
            var values = type.components().stream().map(c -> values(type, c, state)).toList();
            for (var arguments : Lists.cartesianProduct(values)) {
                items.add(new Item(subject(type, arguments, items.size()), shape(type, arguments)));
            }
        } catch (RuntimeException e) {
            var subject = new Subject.Value(type.name(), 0);
            return List.of(new Item(subject, errorBox(type.name() + ": " + e.getMessage())));
        }
        return items;
    }

    private Subject subject(PictureType type, List<Object> arguments, int number) {
        return switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
            case At<?>(var id, var _) -> subject(id);
            case Packet<?> packet -> new Subject.Packet(packet.source(), packet.destination());
            default -> new Subject.Value(type.name(), number);
        };
    }

    private Subject subject(HostId host) {
        return new Subject.Host(host, roles.indexOf(host.role()));
    }

    private static Shape shape(PictureType type, List<Object> arguments) {
        try {
            Picture picture = Records.construct(type.record(), arguments.toArray());
            var shape = picture.shape();
            return shape == null
                    ? errorBox(type.name() + " returned null from shape(). Return a Shape.")
                    : shape;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            return errorBox(
                    "%s threw %s: %s"
                            .formatted(type.name(), e.getClass().getSimpleName(), e.getMessage()));
        }
    }

    private static Shape errorBox(String message) {
        var lines = message.replaceAll("(.{1,40})(\\s+|$)", "$1\n").strip();
        return Shape.of(Shape.Form.BOX, lines, List.of()).colour(Colour.RED);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private List<Object> values(PictureType type, Component component, GlobalState state) {
        return switch (component) {
            case Component.Hosts(var role) -> (List) hosts(role, state);
            case Component.AllHosts(var role) -> List.of(new Hosts(hosts(role, state)));
            case Component.Packets(var message) -> (List) pendingPacketsOfType(message, state);
            case Component.AllCopies(var message) ->
                    List.of(new PacketCopies(packets(message, state)));
            case Component.AllPackets(var message) ->
                    List.of(new Packets(packets(message, state).stream().distinct().toList()));
            case Component.Inboxes(var message) ->
                    instance.hosts().stream()
                            .<Object>map(host -> inbox(host, message, state))
                            .toList();
            case Component.SharedVariables _ -> state.shared().stream().toList();
            case Component.GhostVariables _ -> state.ghost().stream().toList();
            case Component.TheEnvironment _ ->
                    List.of(
                            state.environment()
                                    .orElseGet(() ->
                                            Environment.initial(
                                                    instance.setup().faults(), instance.hosts())));
            case Component.TheBounds _ -> List.of(instance.bounds());
            case Component.Values(var parameter) ->
                    (List) instance.domains().of(type.record(), parameter);
            case Component.Changes _, Component.Abstraction _ ->
                    throw new IllegalStateException(
                            "a picture cannot have a Change or abstract-state component");
        };
    }

    private static List<At<?>> hosts(Class<?> role, GlobalState state) {
        return state.hosts().stream().filter(at -> role.isInstance(at.state())).toList();
    }

    private List<Packet<?>> pendingPacketsOfType(Class<?> message, GlobalState state) {

        return packets(message, state).stream().filter(packetsToDraw::contains).toList();
    }

    private static List<Packet<?>> packets(Class<?> message, GlobalState state) {
        return state.network().stream().filter(it -> message.isInstance(it.message())).toList();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Inbox<?> inbox(HostId host, Class<?> message, GlobalState state) {
        return new Inbox(
                host,
                packets(message, state).stream()
                        .filter(packet -> packet.destination().equals(host))
                        .toList());
    }
}
