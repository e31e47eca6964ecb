package service;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.service.CommandFailedException;
import ironrsl.IronRslService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.pcollections.TreePMap;

public final class Main {
    public static void main(String[] args) throws Exception {
        var service = IronRslService.of(new Bank(TreePMap.empty()));
        if (args.length != 1 || !args[0].startsWith("replica")) service.runCommand(args); // status, backup and so on
        try (var node = service.start(Path.of("cluster.conf"), args[0])) {
            var exit = node.failure().thenRun(() -> System.exit(1));
            node.onLeadership(it -> IO.println(it.isLeader() ? "leading in term " + it.term() : "following"));
            for (String line; (line = IO.readln()) != null; ) {
                var words = line.strip().split("\\s+");
                try {
                    if (line.isBlank()) IO.println(node.machine().balances() + ", " + node.health());
                    else if (words.length == 1) IO.println(node.submit(new Bank.Balance(words[0])));
                    else IO.println(node.submit(new Bank.Deposit(words[0], Long.parseLong(words[1]))));
                } catch (CommandFailedException | TimeoutException | NumberFormatException e) {
                    IO.println("error: " + e.getMessage());
                }
            }
            exit.join(); // Keeps serving without input.
        } catch (BadConfigurationException | IOException e) {
            System.err.println("cannot start: " + e.getMessage());
            System.exit(1);
        }
    }
}
