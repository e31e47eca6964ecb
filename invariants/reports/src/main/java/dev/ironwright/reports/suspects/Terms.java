package dev.ironwright.reports.suspects;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Lists the terms of one action's steps. Terms with the same text are shared, with their caches.
final class Terms {
    private static final int MAX_DEPTH = 4;

    private final Class<?> boundsType;
    private final Map<String, Term> termsByText = new HashMap<>();

    Terms(Class<?> boundsType) {
        this.boundsType = boundsType;
    }

    /// Returns the term for the value that a step replaces by an output, if it has been listed.
    @Nullable Term before(Term output) {
        return output.textBefore.equals(output.text) ? null : termsByText.get(output.textBefore);
    }

    /// Returns the terms that are defined at a step.
    List<Term> at(LocalStep step) {
        var roots = parametersOf(step);
        var keys = new ArrayList<>(roots);
        keys.add(
                Term.input("at.index()", "me", it -> it.host() == null ? null : it.host().index()));
        roots.add(Term.input("self", "self", LocalStep::self));
        roots.add(Term.output("next", "self", it -> it.move().next()));
        var input = inputOf(step);
        if (input != null) {
            roots.add(input);
            if (step.input() instanceof Packet<?> packet) {
                for (var field : Records.components(packet.message().getClass())) {
                    keys.add(fieldOf(input, field));
                }
            }
        }
        roots.add(Term.output("written", "shared", Terms::writtenBy));
        step.move().sent().stream()
                .map(it -> it.message().getClass())
                .distinct()
                .forEach(type -> roots.add(firstSent(type)));
        var terms = new ArrayList<Term>();
        roots.forEach(root -> collect(root, step, keys, terms));
        return terms;
    }

    private List<Term> parametersOf(LocalStep step) {
        var terms = new ArrayList<Term>();
        terms.add(Term.input("at.self()", "me", LocalStep::host));
        terms.add(
                Term.input(
                        "in.source()",
                        "source",
                        it -> it.input() instanceof Packet<?> packet ? packet.source() : null));
        if (step.action() != null) {
            for (var field : Records.components(step.action().getClass())) {
                if (field.getType() != boundsType) {
                    // A parameter may have the name of another term, such as `next`.
                    terms.add(
                            Term.input(
                                    "this." + field.getName(),
                                    field.getName(),
                                    it -> Records.get(field, Objects.requireNonNull(it.action()))));
                }
            }
        }
        return terms;
    }

    private static @Nullable Term inputOf(LocalStep step) {
        return switch (step.action()) {
            case Receive<?, ?> _ ->
                    Term.input("in", "in", it -> ((Packet<?>) it.input()).message());
            case ReadInbox<?, ?> _ ->
                    Term.input("inbox", "inbox", it -> ((Inbox<?>) it.input()).messages().toList());
            case ReadHosts<?, ?> _ ->
                    Term.input("hosts", "hosts", it -> ((Hosts<?>) it.input()).states().toList());
            case PairAction<?, ?> _ ->
                    Term.input("other", "other", it -> ((At<?>) it.input()).state());
            case HostSharedAction<?, ?> _ -> Term.input("shared", "shared", LocalStep::input);
            case null, default -> null;
        };
    }

    private static @Nullable Object writtenBy(LocalStep step) {
        return step.move()
                .shared()
                .orElse(step.action() instanceof HostSharedAction<?, ?> ? step.input() : null);
    }

    private static Term firstSent(Class<?> type) {
        var text = "sent " + type.getSimpleName();
        return Term.output(
                text,
                text,
                step -> {
                    for (var send : step.move().sent()) {
                        if (type.isInstance(send.message())) {
                            return send.message();
                        }
                    }
                    return null;
                });
    }

    private void collect(Term created, LocalStep step, List<Term> keys, List<Term> terms) {
        var term = termsByText.computeIfAbsent(created.text, _ -> created);
        var value = term.at(step);
        if (value == null) {
            return;
        }
        terms.add(term);
        if (term.depth < MAX_DEPTH) {
            partsOf(term, value, step, keys).forEach(it -> collect(it, step, keys, terms));
        }
    }

    /// @param keys the terms by which lists and maps can be indexed
    private static List<Term> partsOf(Term whole, Object value, LocalStep step, List<Term> keys) {
        var parts = new ArrayList<Term>();
        switch (value) {
            case HostId _ -> {}
            case Record _ ->
                    Records.components(value.getClass())
                            .forEach(it -> parts.add(fieldOf(whole, it)));
            case Optional<?> _ -> parts.add(contentOf(whole));
            case Map<?, ?> _ -> {
                parts.add(whole.size());
                keys.forEach(key -> parts.add(elementOf(whole, key)));
            }
            case List<?> _ when !(whole.depth == 0 && step.input() instanceof Inbox<?>) -> {
                parts.add(whole.size());
                parts.add(lastOf(whole));
                keys.forEach(key -> parts.add(elementOf(whole, key)));
            }
            case Collection<?> _ -> {
                parts.add(whole.size());
                parts.add(maxOf(whole));
            }
            default -> {}
        }
        return parts;
    }

    /// The cases of a sealed type can have fields of the same name, which are then one term.
    private static Term fieldOf(Term whole, RecordComponent field) {
        var name = field.getName();
        return whole.part(
                "." + name,
                name,
                (value, _) -> {
                    if (value instanceof Record) {
                        for (var each : Records.components(value.getClass())) {
                            if (each.getName().equals(name)) {
                                return Records.get(each, value);
                            }
                        }
                    }
                    return null;
                });
    }

    private static Term elementOf(Term whole, Term key) {
        return whole.part(
                "[" + key.text + "]",
                whole.field,
                (value, step) -> {
                    var index = key.at(step);
                    if (value instanceof List<?> list) {
                        return index instanceof Integer i && i >= 0 && i < list.size()
                                ? list.get(i)
                                : null;
                    }
                    return value instanceof Map<?, ?> map
                                    && index != null
                                    && Comparisons.contains(map.keySet(), index)
                            ? map.get(index)
                            : null;
                });
    }

    private static Term contentOf(Term whole) {
        return whole.part(
                ".get",
                whole.field,
                (value, _) -> value instanceof Optional<?> it ? it.orElse(null) : null);
    }

    private static Term lastOf(Term whole) {
        return whole.part(
                ".last",
                whole.field,
                (value, _) -> value instanceof List<?> it && !it.isEmpty() ? it.getLast() : null);
    }

    private static Term maxOf(Term whole) {
        return whole.part(
                ".max",
                whole.field,
                (value, _) -> value instanceof Collection<?> it ? Comparisons.max(it) : null);
    }
}
