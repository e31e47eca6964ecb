package dev.ironwright.explorer.equivalence;

import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Lists the code and the captured values of a comparator. Lambdas do not implement `equals`,
/// so comparing them directly would make every new instance a new state.
///
/// The fields of the JDK's comparators are not accessible, but serialization visits them.
final class ComparatorParts extends ObjectOutputStream {

    private final List<@Nullable Object> parts = new ArrayList<>();

    private ComparatorParts() throws IOException {
        super(OutputStream.nullOutputStream());
        enableReplaceObject(true);
    }

    /// Returns a list that is equal only for comparators that are built from equal parts.
    static List<@Nullable Object> of(Comparator<?> comparator) {
        try (var visitor = new ComparatorParts()) {
            visitor.writeObject(comparator);
            return visitor.parts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected @Nullable Object replaceObject(Object part) {
        if (part instanceof SerializedLambda lambda) {
            parts.add(lambda.getImplClass() + "." + lambda.getImplMethodName());
            var capturedValues = new Object[lambda.getCapturedArgCount()];
            Arrays.setAll(capturedValues, lambda::getCapturedArg);
            return capturedValues;
        }
        if (part instanceof Object[]) {
            return part;
        }
        boolean isCode = part instanceof Comparator<?> || part.getClass().isHidden();
        if (!isCode || part instanceof Enum<?>) {
            parts.add(part);
            return null;
        }
        parts.add(part.getClass());
        if (part instanceof Serializable
                && !part.getClass().getModule().isOpen(part.getClass().getPackageName())) {
            // Comparator.nullsFirst and nullsLast differ only in a primitive field.
            parts.add(part.getClass().getName().contains("NullComparator") && sortsNullFirst(part));
            return part;
        }
        return ValueOrder.fields(part.getClass()).stream()
                .map(field -> ValueOrder.read(field, part))
                .toArray();
    }

    @SuppressWarnings({"unchecked", "NullAway"})
    private static boolean sortsNullFirst(Object nullComparator) {
        return ((Comparator<Object>) nullComparator).compare(null, nullComparator) < 0;
    }
}
