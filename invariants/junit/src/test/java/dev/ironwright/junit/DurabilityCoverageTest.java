package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.AssertionFailedError;

import java.util.List;
import java.util.Map;

class DurabilityCoverageTest {

    /// A durable register, in which every state can be reached from every other.
    public static final class Register implements Protocol<Register.Bounds> {
        record Bounds() {}

        enum Color {
            RED,
            GREEN,
            BLUE
        }

        record Cell(Color color) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Cell.class, 1, _ -> Outcome.to(new Cell(Color.RED)))
                    .faults(new Faults().crashes(Cell.class, 1, cell -> cell));
        }

        record Write(Color color) implements HostAction<Cell> {
            @Override
            public Outcome<Cell> step(Cell self, Local at) {
                return to(new Cell(color));
            }
        }
    }

    /// Does not persist one particular change.
    private static final class ForgetfulDriver implements Driver {
        private final List<Register.Color> lostChange;
        private Register.Color inMemory = Register.Color.RED;
        private Register.Color onDisk = Register.Color.RED;

        ForgetfulDriver(List<Register.Color> lostChange) {
            this.lostChange = lostChange;
        }

        @Override
        public void perform(HostId host, Action<?> action) {
            var color = ((Register.Write) action).color();
            onDisk = lostChange.equals(List.of(inMemory, color)) ? onDisk : color;
            inMemory = color;
        }

        @Override
        public void inject(Step step) {
            inMemory = onDisk;
        }

        @Override
        public Map<String, ?> observe(HostId host) {
            return Map.of("color", inMemory);
        }
    }

    @ParameterizedTest
    @CsvSource({"GREEN, RED", "GREEN, BLUE", "BLUE, RED", "BLUE, GREEN"})
    void changeThatIsNotPersistedIsFoundWithoutRandomWalks(Register.Color from, Register.Color to) {
        var bounds = new Register.Bounds();
        var check =
                ImplementationCheck.of(
                                new Register(), bounds, _ -> new ForgetfulDriver(List.of(from, to)))
                        .walks(bounds, 1, 1);
        var message = assertThrows(AssertionFailedError.class, check::run).getMessage();
        assertTrue(message.contains("after 4 steps: cell0.color is " + from), message);
    }
}
