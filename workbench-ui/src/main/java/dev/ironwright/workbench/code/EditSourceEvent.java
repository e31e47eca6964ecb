package dev.ironwright.workbench.code;

import dev.ironwright.protocols.loader.SourceFile;

import javafx.event.Event;
import javafx.event.EventType;

/// A request from a read-only view of the model's code to show one of its lines in the editor.
@SuppressWarnings("serial") // Events are never serialized.
public final class EditSourceEvent extends Event {

    public static final EventType<EditSourceEvent> TYPE = new EventType<>("EDIT_SOURCE");

    private final SourceFile file;
    private final int line;

    /// @param file the version of the file that the view shows
    /// @param line the 1-based line in that version
    public EditSourceEvent(SourceFile file, int line) {
        super(TYPE);
        this.file = file;
        this.line = line;
    }

    public SourceFile file() {
        return file;
    }

    public int line() {
        return line;
    }
}
