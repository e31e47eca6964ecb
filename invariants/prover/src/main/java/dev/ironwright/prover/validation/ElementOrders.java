package dev.ironwright.prover.validation;

import com.google.common.math.LongMath;

import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/// One of the combinations of orders that the collections in an evaluation may have.
///
/// A formula claims only that some order of a set gives Java's result.
final class ElementOrders {
    private long remainingChoices;
    private long count = 1;

    /// Selects a combination by its index, which is below the eventual [#count].
    ElementOrders(long index) {
        remainingChoices = index;
    }

    /// Returns the number of combinations for the collections so far.
    long count() {
        return count;
    }

    /// Decodes a value, and arranges it if it is a list of unknown order.
    Object decode(Value value, ValueDecoder decoder) {
        if (!(value instanceof SymbolicCollection list) || list.isSet() || list.isOrdered()) {
            return decoder.decode(value);
        }
        var rest = new ArrayList<>(elementsOf(list, decoder));
        var arranged = new ArrayList<>();
        for (int size = rest.size(); size > 0; size--) {
            arranged.add(rest.remove((int) (remainingChoices % size)));
            remainingChoices /= size;
            count = LongMath.saturatedMultiply(count, size);
        }
        return arranged;
    }

    /// Corrects the number of copies, because the decoder may read an element more than once.
    private static List<Object> elementsOf(SymbolicCollection list, ValueDecoder decoder) {
        var read = decoder.map(list, decoder::decode);
        var interpretation = decoder.interpretation();
        Function<Value, List<Object>> copiesOf =
                element -> {
                    long copies =
                            interpretation.evaluate(list.count(it -> Equality.of(it, element)));
                    return Collections.nCopies((int) copies, decoder.decode(element));
                };
        try {
            return read.isEmpty() || read.size() == interpretation.evaluate(list.size())
                    ? read
                    : decoder.map(list, copiesOf).stream()
                            .distinct()
                            .flatMap(List::stream)
                            .toList();
        } catch (UnsupportedConstructException _) {
            return read; // No fact counts these elements either.
        }
    }
}
