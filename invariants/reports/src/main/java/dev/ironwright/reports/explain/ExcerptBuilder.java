package dev.ironwright.reports.explain;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.explain.Explanation.Excerpt;
import dev.ironwright.reports.explain.Explanation.Line;
import dev.ironwright.reports.explain.Explanation.Link;
import dev.ironwright.reports.explain.Explanation.Note;
import dev.ironwright.reports.explain.Explanation.Range;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Annotates the source of a method with the path and the values of one of its calls.
final class ExcerptBuilder {
    private static final Pattern LINE_BREAK = Pattern.compile("\r\n|\r|\n");

    /// Longer arguments are usually whole states, which the trace shows anyway.
    private static final int MAX_ARGUMENT_LENGTH = 80;

    private final Site method;
    private final List<Site> allSites;
    private final List<Evaluation> evaluations;
    private final List<String> lineTexts;
    private final int[] lineStarts;
    private final BitSet taken = new BitSet();
    private final ListMultimap<Integer, Note> notesByLine = ArrayListMultimap.create();

    /// @param call a call in which each site has at most one evaluation
    ExcerptBuilder(Evaluation call, List<Site> allSites) {
        this.allSites = allSites;
        method = call.site;
        evaluations = call.withinMethod();
        lineTexts = method.file().lines();
        var lineEnds =
                LINE_BREAK.matcher(method.file().text()).results().mapToInt(MatchResult::end);
        lineStarts = IntStream.concat(IntStream.of(0), lineEnds).toArray();
        markPath();
        evaluations.stream()
                .filter(it -> method.contains(it.site))
                .sorted(Comparator.comparingInt(it -> it.order))
                .forEach(this::addNotes);
    }

    /// Returns the method alone.
    Excerpt build() {
        return excerpt(
                method.label(),
                IntStream.rangeClosed(lineAt(method.start()), lineAt(method.end())));
    }

    Excerpt buildWithoutNotes() {
        notesByLine.clear();
        return build();
    }

    /// Returns the method within its record, without the record's other methods. Returns the
    /// method alone if it is inherited.
    Excerpt buildWithin(String name, Span declaration) {
        int first = lineAt(method.start());
        int last = lineAt(method.end());
        if (!declaration.file().equals(method.file())
                || first < declaration.firstLine()
                || last > declaration.lastLine()) {
            return build();
        }
        int firstMethodLine =
                allSites.stream()
                        .filter(it ->
                                it.kind() == Site.Kind.METHOD && it.file().equals(method.file()))
                        .mapToInt(it -> lineAt(it.start()))
                        .filter(line -> line >= declaration.firstLine())
                        .min()
                        .orElse(first);
        IntPredicate isShown =
                line ->
                        line < firstMethodLine
                                || line >= first && line <= last
                                || line == declaration.lastLine();
        return excerpt(
                name,
                IntStream.rangeClosed(declaration.firstLine(), declaration.lastLine())
                        .filter(isShown));
    }

    private Excerpt excerpt(String name, IntStream lineNumbers) {
        return new Excerpt(name, method.file(), lineNumbers.mapToObj(this::line).toList());
    }

    private int lineAt(int offset) {
        int index = Arrays.binarySearch(lineStarts, offset);
        return index >= 0 ? index + 1 : -index - 1;
    }

    /// Marks each character whose innermost optional site was reached.
    private void markPath() {
        var reached = evaluations.stream().map(it -> it.site).collect(Collectors.toSet());
        allSites.stream()
                .filter(it -> it.isOptional() && method.contains(it))
                .sorted(Comparator.comparingInt(it -> it.start() - it.end()))
                .forEach(it -> taken.set(it.start(), it.end(), reached.contains(it)));
    }

    private Line line(int number) {
        var text = lineTexts.get(number - 1);
        int offset = lineStarts[number - 1];
        var columns = taken.get(offset, offset + text.length());
        var ranges = new ArrayList<Range>();
        int start = columns.nextSetBit(0);
        while (start >= 0) {
            int end = columns.nextClearBit(start);
            var code = text.substring(start, end);
            // Punctuation and comments between skipped parts do not count as executed.
            if (code.chars().anyMatch(Character::isLetterOrDigit)
                    && !code.strip().startsWith("//")) {
                ranges.add(
                        new Range(
                                end - code.stripLeading().length(),
                                start + code.stripTrailing().length()));
            }
            start = columns.nextSetBit(end);
        }
        return new Line(number, text, List.copyOf(ranges), List.copyOf(notesByLine.get(number)));
    }

    private void addNotes(Evaluation evaluation) {
        var site = evaluation.site;
        var notes = notesByLine.get(lineAt(site.end()));
        if (site.isFrame()) {
            addVariables(evaluation);
        } else if (site.isCondition() && evaluation.result != null) {
            notes.add(conditionNote(evaluation));
        } else if (site.kind() == Site.Kind.VALUE) {
            evaluation.values.stream()
                    .filter(it -> !isShownByCondition(it))
                    .forEach(it ->
                            notes.add(
                                    new Note(
                                            it.getKey(),
                                            it.getValue(),
                                            false,
                                            "",
                                            linksOf(evaluation))));
        }
    }

    private static Note conditionNote(Evaluation condition) {
        var label = condition.site.label();
        var result = String.valueOf(condition.result);
        var operands = Values.filter(condition.children, it -> it.site.kind() == Site.Kind.OPERAND);
        var detail = join(operands.stream().flatMap(it -> it.values.stream()));
        var links = new ArrayList<Link>();
        operands.forEach(it -> links.addAll(linksOf(it)));
        var origins = condition.origins.getOrDefault(label, List.of());
        if (!origins.isEmpty()) {
            links.add(new Link(label + " is " + result, origins));
        }
        return new Note(label, result, true, detail, List.copyOf(links));
    }

    private static List<Link> linksOf(Evaluation evaluation) {
        return evaluation.values.stream()
                .map(it ->
                        new Link(
                                join(Stream.of(it)),
                                evaluation.origins.getOrDefault(it.getKey(), List.of())))
                .filter(it -> !it.origins().isEmpty())
                .toList();
    }

    private void addVariables(Evaluation frame) {
        boolean isMethod = frame.site.kind() == Site.Kind.METHOD;
        if (frame.site.kind() == Site.Kind.LAMBDA && frame.children.isEmpty()) {
            return;
        }
        var variables = join(frame.values.stream().filter(it -> !isMethod || isInformative(it)));
        int line =
                lineAt(
                        isMethod
                                ? method.file().text().indexOf('{', method.start())
                                : frame.site.start());
        if (!variables.isEmpty()) {
            notesByLine.put(
                    line,
                    new Note(
                            "",
                            variables,
                            false,
                            frame.repetition,
                            linksOf(frame),
                            frame.iteration));
        } else if (!frame.repetition.isEmpty()) {
            notesByLine.put(
                    line, new Note("", frame.repetition, false, "", List.of(), frame.iteration));
        }
    }

    private boolean isInformative(Map.Entry<String, String> argument) {
        return argument.getValue().length() <= MAX_ARGUMENT_LENGTH && !isShownByCondition(argument);
    }

    private boolean isShownByCondition(Map.Entry<String, String> variable) {
        return evaluations.stream()
                .anyMatch(it ->
                        it.site.isCondition()
                                ? variable.equals(
                                        Map.entry(it.site.label(), String.valueOf(it.result)))
                                : it.site.kind() == Site.Kind.OPERAND
                                        && it.values.contains(variable));
    }

    private static String join(Stream<Map.Entry<String, String>> values) {
        return values.map(it -> it.getKey() + " = " + it.getValue())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
