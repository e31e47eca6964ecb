package dev.ironwright.invariants.induction.lemma;

/// The forms of a comparison and of its negation, and the cost of using each.
record ComparisonForm(
        Term.ExpressionText positiveText,
        Term.ExpressionText negativeText,
        int positiveCost,
        int negativeCost) {

    /// A comparison whose Java code is readable enough for a comment.
    static ComparisonForm infix(
            String leftOperand,
            String operator,
            String negatedOperator,
            String rightOperand,
            int positiveCost,
            int negativeCost) {
        var positiveCode = leftOperand + " " + operator + " " + rightOperand;
        var negativeCode = leftOperand + " " + negatedOperator + " " + rightOperand;
        return new ComparisonForm(
                new Term.ExpressionText(positiveCode, positiveCode),
                new Term.ExpressionText(negativeCode, negativeCode),
                positiveCost,
                negativeCost);
    }

    static ComparisonForm methodCall(
            String javaCode,
            String positiveDescription,
            String negativeDescription,
            int positiveCost,
            int negativeCost) {
        return new ComparisonForm(
                new Term.ExpressionText(javaCode, positiveDescription),
                new Term.ExpressionText("!" + javaCode, negativeDescription),
                positiveCost,
                negativeCost);
    }

    ComparisonForm withJavaCode(String positiveCode, String negativeCode) {
        return new ComparisonForm(
                new Term.ExpressionText(positiveCode, positiveText.commentText()),
                new Term.ExpressionText(negativeCode, negativeText.commentText()),
                positiveCost,
                negativeCost);
    }
}
