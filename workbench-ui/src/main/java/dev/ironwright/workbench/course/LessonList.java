package dev.ironwright.workbench.course;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.CourseService.Lesson;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Consumer;

/// The start page's section that lists the lessons and their labs in two columns.
public final class LessonList extends VBox {

    private final Consumer<String> onPresent;
    private final Consumer<Lesson> onOpenLab;

    /// @param onPresent presents one of [Lesson#presentedNames]
    public LessonList(
            ObservableValue<List<Lesson>> lessons,
            Consumer<String> onPresent,
            Consumer<Lesson> onOpenLab) {
        super(8);
        this.onPresent = onPresent;
        this.onOpenLab = onOpenLab;
        var heading = new Label("Teach or take the course");
        heading.getStyleClass().add("start-heading");
        var hint = new Label("Present a lesson, or solve its lab in your own copy and grade it.");
        hint.getStyleClass().add("quiet");
        var grid = new GridPane(24, 0);
        var halfWidth = new ColumnConstraints();
        halfWidth.setPercentWidth(50);
        grid.getColumnConstraints().addAll(halfWidth, halfWidth);
        getChildren().addAll(new VBox(2, heading, hint), grid);
        lessons.subscribe(allLessons -> {
            Panes.setShown(this, !allLessons.isEmpty());
            grid.getChildren().clear();
            int rowCount = Math.ceilDiv(allLessons.size(), 2);
            for (int i = 0; i < allLessons.size(); i++) {
                grid.add(createRow(allLessons.get(i)), i / rowCount, i % rowCount);
            }
        });
    }

    private HBox createRow(Lesson lesson) {
        var row = new HBox(new Label(lesson.title()), Panes.spacer());
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add("lesson");
        for (int i = 0; i < lesson.presentedNames().size(); i++) {
            var presentedName = lesson.presentedNames().get(i);
            var text = i == 0 ? "Present" : "Part " + (i + 1);
            var presentLink = createLink(lesson, text, () -> onPresent.accept(presentedName));
            presentLink.setId("lesson-" + lesson.name() + (i == 0 ? "" : "-" + (i + 1)));
            row.getChildren().add(presentLink);
        }
        var labLink = createLink(lesson, "Lab", () -> onOpenLab.accept(lesson));
        labLink.setId("lab-" + lesson.name());
        labLink.setVisible(lesson.hasLab());
        row.getChildren().add(labLink);
        return row;
    }

    private static Button createLink(Lesson lesson, String text, Runnable action) {
        var link = Buttons.linkButton(text, action);
        link.setAccessibleText(text + ": " + lesson.title());
        return link;
    }
}
