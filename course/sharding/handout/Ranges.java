import dev.ironwright.protocols.*;

import java.util.ArrayList;

/// The rules for moving accounts and accepting payments. Fill in the three gaps and submit this file.
public interface Ranges {

    /// A server gives a range of accounts to the next server in a single packet.
    record GiveRange(@In("ranges") ShardLab.Keys keys, ShardLab.Bounds bounds)
            implements HostAction<ShardLab.Server> {
        @Override
        public Outcome<ShardLab.Server> step(ShardLab.Server self, Local at) {
            var kept = new ArrayList<>(self.accounts());
            var sent = new ArrayList<ShardLab.Account>();
            for (int key = keys.from(); key <= keys.to(); key++) {
                var now = self.accounts().get(key);
                if (now.moves() == bounds.moves()) return skip("an account has no moves left");
                // Gap 1. May it give this account away? What does it keep, and what does it send?
                //     kept.set(key, new ShardLab.Account(…, …, …, …));
                //     sent.add(new ShardLab.Account(…, …, …, …));
                return skip("gap 1 is open");
            }
            return to(new ShardLab.Server(kept))
                    .send(at.next(), new ShardLab.Move(keys.from(), sent));
        }
    }

    /// A server receives a range of accounts.
    record TakeRange() implements Receive<ShardLab.Server, ShardLab.Move> {
        @Override
        public Outcome<ShardLab.Server> step(
                ShardLab.Server self, Packet<ShardLab.Move> in, Local at) {
            // Gap 2. How can the server detect a stale packet? The accounts in the packet are
            // numbered consecutively from in.message().from().
            return skip("gap 2 is open");
        }
    }

    /// A server receives a payment, which may be a duplicate.
    record TakeCoin() implements Receive<ShardLab.Server, ShardLab.Pay> {
        @Override
        public Outcome<ShardLab.Server> step(
                ShardLab.Server self, Packet<ShardLab.Pay> in, Local at) {
            // Gap 3. Which server accepts it, and how does it detect a duplicate?
            //     return to(new ShardLab.Server(Values.replace(self.accounts(), …, …)))
            //             .send(in.source(), new ShardLab.Paid(…, …));
            return skip("gap 3 is open");
        }
    }
}
