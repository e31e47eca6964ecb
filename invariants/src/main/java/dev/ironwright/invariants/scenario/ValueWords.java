package dev.ironwright.invariants.scenario;

import static dev.ironwright.invariants.scenario.DeclaredTypes.NONE;
import static dev.ironwright.invariants.scenario.DeclaredTypes.is;
import static dev.ironwright.invariants.scenario.DeclaredTypes.mayBe;

import com.google.common.primitives.Doubles;
import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides which words can match a value of a [declared type][DeclaredTypes], by the rules of
/// [ValuePatternMatcher].
///
/// @param state any state, which supplies the names of the hosts
record ValueWords(GlobalState state) {

    /// Returns true if a word or a quoted text can match a value of one of these cases.
    boolean mayMatch(List<TypeToken<?>> cases, String text, boolean isQuoted) {
        if (!isQuoted && text.equalsIgnoreCase(ValuePatternMatcher.NONE_KEYWORD)) {
            return cases.contains(NONE) || mayPrintAs(cases, text);
        }
        if (text.equals("null")) {
            return !cases.contains(NONE) && cases.stream().noneMatch(TypeToken::isPrimitive)
                    || mayPrintAs(cases, text);
        }
        // Among several records, this is a misspelled name rather than what one of them prints.
        boolean isName =
                !isQuoted
                        && text.matches("\\p{Lu}\\w*")
                        && cases.stream().filter(it -> !it.equals(NONE)).count() > 1;
        return cases.stream()
                .anyMatch(it ->
                        namesOf(it).contains(text)
                                || !(isName && it.getRawType().isRecord()) && mayPrintAs(it, text));
    }

    /// Returns true if `toString` can return this text for one of these cases.
    boolean mayPrintAs(List<TypeToken<?>> cases, String text) {
        return cases.stream().anyMatch(it -> mayPrintAs(it, text));
    }

    private boolean mayPrintAs(TypeToken<?> type, String text) {
        var raw = type.wrap().getRawType();
        if (type.equals(NONE)) {
            return false;
        } else if (raw == Boolean.class) {
            return text.equals("true") || text.equals("false");
        } else if (isFractional(type)) {
            var number = Doubles.tryParse(text);
            return number != null && (raw == BigDecimal.class || number.toString().equals(text));
        } else if (is(type, Number.class)) {
            return text.matches("0|-?[1-9]\\d*");
        } else if (raw == Character.class) {
            return text.length() == 1;
        } else if (raw.isEnum()) {
            return Stream.of(raw.getEnumConstants()).anyMatch(it -> it.toString().equals(text));
        } else if (raw == HostId.class) {
            return isHost(text);
        } else if (is(type, Collection.class) || is(type, Map.class)) {
            return text.startsWith("[") || text.startsWith("{");
        }
        return !raw.isRecord()
                || !AnswerTypes.hasGeneratedToString(raw)
                || text.startsWith(raw.getSimpleName() + "[");
    }

    /// A model may also construct an id that no host has, for example to mean "nobody".
    private boolean isHost(String name) {
        return hostNames().contains(name)
                || name.matches("\\p{L}.*\\d")
                        && Pattern.compile("\\b" + Pattern.quote(name) + "\\b")
                                .matcher(state.toString())
                                .find();
    }

    private List<String> hostNames() {
        return state.hosts().stream().map(it -> it.id().toString()).toList();
    }

    private static boolean isFractional(TypeToken<?> type) {
        return is(type, Double.class) || is(type, Float.class) || is(type, BigDecimal.class);
    }

    /// Returns the names of an enum's constants, or the name of a record.
    private static List<String> namesOf(TypeToken<?> type) {
        var raw = type.getRawType();
        if (raw.isEnum()) {
            return Stream.of(raw.getEnumConstants()).map(it -> ((Enum<?>) it).name()).toList();
        }
        return raw.isRecord() ? List.of(raw.getSimpleName()) : List.of();
    }

    /// Describes the values of these cases, as in `a number or none`.
    String describe(List<TypeToken<?>> cases) {
        var forms = new ArrayList<>(cases.stream().flatMap(this::formsOf).distinct().toList());
        if (forms.size() < 2) {
            return forms.isEmpty() ? "no value" : forms.getFirst();
        }
        var last = forms.removeLast();
        return String.join(", ", forms) + " or " + last;
    }

    private Stream<String> formsOf(TypeToken<?> type) {
        var raw = type.wrap().getRawType();
        if (type.equals(NONE)) {
            return Stream.of(ValuePatternMatcher.NONE_KEYWORD);
        } else if (raw == Boolean.class) {
            return Stream.of("true", "false");
        } else if (is(type, Number.class)) {
            return Stream.of(isFractional(type) ? "a number such as 1.0" : "an integer");
        } else if (raw == HostId.class) {
            return hostNames().stream();
        } else if (raw.isRecord() && !Records.components(raw).isEmpty()) {
            return Stream.of(raw.getSimpleName() + "[…]");
        } else if (raw.isRecord() || raw.isEnum()) {
            return namesOf(type).stream();
        } else if (is(type, Map.class)) {
            return Stream.of("a map {key: value}");
        } else if (is(type, Collection.class)) {
            return Stream.of(mayBe(type, List.class) ? "a list […]" : "a set {…}");
        }
        return Stream.of("a value of type " + raw.getSimpleName());
    }
}
