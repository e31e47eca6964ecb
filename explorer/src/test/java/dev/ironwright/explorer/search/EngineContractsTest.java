package dev.ironwright.explorer.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;

class EngineContractsTest {

    record Bounds() {}

    record Counter(int n) {}

    static final class Toggle implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Flip() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter(1 - self.n));
            }
        }
    }

    private final Tables tables = new Tables(Model.of(Toggle.class).within(new Bounds()));

    @Test
    void cachedTransitionInputsMatchTheSourceStateButNotTheSuccessorState() {
        var state = tables.initial().getFirst();
        var rows = new Row[tables.rowsAtMost()];
        assertEquals(1, tables.rowsOf(state, rows));
        var enabled = new EnabledTransitions();
        enabled.addGroup(rows[0].alone());
        var successor = new Arrival(tables.width());
        tables.apply(state, rows[0], 0, successor);

        assertTrue(CachedInputVerifier.inputsMatchState(tables, state, enabled));
        assertFalse(CachedInputVerifier.inputsMatchState(tables, successor.state(), enabled));
    }

    record Note() implements Message {}

    @Test
    void publicApiMethodsDoNotRequireCallerToHoldTablesLock() {
        tables.journal().begin();
        var channel = tables.channel(0, 0);
        int content = channel.contentOf(List.of(new Note()));

        assertTrue(channel.carries(Note.class));
        assertEquals(0, channel.without(content, 0));
        assertEquals(content, channel.computeAfterSending(0, channel.bundle(List.of(new Note()))));
        assertTrue(tables.journal().drain().isEmpty());
    }
}
