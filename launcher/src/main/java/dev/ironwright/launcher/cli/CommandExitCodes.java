package dev.ironwright.launcher.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The exit codes that have a particular meaning for one command, for its help.
final class CommandExitCodes {

    /// Each line has the commands, the exit code and its meaning.
    private static final String TABLE =
            """
            check liveness resume | 0 | the claims hold, or the verdict matches --expect
            check liveness resume | 78 | the search stopped at a limit, or the result is in doubt
            check liveness resume | 150 | the model is invalid, unless --expect is error
            simulate | 78 | nothing was found; with --expect holds-within, the status is 0
            prove | 0 | proved, which also matches --expect proved-assuming-contracts
            prove | 16 | violated, not-inductive or broken-contract
            prove | 78 | unknown or conditional, or the proof is in doubt
            prove | 151 | unsupported: the prover rejects a construct
            prove | 153 | the solver is unavailable
            induct infer | 16 | not-inductive, which includes a violated property
            induct infer | 78 | unknown, or the result is in doubt
            mutate | 0 | the mutants were tested, whatever the score
            mutate | 78 | the score is in doubt, or the original model was not fully checked
            grade | 0 | every level was graded, whatever the points
            grade | 78 | a level was not graded
            states | 0 | the diagram is complete, even if a claim is violated
            states | 78 | the search stopped at a limit, so the diagram may be incomplete
            trace | 17 | the model does not allow the trace
            trace | 78 | there is no model to replay the trace on
            scenario | 17 | the replay failed
            scenario | 18 | the requested continuation does not exist
            scenario | 78 | a question is open, or the search stopped at a limit
            reduce | 10 | refused: the log violates a rule
            conform | 17 | the model does not allow a logged step
            conform | 78 | the replay is inconclusive, or the result is in doubt
            generate | 0 | the project was written, even if the search stopped at a limit
            generate | 17 | the code differs from the model
            generate | 19 | a requirement is not met, or the verdict does not match --expect
            generate | 75 | the model or a simulated server failed
            generate | 78 | the result is in doubt
            cluster | 153 | the operation failed, or status found a problem
            """;

    private CommandExitCodes() {}

    /// Returns the meanings by exit code.
    static Map<String, String> of(String commandName) {
        var meanings = new LinkedHashMap<String, String>();
        TABLE.lines()
                .map(line -> line.split(" \\| ", 3))
                .filter(cells -> List.of(cells[0].split(" ", -1)).contains(commandName))
                .forEach(cells -> meanings.put(cells[1], cells[2]));
        return meanings;
    }
}
