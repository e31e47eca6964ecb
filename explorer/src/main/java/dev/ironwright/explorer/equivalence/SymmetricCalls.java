package dev.ironwright.explorer.equivalence;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.equivalence.Image.Kind;
import dev.ironwright.explorer.equivalence.SymmetryInterpreter.Frame;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Collector;
import java.util.stream.Stream;

/// The library calls that respect a symmetry. Any call does if no permutation changes its operands.
/// Otherwise it must be listed here. No listed method looks inside an element, except to compare
/// it with `equals`.
final class SymmetricCalls {

    /// The types whose type argument names the role of their hosts.
    static final Set<Class<?>> DESCRIBE_A_ROLE = Set.of(At.class, Change.class, Hosts.class);

    /// The classes to which the tables below apply. Sorted collections are only searched.
    private static final Pattern CONTAINER_CLASSES =
            Pattern.compile(
                    "Collection|Iterable|Iterator|List|Set|Map|Entry|Optional(Int|Long)?|Objects"
                        + "|(Int|Long)?Stream|StreamSupport|Collections|Sets|Values|Class|Object"
                        + "|ArrayList|(Linked|Stable)?Hash(Set|Map)|Stable(Set|Map)|Exact"
                        + "|Immutable(List|Set|Map)|Builder|SetView"
                        + "|P(Collection|Set|Map|Vector|Sequence)|(Map|Tree)P(Set|Vector)|HashPMap");

    /// The result does not depend on the order of the operands.
    private static final Pattern QUERIES =
            Pattern.compile(
                    "size|isEmpty|isPresent|contains(Key|Value|All)?|disjoint|frequency|count"
                        + "|(any|all|none)Match|getOrDefault|isInstance|isNull|nonNull|hasNext");

    /// The result has the elements of the operands, or their images under a function.
    private static final Pattern COPIES =
            Pattern.compile(
                    "stream|spliterator|iterator|filter|map|mapTo(Int|Long|Obj)|flatMap|distinct|boxed"
                        + "|toList|concat|copyOf|append|prepend|only|subsets|keySet|entrySet"
                        + "|values|union|intersection|difference|plus|plusAll|minus|restrict"
                        + "|mapOf|build|buildOrThrow|immutableCopy|unmodifiable(List|Set|Map)"
                        + "|ordered|collect|of");

    /// The result depends on the order of the operands, which must therefore be fixed.
    private static final Pattern ORDERED =
            Pattern.compile(
                    "get|getFirst|getLast|getKey|getValue|next|indexOf|lastIndexOf|subList|reversed"
                            + "|findFirst|skip|limit|takeWhile|dropWhile|reduce|forEach"
                            + "|removeAt|tail|nCopies|entry|ofNullable|or|orElse|orElseGet"
                            + "|orElseThrow|ifPresent|cast|with|sorted|min|max");

    private static final Pattern UPDATES =
            Pattern.compile(
                    "<init>|add|addAll|put|putAll|putIfAbsent|merge|computeIfAbsent|remove|removeAll"
                        + "|retainAll|removeIf|clear|set");

    private static final Pattern PRINTS = Pattern.compile("toString|format|formatted|valueOf");

    private final BytecodeIndex code;
    private final SymmetricTypes types;
    private final SymmetryInterpreter interpreter;
    private final boolean ordersPackets;

    SymmetricCalls(
            BytecodeIndex code,
            SymmetricTypes types,
            SymmetryInterpreter interpreter,
            boolean ordersPackets) {
        this.code = code;
        this.types = types;
        this.interpreter = interpreter;
        this.ordersPackets = ordersPackets;
    }

    /// @param frame the caller, or null for the call of a method reference
    Image resultOf(Call call, List<Image> operands, @Nullable Frame frame) {
        var use = new Use(call, operands, frame);
        return interpreter.narrow(use.result(), use.resultType);
    }

    private static boolean isFunction(Class<?> type) {
        return LibraryCallAnalysis.isFunction(type) || type == Collector.class;
    }

    private static boolean isContainer(Class<?> type) {
        return ImmutableTypes.isContainer(type)
                || type.isArray()
                || type.getSimpleName().equals("Builder")
                || Stream.of(
                                Iterable.class,
                                BaseStream.class,
                                Iterator.class,
                                Spliterator.class,
                                Optional.class)
                        .anyMatch(it -> it.isAssignableFrom(type));
    }

    /// One call, with the images of its operands.
    private final class Use {
        private final Call call;
        private final List<Image> operands;
        private final @Nullable Frame frame;
        private final Class<?> owner;
        private final Class<?> resultType;
        private final String name;
        private final List<Image> containers = new ArrayList<>();
        private final List<Image> elements = new ArrayList<>();
        private final List<Integer> functionPositions = new ArrayList<>();

        Use(Call call, List<Image> operands, @Nullable Frame frame) {
            this.call = call;
            this.operands = operands;
            this.frame = frame;
            owner = code.load(call.owner());
            name = call.name();
            resultType = call.isConstructor() ? owner : code.load(call.operandTypes().returnType());
            for (int i = call.isConstructor() && frame != null ? 1 : 0; i < operands.size(); i++) {
                var type = code.load(call.operandTypes().parameterType(i));
                if (isFunction(type)) {
                    functionPositions.add(i);
                } else {
                    (isContainer(type) ? containers : elements).add(operands.get(i));
                }
            }
        }

        private Image result() {
            if (call.isConstructor() && (owner == Object.class || owner == Record.class)
                    || explainsFailure()) {
                return of(Kind.SAME);
            }
            if (name.equals("requireNonNull")) {
                return operands.getFirst();
            }
            if (isFunction(resultType)
                    && !(call.hasReceiver()
                            && isFunction(owner)
                            && owner != Comparator.class
                            && !name.matches("negate|and|or"))) {
                return compose();
            }
            if (call.hasReceiver()
                    && owner != Comparator.class
                    && !operands.getFirst().functions().isEmpty()) {
                require(
                        !isFunction(resultType)
                                && !(code.contains(owner) && !code.callees(call).isEmpty()));
                return applyAll(operands.getFirst(), operands.subList(1, operands.size()));
            }
            require(elements.stream().allMatch(it -> it.functions().isEmpty()));
            if (owner == Local.class
                    || owner == HostId.class && !call.hasReceiver()
                    || owner == HostId.class && call.isConstructor()) {
                return hostIds();
            }
            var functionResult = functionResult();
            if (functionResult.kind() == Kind.SAME
                    && operands.stream().allMatch(it -> it.kind() == Kind.SAME)) {
                return of(Kind.SAME);
            }
            if (PRINTS.matcher(name).matches() && resultType == String.class) {
                return of(Kind.ARBITRARY);
            }
            if (name.matches("equals?|same") && operands.size() == 2) {
                require(
                        operands.stream()
                                .allMatch(it ->
                                        it.isData()
                                                || it.kind() == Kind.SHUFFLED && it.isSetOrMap()));
                return of(Kind.SAME);
            }
            boolean isApi =
                    owner.getPackageName().equals(Action.class.getPackageName())
                                    && owner != Values.class
                            || Action.class.isAssignableFrom(owner)
                            || InParts.class.isAssignableFrom(owner);
            return isApi ? modellingApi(functionResult) : container(functionResult);
        }

        private boolean explainsFailure() {
            return name.equals("skip") && Action.class.isAssignableFrom(owner)
                    || name.matches("check(Argument|State)|verify")
                            && owner.getName().startsWith("com.google.")
                    || Throwable.class.isAssignableFrom(owner)
                            && call.isConstructor()
                            && frame != null
                            && frame.fill(call.site(), Kind.ARBITRARY);
        }

        /// Combines functions. They are applied where the combination is used.
        private Image compose() {
            require(containers.stream().allMatch(it -> it.kind() == Kind.SAME));
            require(elements.stream().allMatch(it -> it.kind() == Kind.SAME));
            require(
                    resultType == Comparator.class
                            || resultType == Collector.class
                            || name.matches("negate|and|or|not"));
            var result = of(Kind.SAME);
            for (int position : functionPositions) {
                var part = operands.get(position);
                require(
                        part.kind() == Kind.SAME
                                && (!part.functions().isEmpty()
                                        || part.type() == Comparator.class
                                        || part.type() == Collector.class));
                result = result.join(new Image(Kind.SAME, resultType, null, part.functions()));
            }
            return result;
        }

        private Image applyAll(Image function, List<Image> arguments) {
            return function.functions().stream()
                    .map(it -> interpreter.apply(it, arguments))
                    .reduce(Image::join)
                    .orElse(Image.of(Kind.SAME, Object.class));
        }

        /// Applies the call's functions to the elements, and to each other's results.
        private Image functionResult() {
            boolean hasPoints = operands.stream().anyMatch(it -> it.kind() != Kind.SAME);
            var result = functionResult(hasPoints ? Kind.RENAMED : Kind.SAME);
            return hasPoints || result.kind() == Kind.SAME ? result : functionResult(Kind.RENAMED);
        }

        private Image functionResult(Kind elementKind) {
            var arguments = Collections.nCopies(3, Image.of(elementKind, Object.class));
            return functionPositions.stream()
                    .map(operands::get)
                    .map(function -> {
                        // An unknown function might create points. A comparator returns a number.
                        require(
                                function.kind() == Kind.SAME
                                        || function.type() == Comparator.class);
                        require(
                                !function.functions().isEmpty()
                                        || function.type() == Comparator.class
                                        || function.type() == Collector.class);
                        var result = applyAll(function, arguments);
                        require(result.functions().isEmpty());
                        return result;
                    })
                    .reduce(Image::join)
                    .orElse(Image.of(Kind.SAME, Object.class));
        }

        /// Handles the calls that return host ids or indexes without having received them.
        private Image hostIds() {
            var role =
                    operands.stream()
                            .filter(it -> it.type() == Class.class)
                            .findFirst()
                            .or(() ->
                                    operands.stream()
                                            .filter(it ->
                                                    it.type() == Local.class
                                                            && !name.equals("hosts"))
                                            .findFirst())
                            .map(Image::role)
                            .orElse(null);
            require(operands.stream().allMatch(Image::isData));
            if (!types.mayBeSymmetric(role)) {
                return of(Kind.SAME);
            }
            require(name.matches("self|hosts|all|role|peers") && owner == Local.class);
            return of(name.equals("self") ? Kind.RENAMED : Kind.SHUFFLED);
        }

        private Image modellingApi(Image functionResult) {
            require(functionResult.isData() && elements.stream().allMatch(Image::isData));
            require(containers.stream().allMatch(it -> it.isAtMost(Kind.SHUFFLED)));
            var role = operands.getFirst().role();
            var member = owner.getSimpleName() + "." + name;
            if (member.matches("Hosts\\.(all|stream|states|iterator|spliterator)")) {
                if (role != null && types.sizeOf(role) > 0) {
                    return of(Kind.BY_HOST).withRole(role);
                }
                return of(types.mayBeSymmetric(role) ? Kind.SHUFFLED : Kind.RENAMED);
            }
            if (member.matches("(At|Change)\\.id")) {
                return of(types.mayBeSymmetric(role) ? Kind.RENAMED : Kind.SAME);
            }
            if (member.matches(
                    "(Inbox|Packets|PacketCopies)\\.(all|packets|stream|messages|iterator|spliterator)|(HostStep|Move)\\.sent")) {
                return of(Kind.SHUFFLED);
            }
            if (name.equals("sources")) {
                requireOrderIsInvisibleToFunctions();
                return of(Kind.RENAMED);
            }
            if (member.matches("(At|Packet|Send)\\.<init>")) {
                require(frame == null || frame.fill(call.site(), Kind.RENAMED));
                return of(Kind.RENAMED);
            }
            // An ordered channel would reveal the order of two messages for the same host.
            boolean sends =
                    name.equals("sendAll")
                            && (!ordersPackets
                                    || operands.getLast().traversal().compareTo(Kind.RENAMED) <= 0);
            boolean isAccessor =
                    operands.size() == 1
                            && owner != HostId.class
                            && !isContainer(owner)
                            && !member.equals("OneOf.moves")
                            && ValueOrder.fields(owner).stream()
                                    .anyMatch(it -> it.getName().equals(name));
            require(
                    sends
                            || isAccessor
                            || name.matches(
                                    "to|stay|oneOf|send|broadcast|write|part|implies|size|isEmpty|count|distinct")
                            || member.matches("Queued.(precedes|ahead|behind|between)")
                            || member.matches(
                                    "Hosts.state|Inbox.host|HostId.role|Environment.(isUp|connects|clock)"));
            return of(Kind.RENAMED);
        }

        private Image container(Image functionResult) {
            var className = owner.getSimpleName();
            boolean isLookup = name.equals("get") && Map.class.isAssignableFrom(owner);
            boolean isQuery =
                    isLookup
                            || QUERIES.matcher(name).matches()
                            || name.matches("min|max")
                                    && operands.size() == 1
                                    && className.matches("(Int|Long)Stream");
            require(
                    CONTAINER_CLASSES.matcher(className).matches()
                            && !owner.getName().contains("Sorted")
                            && !code.contains(owner));
            if (operands.size() > 1 && operands.get(1).kind() == Kind.POSITION) {
                return elementOfHost();
            }
            require(elements.stream().allMatch(Image::isData));
            require(containers.stream().allMatch(it -> it.isAtMost(Kind.SHUFFLED)));
            require(
                    functionResult.isData()
                            || name.equals("flatMap") && functionResult.isAtMost(Kind.SHUFFLED));
            var order = orderOf(containers);
            if (order != Kind.RENAMED) {
                requireOrderIsInvisibleToFunctions();
            }
            boolean hasIndex =
                    call.descriptor().parameterList().stream().anyMatch(ClassDesc::isPrimitive)
                            && !call.isConstructor();
            require(!hasIndex || order == Kind.RENAMED);
            if (isQuery) {
                return of(Kind.RENAMED);
            }
            if (COPIES.matcher(name).matches()
                    || owner == Values.class && name.matches("put|remove")) {
                return copy(
                        name.equals("flatMap")
                                ? orderOf(
                                        List.of(
                                                of(order),
                                                functionResult.withKind(
                                                        functionResult.traversal())))
                                : order);
            }
            if (UPDATES.matcher(name).matches()) {
                return update();
            }
            require(
                    ORDERED.matcher(name).matches()
                            || owner == Values.class && name.equals("replace"));
            require(order == Kind.RENAMED);
            require(
                    !name.matches("sorted|min|max")
                            || comparesOnlyKeys() && functionResult.kind() == Kind.SAME);
            return of(Kind.RENAMED);
        }

        /// Returns `RENAMED` if all of the containers are traversed in a fixed order.
        private Kind orderOf(List<Image> sources) {
            var order =
                    sources.stream().map(Image::traversal).reduce(Kind.RENAMED, Comparators::max);
            return order == Kind.BY_HOST ? Kind.SHUFFLED : order;
        }

        /// The natural order of elements may be that of the host ids in them.
        private boolean comparesOnlyKeys() {
            return frame != null
                    && functionPositions.size() == 1
                    && call.site().origins(functionPositions.getFirst()).stream()
                            .map(Call::at)
                            .allMatch(it ->
                                    it != null
                                            && (it.isDeferred()
                                                    || it.name().startsWith("comparing")
                                                            && it.operandCount() == 1));
        }

        private Image elementOfHost() {
            var list = operands.getFirst();
            require(list.kind() == Kind.BY_HOST && list.role() == operands.get(1).role());
            require(
                    name.equals("get")
                            || name.equals("replace")
                                    && owner == Values.class
                                    && operands.getLast().isData());
            return name.equals("get") ? of(Kind.RENAMED) : list;
        }

        private Image copy(Kind order) {
            if (name.equals("collect")) {
                return collect(order);
            }
            var source = operands.getFirst();
            if (source.kind() == Kind.BY_HOST
                    && name.matches("stream|map|toList|copyOf")
                    && (resultType == List.class || resultType == Stream.class)) {
                return of(Kind.BY_HOST).withRole(source.role());
            }
            boolean iteratesByValue =
                    of(order).isSetOrMap()
                            && (owner == Values.class
                                    || name.matches("copyOf|of|ordered")
                                            && owner.getSimpleName().matches("(Stable)?(Set|Map)"));
            // The subsets are listed in the order of their values, even those of a list.
            boolean sorts = name.equals("subsets");
            return of(iteratesByValue ? Kind.RENAMED : sorts ? Kind.SHUFFLED : order);
        }

        private Image collect(Kind order) {
            require(frame != null && operands.size() == 2);
            var kind = Kind.RENAMED;
            for (var origin : call.site().origins(1)) {
                var factory = Call.at(origin);
                require(
                        factory != null
                                && !factory.isDeferred()
                                && code.callees(factory).isEmpty());
                var factoryName = factory == null ? "" : factory.name();
                if (factoryName.matches("to(Unmodifiable|Immutable)?List|toImmutableSet")) {
                    kind = order;
                } else {
                    require(
                            factoryName.matches("to(Unmodifiable)?Set|counting")
                                    || factoryName.matches("to(Unmodifiable)?Map")
                                            && factory != null
                                            && factory.operandCount() == 2
                                            && !hasSideEffects(factory, 0)
                                            && !hasSideEffects(factory, 1));
                }
            }
            return of(kind);
        }

        private Image update() {
            boolean isCreated = call.isConstructor() && frame == null;
            // A variable of the type HashSet may hold a LinkedHashSet.
            var receiverTypes =
                    frame == null
                            ? Stream.<Class<?>>of(isCreated ? owner : Object.class)
                            : call.site().origins(0).stream()
                                    .<Class<?>>map(it ->
                                            it.is(Opcode.NEW) ? code.typeOf(it) : Object.class);
            var sources =
                    call.isConstructor()
                            ? containers
                            : containers.subList(Math.min(1, containers.size()), containers.size());
            boolean ignoresOrder =
                    receiverTypes.allMatch(
                                    it -> it.getSimpleName().matches("(Stable)?Hash(Set|Map)"))
                            || name.matches("remove.*|retainAll|clear");
            var kind = ignoresOrder ? Kind.RENAMED : orderOf(sources);
            if (isCreated) {
                return of(kind);
            }
            require(operands.getFirst().kind() != Kind.BY_HOST);
            require(
                    frame == null
                            ? kind == Kind.RENAMED && operands.getFirst().kind() != Kind.SAME
                            : frame.fill(call.site(), kind));
            return resultType.getSimpleName().equals("Builder")
                    ? operands.getFirst().join(of(kind))
                    : of(Kind.RENAMED);
        }

        private void requireOrderIsInvisibleToFunctions() {
            for (int position : functionPositions) {
                if (operands.get(position).type() != Collector.class) {
                    require(frame != null && !hasSideEffects(call, position));
                    if (code.exceptions().dependsOnOrder(call, position)) {
                        throw AsymmetryException.at(
                                call.site(), "passes a function that may throw to " + name);
                    }
                }
            }
        }

        private boolean hasSideEffects(Call user, int position) {
            return new SideEffectAnalysis(code).mayOccurIn(user, position);
        }

        private Image of(Kind kind) {
            return Image.of(kind, resultType);
        }

        private void require(boolean isSymmetric) {
            if (!isSymmetric) {
                var member =
                        call.isConstructor()
                                ? "new " + owner.getSimpleName()
                                : owner.getSimpleName() + "." + name;
                throw AsymmetryException.at(call.site(), "calls " + member);
            }
        }
    }
}
