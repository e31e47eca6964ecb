import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.ArrayList;

/// The reference solution.
public interface Ranges {

    record GiveRange(@In("ranges") ShardLab.Keys keys, ShardLab.Bounds bounds)
            implements HostAction<ShardLab.Server> {
        @Override
        public Outcome<ShardLab.Server> step(ShardLab.Server self, Local at) {
            var kept = new ArrayList<>(self.accounts());
            var sent = new ArrayList<ShardLab.Account>();
            for (int key = keys.from(); key <= keys.to(); key++) {
                var now = self.accounts().get(key);
                if (!now.here()) return skip("does not own the whole range");
                if (now.moves() == bounds.moves()) return skip("an account has no moves left");
                int payment = now.lastPayment();
                kept.set(key, new ShardLab.Account(false, now.balance(), payment, now.moves()));
                sent.add(new ShardLab.Account(true, now.balance(), payment, now.moves() + 1));
            }
            return to(new ShardLab.Server(kept))
                    .send(at.next(), new ShardLab.Move(keys.from(), sent));
        }
    }

    record TakeRange() implements Receive<ShardLab.Server, ShardLab.Move> {
        @Override
        public Outcome<ShardLab.Server> step(
                ShardLab.Server self, Packet<ShardLab.Move> in, Local at) {
            var accounts = new ArrayList<>(self.accounts());
            int key = in.message().from();
            for (var account : in.message().accounts()) {
                if (account.moves() <= accounts.get(key).moves()) return skip("the packet is stale");
                accounts.set(key++, account);
            }
            return to(new ShardLab.Server(accounts));
        }
    }

    record TakeCoin() implements Receive<ShardLab.Server, ShardLab.Pay> {
        @Override
        public Outcome<ShardLab.Server> step(
                ShardLab.Server self, Packet<ShardLab.Pay> in, Local at) {
            int key = in.message().key();
            int number = in.message().number();
            var now = self.accounts().get(key);
            if (!now.here()) return skip("does not own the account");
            if (number <= now.lastPayment()) return skip("the payment is a duplicate");
            int balance = now.balance() + 1;
            var account = new ShardLab.Account(true, balance, number, now.moves());
            return to(new ShardLab.Server(replace(self.accounts(), key, account)))
                    .send(in.source(), new ShardLab.Paid(number, balance));
        }
    }
}
