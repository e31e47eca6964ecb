import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks the rules with up to 6 servers and 70 accounts, or 35,000 moves and payments.
public interface RuleChecks {

    /// Moves random ranges, makes payments, and repeats old packets in between. The states come from
    /// the submitted steps, so either the sender or the receiver may count a move.
    record TransferRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            int limit = trial.oneIn(40) ? 150 : trial.pick(List.of(4, 12));
            int accountCount = trial.between(1, limit > 12 ? 2 : 6);
            if (limit == 4 && trial.oneIn(25)) accountCount = trial.pick(List.of(20, 70));
            var bounds = new ShardLab.Bounds(trial.between(2, 6), accountCount, limit, limit);
            trial.useBounds(bounds);
            var bank = new Bank(trial, bounds);
            int paymentOdds = trial.between(2, 6);
            for (int remaining = limit * trial.between(2, 40); remaining > 0; remaining--) {
                if (trial.oneIn(paymentOdds)) {
                    bank.pay(trial.between(0, accountCount - 1));
                } else if (bank.moves.isEmpty() || trial.oneIn(3)) {
                    bank.step(trial.pick(bank.servers), List.of());
                } else {
                    int oldest = trial.oneIn(2) ? 0 : Math.max(0, bank.moves.size() - 3);
                    bank.deliver(bank.moves.get(trial.between(oldest, bank.moves.size() - 1)));
                }
            }
            for (int i = 0; i < bank.moves.size(); i++) {
                bank.deliver(bank.moves.get(i));
            }
            for (int key = 0; key < accountCount; key++) {
                trial.require(
                        !bank.ownedRecords(key).isEmpty(),
                        "Once every Move has arrived, each account has an owner.");
            }
        }

        @Override
        public int trialCount() {
            return 400;
        }
    }

    /// Moves one account and pays into it until the counts no longer fit in a short.
    record LongTransferRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var bounds = new ShardLab.Bounds(2, 1, 35_000, 35_000);
            trial.useBounds(bounds);
            var bank = new Bank(trial, bounds);
            var customer = trial.hosts(ShardLab.Customer.class).getFirst();
            for (int round = 0; round < bounds.moves(); round++) {
                var owner = bank.servers.get(round % 2);
                int current = bank.acknowledgedPayments[0] + 1;
                bank.deliver(new Packet<>(customer, owner, new ShardLab.Pay(0, current)));
                int earlier = current + 1 - trial.magnitude(current);
                bank.deliver(new Packet<>(customer, owner, new ShardLab.Pay(0, earlier)));
                bank.step(owner, List.of());
                if (bank.moves.isEmpty()) return;
                bank.deliver(bank.moves.getLast());
                trial.require(
                        !bank.ownedRecords(0).isEmpty(),
                        "Once every Move has arrived, each account has an owner.");
                int moveCount = bank.moves.size();
                bank.deliver(bank.moves.get(moveCount - trial.magnitude(moveCount)));
            }
        }

        @Override
        public int trialCount() {
            return 1;
        }
    }

    /// The servers, the packets sent so far, and the true balance of each account.
    final class Bank {
        private final Trial trial;
        private final ShardLab.Bounds bounds;
        private final List<HostId> servers;
        private final List<ShardLab.Server> states = new ArrayList<>();
        private final List<Packet<ShardLab.Move>> moves = new ArrayList<>();
        private final Set<Packet<ShardLab.Move>> distinctMoves = new HashSet<>();
        private final int[] balances;
        private final int[] acknowledgedPayments;

        Bank(Trial trial, ShardLab.Bounds bounds) {
            this.trial = trial;
            this.bounds = bounds;
            servers = trial.hosts(ShardLab.Server.class);
            balances = new int[bounds.accounts()];
            acknowledgedPayments = new int[bounds.accounts()];
            for (var server : servers) {
                var account = new ShardLab.Account(server.index() == 0, 0, 0, 0);
                states.add(new ShardLab.Server(Collections.nCopies(bounds.accounts(), account)));
            }
        }

        /// Delivers a customer's current payment, or an earlier one, to any server.
        void pay(int key) {
            int current = Math.min(acknowledgedPayments[key] + 1, bounds.payments());
            var pay = new ShardLab.Pay(key, trial.oneIn(2) ? current : trial.between(1, current));
            var customer = trial.hosts(ShardLab.Customer.class).get(key);
            deliver(new Packet<>(customer, trial.pick(servers), pay));
        }

        void deliver(Packet<?> packet) {
            step(packet.destination(), List.of(packet));
        }

        void step(HostId server, List<Packet<?>> inbox) {
            var step = trial.step(server, states.get(server.index()), inbox);
            states.set(server.index(), step.next());
            for (var move : step.sent(ShardLab.Move.class)) {
                if (distinctMoves.add(move)) moves.add(move);
            }
            if (!inbox.isEmpty() && inbox.getFirst().message() instanceof ShardLab.Pay pay) {
                var account = step.next().accounts().get(pay.key());
                if (account.here() && account.balance() == pay.number()) {
                    balances[pay.key()] = Math.max(balances[pay.key()], pay.number());
                }
            }
            for (int key = 0; key < bounds.accounts(); key++) {
                var records = ownedRecords(key);
                trial.require(records.size() <= 1, "At most one server owns each account.");
                trial.require(
                        records.isEmpty() || records.getFirst().balance() == balances[key],
                        "The owner's balance counts each accepted payment exactly once.");
            }
            for (var paid : step.sent(ShardLab.Paid.class)) {
                int key = paid.destination().index();
                int number = paid.message().number();
                trial.require(
                        paid.message().balance() == number && number <= balances[key],
                        "Paid acknowledges only a payment that an owner has accepted, with the"
                                + " balance after that payment.");
                acknowledgedPayments[key] = Math.max(acknowledgedPayments[key], number);
            }
        }

        List<ShardLab.Account> ownedRecords(int key) {
            return states.stream()
                    .map(state -> state.accounts().get(key))
                    .filter(ShardLab.Account::here)
                    .toList();
        }
    }
}
