import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A box office sells seats to guests, who may return them. Each packet arrives once, in any order.
///
/// This protocol is correct. Write its claims in Claims.java.
public final class Theatre implements Protocol<Theatre.Bounds>, Claims {

    /// @param asks the maximum number of requests per guest
    record Bounds(
            @Default("2") @Range(min = 1, max = 4) int guests,
            @Default("2") @Range(min = 1, max = 3) int seats,
            @Default("2") @Range(min = 1, max = 3) int asks) {

        List<Integer> numbers() {
            return range(0, seats - 1);
        }
    }

    /// @param sold the owner of each seat, if it is sold
    record Office(List<Optional<HostId>> sold) {}

    /// @param asked the number of requests that it has made
    /// @param waits whether it is waiting for an answer
    /// @param seat the seat that it has
    record Guest(int asked, boolean waits, Optional<Integer> seat) {}

    /// Requests a seat.
    record Ask(int seat) implements Message {}

    /// Confirms the sale of a seat.
    record Sold(int seat) implements Message {}

    /// Rejects a request.
    record Refused() implements Message {}

    /// Returns a seat.
    record Back(int seat) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Office.class,
                        1,
                        _ ->
                                Outcome.to(
                                        new Office(
                                                Collections.nCopies(
                                                        bounds.seats(), Optional.empty()))))
                .hosts(
                        Guest.class,
                        bounds.guests(),
                        _ -> Outcome.to(new Guest(0, false, Optional.empty())))
                .over(Network.UNORDERED)
                .mayStop();
    }

    record AskForSeat(@In("numbers") int seat) implements HostAction<Guest> {
        @Override
        public Outcome<Guest> step(Guest self, Local at) {
            if (self.waits()) return skip("is waiting for an answer");
            if (self.seat().isPresent()) return skip("has a seat");
            return to(new Guest(self.asked() + 1, true, Optional.empty()))
                    .send(at.host(Office.class), new Ask(seat));
        }
    }

    record Sell() implements Receive<Office, Ask> {
        @Override
        public Outcome<Office> step(Office self, Packet<Ask> in, Local at) {
            int seat = in.message().seat();
            if (self.sold().get(seat).isPresent()) return to(self).send(in.source(), new Refused());
            return to(with(self, seat, Optional.of(in.source()))).send(in.source(), new Sold(seat));
        }
    }

    record TakeSeat() implements Receive<Guest, Sold> {
        @Override
        public Outcome<Guest> step(Guest self, Packet<Sold> in, Local at) {
            return to(new Guest(self.asked(), false, Optional.of(in.message().seat())));
        }
    }

    record HearRefusal() implements Receive<Guest, Refused> {
        @Override
        public Outcome<Guest> step(Guest self, Packet<Refused> in, Local at) {
            return to(new Guest(self.asked(), false, Optional.empty()));
        }
    }

    record GiveBack() implements HostAction<Guest> {
        @Override
        public Outcome<Guest> step(Guest self, Local at) {
            if (self.seat().isEmpty()) return skip("has no seat");
            return to(new Guest(self.asked(), false, Optional.empty()))
                    .send(at.host(Office.class), new Back(self.seat().get()));
        }
    }

    record TakeBack() implements Receive<Office, Back> {
        @Override
        public Outcome<Office> step(Office self, Packet<Back> in, Local at) {
            return to(with(self, in.message().seat(), Optional.empty()));
        }
    }

    private static Office with(Office office, int seat, Optional<HostId> guest) {
        return new Office(replace(office.sold(), seat, guest));
    }

    /// Limits the requests per guest, which keeps the search finite.
    record FewAsks(AskForSeat action, Change<Guest> guest, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return guest.before().asked() < bounds.asks();
        }
    }

    /// Draws the office with the owner of each seat.
    record OfficePicture(At<Office> office) implements Picture {
        @Override
        public Shape shape() {
            int seats = office.state().sold().size();
            return column(IntStream.range(0, seats).mapToObj(this::seat).toList());
        }

        private Shape seat(int number) {
            var owner = office.state().sold().get(number);
            return box("seat " + number + ": " + owner.map(HostId::toString).orElse("free"))
                    .strong(owner.isPresent());
        }
    }

    /// Draws a guest with its seat.
    record GuestPicture(At<Guest> guest) implements Picture {
        @Override
        public Shape shape() {
            var state = guest.state();
            var seat = state.seat().map(number -> "seat " + number).orElse("no seat");
            return box(state.waits() ? seat + ", waiting" : seat).strong(state.seat().isPresent());
        }
    }
}
