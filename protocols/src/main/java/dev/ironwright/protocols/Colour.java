package dev.ironwright.protocols;

import java.util.Arrays;

/// The colour of a [Shape]. The exact shade depends on the light or dark theme.
public enum Colour {
    GRAY,
    BLUE,
    ORANGE,
    GREEN,
    PURPLE,
    TEAL,
    PINK,
    YELLOW,
    RED;

    /// Maps a value to a colour, so that equal values look alike.
    ///
    /// An enum constant maps to the colour of the same name, or otherwise by its ordinal.
    /// Numbers and host indexes cycle through the palette; only the number 0 is gray. True is
    /// green and false is gray.
    ///
    /// @throws IllegalArgumentException if the value has any other type
    public static Colour of(Object value) {
        return switch (value) {
            case Colour colour -> colour;
            case Enum<?> constant ->
                    Arrays.stream(values())
                            .filter(colour -> colour.name().equalsIgnoreCase(constant.name()))
                            .findFirst()
                            .orElseGet(() -> forNumber(ordinalOf(constant) + 1L));
            case Number number -> forNumber(number.longValue());
            case HostId host -> forNumber(host.index() + 1L);
            case Boolean booleanValue -> booleanValue ? GREEN : GRAY;
            default ->
                    throw new IllegalArgumentException(
                            ("the value %s has no colour; pass a Colour, a number, a"
                                            + " boolean, a HostId or an enum constant")
                                    .formatted(value));
        };
    }

    private static int ordinalOf(Enum<?> constant) {
        return Arrays.asList(constant.getDeclaringClass().getEnumConstants()).indexOf(constant);
    }

    /// Maps a number to a colour. Zero is gray, and other numbers cycle through the remaining
    /// colours.
    private static Colour forNumber(long number) {
        var nonGrayColours = Arrays.asList(values()).subList(1, values().length);
        return number == 0
                ? GRAY
                : nonGrayColours.get(Math.floorMod(number - 1, nonGrayColours.size()));
    }
}
