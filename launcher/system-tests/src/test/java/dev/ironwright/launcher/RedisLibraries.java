package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.SetArgs;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

import java.util.Arrays;

/// Exercises a Redis listener with the Java client libraries.
final class RedisLibraries {

    private RedisLibraries() {}

    static void assertJedisWorks(int port) {
        try (var jedis = new Jedis("127.0.0.1", port, 60_000)) {
            assertEquals("OK", jedis.set("jedis", "1", SetParams.setParams().nx()));
            assertNull(jedis.set("jedis", "5", SetParams.setParams().nx()));
            try (var transaction = jedis.multi()) {
                transaction.incrBy("jedis", 2);
                transaction.mget("jedis", "absent");
                assertEquals(Arrays.asList(3L, Arrays.asList("3", null)), transaction.exec());
            }
            assertEquals("3", jedis.getDel("jedis"));
        }
    }

    static void assertLettuceWorks(int port) {
        try (var client = RedisClient.create("redis://127.0.0.1:" + port);
                var connection = client.connect()) {
            var redis = connection.sync();
            long connectionId = redis.clientId();
            assertTrue(redis.info().contains("loading:0"));
            assertNull(redis.set("lettuce", "1", SetArgs.Builder.xx()));
            redis.multi();
            redis.incr("lettuce");
            redis.ping();
            redis.get("absent");
            assertEquals(Arrays.asList(1L, "PONG", null), redis.exec().stream().toList());
            redis.multi();
            redis.expire("lettuce", 5);
            redis.incr("lettuce");
            var error = assertThrows(RedisCommandExecutionException.class, redis::exec);
            assertTrue(error.getMessage().startsWith("EXECABORT"), error::toString);
            assertEquals("1", redis.getdel("lettuce"));
            assertEquals(connectionId, redis.clientId());
        }
    }
}
