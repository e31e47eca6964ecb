import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// A bank's accounts are sharded across servers. Ranges of accounts move from one server to the next
/// while customers keep making payments.
///
/// The network may lose, delay, reorder and duplicate packets. Write your solution in Ranges.java.
/// The grader uses its own copy of this file.
public final class ShardLab implements Protocol<ShardLab.Bounds>, Ranges, GradedClaims {

    /// The bounds of the search.
    ///
    /// @param accounts the number of accounts, each with its own customer
    /// @param moves the number of times that each account moves
    /// @param payments the number of one-coin payments per customer
    public record Bounds(
            @Default("2") @Range(min = 2, max = 6) int servers,
            @Default("1") @Range(min = 1, max = 70) int accounts,
            @Default("2") @Range(min = 1, max = 35_000) int moves,
            @Default("2") @Range(min = 1, max = 35_000) int payments) {

        List<Keys> ranges() {
            return IntStream.range(0, accounts)
                    .boxed()
                    .flatMap(from ->
                            IntStream.range(from, accounts).mapToObj(to -> new Keys(from, to)))
                    .toList();
        }

        List<Integer> keys() {
            return range(0, accounts - 1);
        }

        boolean comesBack() {
            return moves >= servers;
        }

        boolean paysTwice() {
            return payments > 1;
        }

        boolean hasRanges() {
            return accounts > 1;
        }
    }

    /// An inclusive range of account numbers.
    public record Keys(int from, int to) {}

    /// A server's record of an account. The server keeps these values after giving the account away.
    ///
    /// @param here whether this server owns the account and accepts payments
    /// @param balance the number of coins
    /// @param lastPayment the sequence number of the last payment
    /// @param moves the number of times that the account had moved when this server last owned it
    public record Account(boolean here, int balance, int lastPayment, int moves)
            implements Copyable<Account> {}

    /// @param accounts the records, indexed by account number
    public record Server(List<Account> accounts) {
        public Server {
            accounts = List.copyOf(accounts);
        }
    }

    /// @param payment the sequence number of its current payment
    public record Customer(int payment) {}

    /// Pays one coin into an account. A customer numbers its payments from 1.
    public record Pay(int key, int number) implements Message {}

    /// Acknowledges a payment, and reports the resulting balance.
    public record Paid(int number, int balance) implements Message {}

    /// Transfers ownership of consecutive accounts, starting at the account number `from`.
    public record Move(int from, List<Account> accounts) implements Message {
        public Move {
            accounts = List.copyOf(accounts);
        }
    }

    /// Initially, the first server owns all accounts. Customers send each payment to every server.
    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Server.class,
                        bounds.servers(),
                        at ->
                                Outcome.to(
                                        new Server(
                                                Collections.nCopies(
                                                        bounds.accounts(),
                                                        new Account(at.index() == 0, 0, 0, 0)))))
                .hosts(
                        Customer.class,
                        bounds.accounts(),
                        at ->
                                Outcome.to(new Customer(1))
                                        .broadcast(at.hosts(Server.class), new Pay(at.index(), 1)))
                .over(Network.UNORDERED_DUPLICATING)
                .roundRobin()
                // The bounds end every execution. EveryAccountSettles checks how it ends.
                .mayStop();
    }

    /// A customer receives an acknowledgement and makes its next payment.
    record PayAgain(Bounds bounds) implements Receive<Customer, Paid> {
        @Override
        public Outcome<Customer> step(Customer self, Packet<Paid> in, Local at) {
            if (in.message().number() != self.payment())
                return skip("the acknowledgement is stale");
            if (self.payment() == bounds.payments()) return skip("has made all its payments");
            int next = self.payment() + 1;
            return to(new Customer(next))
                    .broadcast(at.hosts(Server.class), new Pay(at.index(), next));
        }
    }

    /// At most one server owns each account.
    public record OneServer(At<Server> one, At<Server> other, @In("keys") int key)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !one.state().accounts().get(key).here()
                    || !other.state().accounts().get(key).here();
        }
    }

    /// Each payment counts exactly once: the balance after payment n is n.
    public record EveryCoinCounts(Packet<Paid> paid) implements Invariant {
        @Override
        public boolean holds() {
            return paid.message().balance() == paid.message().number();
        }
    }

    /// A customer can pay at one server, and then at another.
    @When("paysTwice")
    public record PaysAtTwoServers(Packet<Paid> first, Packet<Paid> second) implements Reachable {
        @Override
        public boolean holds() {
            return first.destination().equals(second.destination())
                    && !first.source().equals(second.source())
                    && first.message().number() < second.message().number();
        }
    }

    /// An account can return to the first server.
    @When("comesBack")
    public record ComesBack(At<Server> server, @In("keys") int key) implements Reachable {
        @Override
        public boolean holds() {
            var account = server.state().accounts().get(key);
            return server.id().index() == 0 && account.here() && account.moves() > 0;
        }
    }

    /// All accounts can move in one packet.
    @When("hasRanges")
    public record WholeRangeMoves(Packet<Move> move, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return move.message().accounts().size() == bounds.accounts();
        }
    }

    /// The last account can move to the second server while the first account stays behind.
    @When("hasRanges")
    public record RangeSplits(Hosts<Server> servers) implements Reachable {
        @Override
        public boolean holds() {
            var first = servers.all().get(0).state().accounts().getFirst();
            var last = servers.all().get(1).state().accounts().getLast();
            return first.here() && first.moves() == 0 && last.here();
        }
    }

    /// If all packets arrive, each account completes its moves and contains every payment, and the
    /// last payment is acknowledged.
    public record EveryAccountSettles(
            Hosts<Server> servers, Packets<Paid> paid, @In("keys") int key, Bounds bounds)
            implements EventuallyAlways {
        @Override
        public boolean holds() {
            int all = bounds.payments();
            var settled = new Account(true, all, all, bounds.moves());
            return servers.states().anyMatch(it -> it.accounts().get(key).equals(settled))
                    && paid.stream()
                            .filter(it -> it.destination().index() == key)
                            .anyMatch(it -> it.message().number() == all);
        }
    }

    /// Draws a server's record of each account, highlighted if it is the owner.
    public record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            int accounts = server.state().accounts().size();
            return column(IntStream.range(0, accounts).mapToObj(this::account).toList());
        }

        private Shape account(int key) {
            var account = server.state().accounts().get(key);
            var status = account.here() ? "balance " + account.balance() : "not here";
            return box("account " + key + ": " + status + "\nmoves: " + account.moves())
                    .colour(account.here())
                    .strong(account.here());
        }
    }

    /// Draws a customer with its current payment.
    public record CustomerPicture(At<Customer> customer) implements Picture {
        @Override
        public Shape shape() {
            return box("payment " + customer.state().payment());
        }
    }
}
