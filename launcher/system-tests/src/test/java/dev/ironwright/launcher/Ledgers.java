package dev.ironwright.launcher;

import com.google.common.base.Suppliers;

import dev.ironwright.launcher.LedgerMachines.First;
import dev.ironwright.launcher.LedgerMachines.Second;
import dev.ironwright.launcher.LedgerMachines.Third;
import dev.ironwright.runtime.service.ReplicatedService;
import dev.ironwright.runtime.service.TypedMachine;

import org.pcollections.TreePVector;

import java.util.function.Supplier;

/// The services of the [LedgerMachines].
final class Ledgers {
    static final Supplier<ReplicatedService<?, Long, Long>> FIRST =
            service(new First(TreePVector.empty()));
    static final Supplier<ReplicatedService<?, Long, Long>> SECOND =
            service(new Second(TreePVector.empty()));
    static final Supplier<ReplicatedService<?, Long, Long>> THIRD =
            service(new Third(TreePVector.empty()));
    static final Supplier<ReplicatedService<?, Long, Long>> FIRST_AND_SECOND =
            Suppliers.memoize(() -> SECOND.get().upgradingFrom(FIRST.get()));

    private Ledgers() {}

    private static Supplier<ReplicatedService<?, Long, Long>> service(
            TypedMachine<?, Long, Long> initial) {
        return Suppliers.memoize(() -> TypedServices.serviceOf(initial));
    }
}
