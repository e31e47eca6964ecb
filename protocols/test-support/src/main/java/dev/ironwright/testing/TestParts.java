package dev.ironwright.testing;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Runs only a part of each test class. With `-Dtests.part=2/5`, that is its second test and every
/// fifth after it. Each invocation of a parameterized test counts as a test.
///
/// JUnit registers this extension automatically.
public final class TestParts implements ExecutionCondition {
    static final String PART_PROPERTY = "tests.part";

    private static final Pattern PART = Pattern.compile("([1-9]\\d*)/([1-9]\\d*)");
    private static final Pattern TEST_ID =
            Pattern.compile(".*/\\[(method|test-template-invocation):[^/]*");

    private final Map<Class<?>, Integer> testCounts = new ConcurrentHashMap<>();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        var text = context.getConfigurationParameter(PART_PROPERTY).orElse("1/1");
        var part = PART.matcher(text);
        if (!part.matches() || Integer.parseInt(part.group(1)) > Integer.parseInt(part.group(2))) {
            throw new IllegalArgumentException(
                    "-D" + PART_PROPERTY + " must be like 2/5, but is " + text);
        }
        if (!TEST_ID.matcher(context.getUniqueId()).matches()) {
            return ConditionEvaluationResult.enabled("contains tests");
        }
        int index = testCounts.merge(context.getRequiredTestClass(), 1, Integer::sum) - 1;
        return index % Integer.parseInt(part.group(2)) + 1 == Integer.parseInt(part.group(1))
                ? ConditionEvaluationResult.enabled("in part " + text)
                : ConditionEvaluationResult.disabled("not in part " + text);
    }
}
