package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.scenario.ValuePattern.EntryPattern;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.invariants.scenario.ValuePattern.ListPattern;
import dev.ironwright.invariants.scenario.ValuePattern.MapPattern;
import dev.ironwright.invariants.scenario.ValuePattern.RecordPattern;
import dev.ironwright.invariants.scenario.ValuePattern.SetPattern;
import dev.ironwright.invariants.scenario.ValuePattern.WordPattern;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The declared type of the value that a question asks for. It determines the form of an
/// answer without depending on the correct one.
sealed interface AnswerType {

    ValuePattern NONE = new WordPattern(ValuePatternMatcher.NONE_KEYWORD);

    /// Returns a noun phrase such as "a number".
    String description();

    /// Returns a value of this type as a user would type it.
    String example();

    /// Returns the pattern in its canonical spelling, or empty if it is not of this type.
    Optional<ValuePattern> conform(ValuePattern pattern);

    /// Removes the words of one value from a list of lower-case words, and returns that value.
    /// If there is no such value, the list is unchanged.
    default Optional<ValuePattern> takeValue(List<String> words) {
        return Optional.empty();
    }

    /// Returns the value that "none" stands for, if there is one.
    default Optional<ValuePattern> emptyValue() {
        return Optional.empty();
    }

    /// Returns all values of this type, or an empty list if they cannot be listed.
    default List<String> choices() {
        return List.of();
    }

    /// Returns true if a value can be recognized among words, without brackets.
    default boolean isFlat() {
        return false;
    }

    private static Optional<List<ValuePattern>> conformAll(
            AnswerType elementType, List<ValuePattern> elements) {
        var conformed = elements.stream().flatMap(it -> elementType.conform(it).stream()).toList();
        return Optional.of(conformed).filter(it -> it.size() == elements.size());
    }

    /// An enum, a boolean or a host.
    ///
    /// @param namesBySynonym further lower-case words for the values, such as "yes"
    record NamedValues(List<String> choices, Map<String, String> namesBySynonym)
            implements AnswerType {
        /// The most words that one name may be split into, as in "view change".
        private static final int MAX_WORDS_PER_NAME = 5;

        @Override
        public String description() {
            return "one of " + String.join(", ", choices);
        }

        @Override
        public String example() {
            return choices.getLast();
        }

        @Override
        public boolean isFlat() {
            return true;
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            return pattern instanceof WordPattern(var text) ? findValue(text) : Optional.empty();
        }

        @Override
        public Optional<ValuePattern> takeValue(List<String> words) {
            for (int start = 0; start < words.size(); start++) {
                int maxEnd = Math.min(words.size(), start + MAX_WORDS_PER_NAME);
                for (int end = maxEnd; end > start; end--) {
                    var value = findSplitName(words.subList(start, end));
                    if (value.isPresent()) {
                        words.subList(start, end).clear();
                        return value;
                    }
                }
            }
            return Optional.empty();
        }

        /// A name may be split only at its underscores and before a number.
        private Optional<ValuePattern> findSplitName(List<String> nameParts) {
            var joinedName = String.join("_", nameParts);
            return findValue(joinedName)
                    .filter(value ->
                            nameParts.size() == 1
                                    || joinedName.equalsIgnoreCase(value.toString())
                                    || joinedName
                                            .replaceAll("_(?=\\d)", "")
                                            .equalsIgnoreCase(value.toString()));
        }

        private Optional<ValuePattern> findValue(String text) {
            if (choices.contains(text)) {
                return Optional.of(new WordPattern(text));
            }
            var similarNames =
                    choices.stream().filter(it -> normalize(it).equals(normalize(text))).toList();
            return Optional.ofNullable(
                            similarNames.size() == 1
                                    ? similarNames.getFirst()
                                    : namesBySynonym.get(normalize(text)))
                    .map(WordPattern::new);
        }

        private static String normalize(String name) {
            return name.replace("_", "").toLowerCase(Locale.ROOT);
        }
    }

    /// An integer of any size.
    record WholeNumber() implements AnswerType {
        private static final List<String> NUMBER_WORDS =
                List.of("zero", "one", "two", "three", "four", "five", "six", "seven", "eight");

        @Override
        public String description() {
            return "a number";
        }

        @Override
        public String example() {
            return "7";
        }

        @Override
        public boolean isFlat() {
            return true;
        }

        @Override
        public Optional<ValuePattern> emptyValue() {
            return parseNumber("0");
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            return pattern instanceof WordPattern(var text) ? parseNumber(text) : Optional.empty();
        }

        @Override
        public Optional<ValuePattern> takeValue(List<String> words) {
            var numberWord = words.stream().filter(it -> parseNumber(it).isPresent()).findFirst();
            numberWord.ifPresent(words::remove);
            return numberWord.flatMap(WholeNumber::parseNumber);
        }

        private static Optional<ValuePattern> parseNumber(String word) {
            if (NUMBER_WORDS.contains(word)) {
                return parseNumber(String.valueOf(NUMBER_WORDS.indexOf(word)));
            }
            return word.matches("-?\\d+")
                    ? Optional.of(new WordPattern(new BigInteger(word).toString()))
                    : Optional.empty();
        }
    }

    /// An `Optional`.
    record OptionalValue(AnswerType contentType) implements AnswerType {
        @Override
        public String description() {
            return contentType.description() + ", or none";
        }

        @Override
        public String example() {
            return contentType.example();
        }

        @Override
        public List<String> choices() {
            return contentType.choices().isEmpty()
                    ? List.of()
                    : Stream.concat(Stream.of(NONE.toString()), contentType.choices().stream())
                            .toList();
        }

        @Override
        public Optional<ValuePattern> emptyValue() {
            return Optional.of(NONE);
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            return pattern.equals(NONE) ? emptyValue() : contentType.conform(pattern);
        }

        @Override
        public Optional<ValuePattern> takeValue(List<String> words) {
            return contentType.takeValue(words);
        }
    }

    /// A set or a list.
    record Elements(AnswerType elementType, boolean isSet) implements AnswerType {
        @Override
        public String description() {
            return "a %s, such as %s, or none".formatted(isSet ? "set" : "list", example());
        }

        @Override
        public String example() {
            return (isSet ? "{%s}" : "[%s, …]").formatted(elementType.example());
        }

        @Override
        public Optional<ValuePattern> emptyValue() {
            return Optional.of(toPattern(List.of()));
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            if (pattern.equals(NONE)) {
                return emptyValue();
            }
            var elements =
                    switch (pattern) {
                        case SetPattern set -> set.elements();
                        case ListPattern list -> list.elements();
                        default -> List.of(pattern);
                    };
            return conformAll(elementType, elements).map(this::toPattern);
        }

        @Override
        public Optional<ValuePattern> takeValue(List<String> words) {
            var elements =
                    Stream.generate(() -> elementType.takeValue(words))
                            .takeWhile(Optional::isPresent)
                            .map(Optional::orElseThrow);
            return elementType.isFlat()
                    ? Optional.of(elements.toList())
                            .filter(it -> !it.isEmpty())
                            .map(this::toPattern)
                    : Optional.empty();
        }

        private ValuePattern toPattern(List<ValuePattern> elements) {
            return isSet
                    ? new SetPattern(elements.stream().distinct().toList())
                    : new ListPattern(elements);
        }
    }

    /// A map.
    record Entries(AnswerType keyType, AnswerType valueType) implements AnswerType {
        @Override
        public String description() {
            return "a map, such as %s, or none".formatted(example());
        }

        @Override
        public String example() {
            return "{%s: %s}".formatted(keyType.example(), valueType.example());
        }

        @Override
        public Optional<ValuePattern> emptyValue() {
            return Optional.of(new SetPattern(List.of()));
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            if (!(pattern instanceof MapPattern(var entries))) {
                return emptyValue().filter(pattern::equals);
            }
            var conformedEntries = new ArrayList<EntryPattern>();
            for (var entry : entries) {
                var key = keyType.conform(entry.key());
                var value = valueType.conform(entry.value());
                if (key.isEmpty() || value.isEmpty()) {
                    return Optional.empty();
                }
                conformedEntries.add(new EntryPattern(key.get(), value.get()));
            }
            return Optional.of(new MapPattern(conformedEntries));
        }
    }

    /// A record with at least one field.
    record Fields(SequencedMap<String, AnswerType> typesByName) implements AnswerType {
        @Override
        public String description() {
            return "the %s, such as %s"
                    .formatted(String.join(" and ", typesByName.keySet()), example());
        }

        @Override
        public String example() {
            return typesByName.entrySet().stream()
                    .map(it -> it.getKey() + "=" + it.getValue().example())
                    .collect(joining(", ", "(", ")"));
        }

        @Override
        public boolean isFlat() {
            return typesByName.values().stream().allMatch(AnswerType::isFlat);
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            if (!(pattern instanceof RecordPattern(var typeName, var fields))
                    || fields.size() != typesByName.size()) {
                return Optional.empty();
            }
            var valuesByName = new HashMap<String, ValuePattern>();
            for (var field : fields) {
                Optional.ofNullable(typesByName.get(field.name()))
                        .flatMap(fieldType -> fieldType.conform(field.value()))
                        .ifPresent(value -> valuesByName.put(field.name(), value));
            }
            return toPattern(typeName, valuesByName);
        }

        /// A field takes the value that follows its name, or else the first one of its type.
        @Override
        public Optional<ValuePattern> takeValue(List<String> words) {
            if (!isFlat()) {
                return Optional.empty();
            }
            var unusedWords = new ArrayList<>(words);
            var valuesByName = new HashMap<String, ValuePattern>();
            typesByName.forEach((name, fieldType) -> {
                int nameIndex = unusedWords.indexOf(name.toLowerCase(Locale.ROOT));
                if (nameIndex >= 0 && nameIndex + 1 < unusedWords.size()) {
                    fieldType
                            .takeValue(unusedWords.subList(nameIndex + 1, nameIndex + 2))
                            .ifPresent(value -> valuesByName.put(name, value));
                }
                if (valuesByName.containsKey(name)) {
                    unusedWords.remove(nameIndex);
                }
            });
            typesByName.forEach((name, fieldType) -> {
                if (!valuesByName.containsKey(name)) {
                    fieldType.takeValue(unusedWords).ifPresent(it -> valuesByName.put(name, it));
                }
            });
            var pattern = toPattern(Optional.empty(), valuesByName);
            if (pattern.isPresent()) {
                words.clear();
                words.addAll(unusedWords);
            }
            return pattern;
        }

        private Optional<ValuePattern> toPattern(
                Optional<String> typeName, Map<String, ValuePattern> valuesByName) {
            var fields =
                    valuesByName.entrySet().stream()
                            .map(it -> new FieldPattern(it.getKey(), it.getValue()))
                            .toList();
            return fields.size() == typesByName.size()
                    ? Optional.of(new RecordPattern(typeName, fields))
                    : Optional.empty();
        }
    }

    /// A type whose values are written as the model prints them, such as a string.
    record PrintedValue(String typeName) implements AnswerType {
        @Override
        public String description() {
            return "the %s as the model prints it".formatted(typeName);
        }

        @Override
        public String example() {
            return typeName;
        }

        @Override
        public Optional<ValuePattern> conform(ValuePattern pattern) {
            return Optional.of(pattern);
        }
    }
}
