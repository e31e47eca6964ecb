package dev.ironwright.samples.ironkv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.RandomRequests;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

/// Checking the written slots changes the outcome of no transaction.
class TransactionEffectTest {

    /// The effect in version 0.2.0, which trusted the parser's list of keys.
    private static Processing.Effect releasedEffect(
            KeyValueTransaction transaction, Hashtable before) {
        var slots = Values.map(transaction.keys(), Hashtable::slot);
        var result = transaction.execute(before::read);
        var table = before;
        for (var update : result.updates()) {
            table = table.write(update.key(), update.value());
        }
        return new Processing.Effect(slots.getFirst(), Values.tail(slots), result.reply(), table);
    }

    /// A host must own all slots, so their order and repetitions do not matter.
    private static List<?> outcomeOf(Processing.Effect effect) {
        var slots = Set.copyOf(Values.append(effect.otherSlots(), effect.firstSlot()));
        return List.of(effect.firstSlot(), slots, effect.reply(), effect.table());
    }

    @Test
    void randomTransactionsHaveTheirReleasedEffects() {
        var random = Seeds.random(1);
        var table = Hashtable.EMPTY;
        int changeCount = 0;
        for (int i = 0; i < 20_000; i++) {
            var text = RandomRequests.next(random);
            var before = table;
            var expected = KeyValueTransaction.parse(text).map(it -> releasedEffect(it, before));

            var effect = Processing.effectOf(text, before);

            assertEquals(
                    expected.map(TransactionEffectTest::outcomeOf),
                    effect.map(TransactionEffectTest::outcomeOf),
                    text);
            table = effect.map(Processing.Effect::table).orElse(before);
            changeCount += table.equals(before) ? 0 : 1;
        }
        assertTrue(changeCount > 1000, "changes: " + changeCount);
    }
}
