package dev.ironwright.workbench.questions;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/// Queues modal confirmation dialogs and presents them one at a time.
public final class ConfirmationViewModel {

    /// The contents of a confirmation dialog. Cancelling is always possible and has no effect.
    ///
    /// @param choices the buttons, most likely choice first
    public record Confirmation(String title, String text, List<DialogChoice> choices) {
        public Confirmation {
            choices = List.copyOf(choices);
        }
    }

    /// A dialog button and its action.
    ///
    /// @param isDestructive whether the action discards data
    public record DialogChoice(String label, boolean isDestructive, Runnable action) {

        public static DialogChoice nonDestructive(String label, Runnable action) {
            return new DialogChoice(label, false, action);
        }

        public static DialogChoice destructive(String label, Runnable action) {
            return new DialogChoice(label, true, action);
        }
    }

    private final ReadOnlyObjectWrapper<Optional<Confirmation>> currentConfirmation =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final Queue<Confirmation> queuedConfirmations = new ArrayDeque<>();

    /// The question that waits for its answer.
    public ReadOnlyObjectProperty<Optional<Confirmation>> confirmationProperty() {
        return currentConfirmation.getReadOnlyProperty();
    }

    /// Shows a dialog after all earlier ones are closed.
    public void showDialog(Confirmation newConfirmation) {
        if (currentConfirmation.get().isEmpty()) {
            currentConfirmation.set(Optional.of(newConfirmation));
        } else if (!currentConfirmation.get().get().title().equals(newConfirmation.title())) {
            queuedConfirmations.add(newConfirmation);
        }
    }

    /// Closes the dialog, and runs the chosen button's action.
    public void choose(DialogChoice choice) {
        currentConfirmation.set(Optional.empty());
        choice.action().run();
        showNextDialog();
    }

    /// Closes the dialog without running any action.
    public void cancel() {
        currentConfirmation.set(Optional.empty());
        showNextDialog();
    }

    private void showNextDialog() {
        if (currentConfirmation.get().isEmpty()) {
            currentConfirmation.set(Optional.ofNullable(queuedConfirmations.poll()));
        }
    }
}
