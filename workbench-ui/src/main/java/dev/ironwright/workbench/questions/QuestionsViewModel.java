package dev.ironwright.workbench.questions;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/// Queues modal confirmation dialogs and presents them one at a time.
public final class QuestionsViewModel {

    /// The contents of a confirmation dialog. Cancelling is always possible and has no effect.
    ///
    /// @param answers the buttons, most likely choice first
    public record Question(String title, String text, List<Answer> answers) {
        public Question {
            answers = List.copyOf(answers);
        }
    }

    /// A dialog button and its action.
    ///
    /// @param destructive whether the action discards data
    public record Answer(String label, boolean destructive, Runnable action) {

        public static Answer safe(String label, Runnable action) {
            return new Answer(label, false, action);
        }

        public static Answer destructive(String label, Runnable action) {
            return new Answer(label, true, action);
        }
    }

    private final ReadOnlyObjectWrapper<Optional<Question>> question =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final Queue<Question> queuedQuestions = new ArrayDeque<>();

    /// The question that waits for its answer.
    public ReadOnlyObjectProperty<Optional<Question>> questionProperty() {
        return question.getReadOnlyProperty();
    }

    /// Shows a dialog after all earlier ones are closed.
    public void show(Question newQuestion) {
        if (question.get().isEmpty()) {
            question.set(Optional.of(newQuestion));
        } else if (!question.get().get().title().equals(newQuestion.title())) {
            queuedQuestions.add(newQuestion);
        }
    }

    /// Closes the dialog, and runs the chosen button's action.
    public void answer(Answer chosenAnswer) {
        question.set(Optional.empty());
        chosenAnswer.action().run();
        showNext();
    }

    /// Closes the dialog without running any action.
    public void cancel() {
        question.set(Optional.empty());
        showNext();
    }

    private void showNext() {
        if (question.get().isEmpty()) {
            question.set(Optional.ofNullable(queuedQuestions.poll()));
        }
    }
}
