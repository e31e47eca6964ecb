package dev.ironwright.protocols.generator.internal.merge;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import javax.lang.model.SourceVersion;

/// Java text as a list of tokens, of which the last is empty.
///
/// @param trivia the whitespace and comments before each token
record Code(List<String> tokens, List<String> trivia) {

    private static final Set<String> STATEMENT_ENDS = Set.of(";", "{", "}");

    static Code of(String text) {
        var tokens = new ArrayList<String>();
        var trivia = new ArrayList<String>();
        int offset = 0;
        for (var token : Tokens.significant(text)) {
            tokens.add(token.text());
            trivia.add(text.substring(offset, token.begin()));
            offset = token.end();
        }
        tokens.add("");
        trivia.add(text.substring(offset));
        return new Code(tokens, trivia);
    }

    /// Returns the changed ranges of tokens. Statements are aligned first, so that the
    /// punctuation of unrelated statements is not mistaken for common code.
    List<Hunk> changesTo(Code other) {
        var oldStatements = statements();
        var newStatements = other.statements();
        var changes = new ArrayList<Hunk>();
        for (var hunk : Hunk.between(oldStatements, newStatements)) {
            int oldBegin = tokenCount(oldStatements, hunk.oldBegin());
            int newBegin = tokenCount(newStatements, hunk.newBegin());
            int oldEnd = tokenCount(oldStatements, hunk.oldEnd());
            int newEnd = tokenCount(newStatements, hunk.newEnd());
            if (hunk.oldSize() == hunk.newSize()) {
                Hunk.between(
                                tokens.subList(oldBegin, oldEnd),
                                other.tokens.subList(newBegin, newEnd))
                        .forEach(change -> changes.add(change.shiftedBy(oldBegin, newBegin)));
            } else {
                changes.add(new Hunk(oldBegin, oldEnd, newBegin, newEnd));
            }
        }
        return changes;
    }

    private List<List<String>> statements() {
        var statements = new ArrayList<List<String>>();
        int begin = 0;
        for (int end = 1; end < tokens.size(); end++) {
            if (STATEMENT_ENDS.contains(tokens.get(end - 1)) || end == tokens.size() - 1) {
                statements.add(tokens.subList(begin, end));
                begin = end;
            }
        }
        return statements;
    }

    private static int tokenCount(List<List<String>> statements, int statementCount) {
        return statements.stream().limit(statementCount).mapToInt(List::size).sum();
    }

    /// Returns the share of tokens that both texts have in common, from 0 to 1.
    double similarityTo(Code other) {
        double changed =
                Hunk.between(tokens, other.tokens).stream()
                        .mapToInt(hunk -> hunk.oldSize() + hunk.newSize())
                        .sum();
        return 1 - changed / (tokens.size() + other.tokens.size());
    }

    /// Returns the string literals that give the reason for a disabled action.
    List<String> reasons() {
        return select(this::isReason);
    }

    /// Returns the names that may be local variables.
    List<String> variables() {
        return select(this::mayBeVariable);
    }

    String withReasons(Map<String, String> replacements) {
        return replace(this::isReason, replacements);
    }

    String withVariables(Map<String, String> replacements) {
        return replace(this::mayBeVariable, replacements);
    }

    private boolean isReason(int index) {
        return index >= 2
                && tokens.get(index).startsWith("\"")
                && Set.of("skip", "skipped").contains(tokens.get(index - 2));
    }

    private boolean mayBeVariable(int index) {
        boolean isQualified = index > 0 && Set.of(".", "::").contains(tokens.get(index - 1));
        return SourceVersion.isName(tokens.get(index))
                && !isQualified
                && !tokens.get(index + 1).equals("(");
    }

    private List<String> select(IntPredicate isSelected) {
        return IntStream.range(0, tokens.size()).filter(isSelected).mapToObj(tokens::get).toList();
    }

    private String replace(IntPredicate isSelected, Map<String, String> replacements) {
        var text = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            text.append(trivia.get(i))
                    .append(isSelected.test(i) ? replacements.getOrDefault(token, token) : token);
        }
        return text.toString();
    }
}
