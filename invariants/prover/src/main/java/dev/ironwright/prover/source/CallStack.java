package dev.ironwright.prover.source;

import com.sun.source.tree.Tree;

import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Remedies;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Limits the depth of inlining, and rejects the recursive code that exceeds it.
final class CallStack {
    private static final int MAX_DEPTH = 40;

    /// Unwinds to the outermost call of a recursive body. To recover at each level instead,
    /// as [Rejections] would, takes exponential time.
    private static final class Unwinding extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int targetDepth;

        Unwinding(int targetDepth) {
            super(null, null, false, false);
            this.targetDepth = targetDepth;
        }
    }

    private final SourceIndex sources;
    private final List<Tree> activeBodies = new ArrayList<>();

    /// The code that the search for further rejections does not expand again.
    private final Set<Tree> rejectedCode = new HashSet<>();

    /// The length of the chain of lambdas, each created by the previous, up to the running one.
    private int lambdaDepth;

    CallStack(SourceIndex sources) {
        this.sources = sources;
    }

    /// Evaluates the body of a method or a lambda.
    Value enter(Tree body, Supplier<Value> evaluation) {
        if (rejectedCode.contains(body)) {
            throw reject(body);
        }
        int depth = activeBodies.size();
        if (depth >= MAX_DEPTH) {
            throw new Unwinding(activeBodies.indexOf(mostRepeatedBody()));
        }
        activeBodies.add(body);
        try {
            return evaluation.get();
        } catch (Unwinding e) {
            throw e.targetDepth == depth ? reject(body) : e;
        } finally {
            activeBodies.removeLast();
        }
    }

    private Tree mostRepeatedBody() {
        return Collections.max(
                activeBodies,
                Comparator.comparingInt(it -> Collections.frequency(activeBodies, it)));
    }

    /// Guards a lambda. A stream calls it after its creator has returned, so recursion through
    /// it does not deepen the stack.
    Function<List<Value>, Value> guardLambda(Tree declaration, Function<List<Value>, Value> body) {
        int depth = lambdaDepth + 1;
        if (depth > MAX_DEPTH || rejectedCode.contains(declaration)) {
            throw reject(declaration);
        }
        return arguments -> {
            int callerDepth = lambdaDepth;
            lambdaDepth = depth;
            try {
                return body.apply(arguments);
            } finally {
                lambdaDepth = callerDepth;
            }
        };
    }

    private UnsupportedConstructException reject(Tree code) {
        if (Rejections.areCollected()) {
            rejectedCode.add(code);
        }
        return sources.locate(
                new UnsupportedConstructException("recursion", Remedies.OPAQUE_METHOD), code);
    }
}
