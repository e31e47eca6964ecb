package service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/// The machine is a plain function, so its tests need no cluster.
class BankTest {
    @Test
    void withdrawalsCannotExceedDeposits() {
        var bank = new Bank(TreePMap.empty()).apply(new Bank.Deposit("ann", 5)).next();

        assertEquals(2, bank.apply(new Bank.Deposit("ann", -3)).reply());
        assertThrows(IllegalArgumentException.class, () -> bank.apply(new Bank.Deposit("ann", -6)));
    }
}
