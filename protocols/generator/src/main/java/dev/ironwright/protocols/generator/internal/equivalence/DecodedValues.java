package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Input;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The conversions by which a codec turns what it has read into a value that equals the original.
final class DecodedValues {

    private static final Pattern CONVERSION =
            Pattern.compile(
                    "(?:java\\.util\\.Tree(Set|Map)\\.<init>|com\\.google\\.common\\.collect\\.Immutable(?:Sorted)?(List|Set|Map)\\.copyOf)");

    private static final Pattern SORTED = Pattern.compile("Sorted|Navigable|Tree");
    private static final Call SAVED = new Call("save", "");
    private static final Call NULLABLE = new Call("ofNullable", "");
    private static final Call IS_EMPTY = new Call("isEmpty", "");

    private final Context context;
    private final Class<?> codec;

    /// For each collection that was read, `list`, `set` or `map`.
    private final Map<Term, String> kinds = new HashMap<>();

    DecodedValues(Context context, Class<?> codec) {
        this.context = context;
        this.codec = codec;
    }

    void noteContainer(Term value, String kind) {
        boolean dropsDuplicates = kind.equals("set") && !value.descriptor().matches("|.*Set;");
        if (dropsDuplicates || !kinds.getOrDefault(value, kind).equals(kind)) {
            throw new UnsupportedCodeException("it writes a collection as one of another kind");
        }
        kinds.put(value, kind);
    }

    /// Returns true for the null check of a part of the value, and for a cast that erasure needs.
    static boolean passesForValidValues(Term check) {
        if (check.is(Tag.CAST)) {
            return check.get(0)
                    .get(1)
                    .descriptor()
                    .matches("|Ljava\\.lang\\.\\w+;|Lapi\\.Message;");
        }
        return check.is(Tag.NON_NULL)
                && (check.get(0).operator instanceof Input
                        || check.get(0).operator instanceof Component);
    }

    static boolean isKnownNonEmpty(Path path, Term map) {
        return !path.facts.getOrDefault(Term.of(IS_EMPTY, map), true);
    }

    /// Returns the rest of the tree, or nothing if the call is not such a conversion.
    Optional<Term> interpret(
            Interpreter interpreter,
            Path path,
            String owner,
            Target target,
            List<Term> arguments,
            Then then) {
        if (!path.frames.isEmpty() && path.top().code.owner != codec) {
            return Optional.empty();
        }
        var name = owner + "." + target.name();
        if (name.equals("java.util.Map.isEmpty")) {
            var condition = Term.of(IS_EMPTY, arguments.getFirst());
            return Optional.of(
                    interpreter.branches.branch(
                            path,
                            condition,
                            yes -> then.with(yes, Term.TRUE),
                            no -> then.with(no, Term.FALSE)));
        }
        return convert(path, name, interpreter.program.owns(target.owner()), arguments)
                .map(it -> then.with(path, it));
    }

    private Optional<Term> convert(Path path, String name, boolean isOwn, List<Term> arguments) {
        if (arguments.isEmpty()) {
            // An empty map equals the one whose entries were omitted because it is empty.
            return path.facts.entrySet().stream()
                    .filter(it ->
                            name.equals("java.util.Map.of")
                                    && it.getKey().is(IS_EMPTY)
                                    && it.getValue())
                    .map(it -> it.getKey().get(0))
                    .findFirst();
        }
        var first = arguments.getFirst();
        if (arguments.size() == 2) {
            boolean unwraps =
                    name.equals("java.util.Optional.orElse")
                            && first.is(NULLABLE)
                            && arguments.getLast().is(Tag.NULL);
            return unwraps ? Optional.of(first.get(0)) : Optional.empty();
        }
        var conversion = CONVERSION.matcher(name);
        if (conversion.matches()) {
            var kind = Objects.requireNonNullElse(conversion.group(1), conversion.group(2));
            boolean maySort =
                    !SORTED.matcher(name).find() || SORTED.matcher(first.descriptor()).find();
            return Optional.of(first)
                    .filter(_ -> maySort && kind.equalsIgnoreCase(kinds.get(first)));
        }
        if (isOwn && name.endsWith(".restored") && first.is(SAVED)) {
            context.assumptions.add(
                    "that each %s is deterministic, and that restoring its saved text gives an equal value"
                            .formatted(TermText.simpleName(name.replace(".restored", ""))));
            return Optional.of(first.get(0));
        }
        return switch (name) {
            case "api.Sharing.frozen" -> Optional.of(first);
            case "java.util.Optional.ofNullable" -> Optional.of(Term.of(NULLABLE, first));
            default ->
                    Optional.of(Term.of(SAVED, first)).filter(_ -> isOwn && name.endsWith(".save"));
        };
    }

    boolean isEqual(Term value, Term copy) {
        if (copy.is(Tag.BOX) && copy.get(1).equals(Term.of(Tag.UNBOX, copy.get(0), value))) {
            return true;
        }
        if (copy.operator instanceof Instance shape
                && value.descriptor().equals(copy.descriptor())) {
            var components = value.components(shape);
            return IntStream.range(0, components.size())
                    .allMatch(i -> isEqual(components.get(i), copy.get(i)));
        }
        return value.equals(copy);
    }
}
