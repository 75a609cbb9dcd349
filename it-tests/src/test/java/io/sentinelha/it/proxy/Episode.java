package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.until;
import static io.sentinelha.it.proxy.ScriptedClient.CLOSED;
import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.info;
import static io.sentinelha.resp.client.RespClient.text;

import io.sentinelha.resp.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Something that a client does or suffers in a {@link Conversation}. Where the manual allows two
 * outcomes, an episode records them alike.
 */
enum Episode {
  /** WATCH is left out, because its result depends on the moment of the switch. */
  PIPELINE_IN_FLIGHT {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      List<String> commands = RandomCommands.draw(c.random, 300, t -> !t.startsWith("WATCH"));
      client.send(commands);
      c.maybeSwitch();
      c.observeReplies(client, commands);
    }
  },

  OPEN_TRANSACTION {
    @Override
    void play(Conversation c) throws Exception {
      List<ScriptedClient> clients = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        clients.add(c.connectInAnyProtocol());
        String first = c.random.nextBoolean() ? "WATCH " + RandomCommands.WATCHED : "PING";
        c.exchange(clients.get(i), List.of(first, "MULTI"));
        c.exchange(clients.get(i), RandomCommands.draw(c.random, 8, t -> t.contains(" ")));
      }
      ScriptedClient selecting = c.connectInAnyProtocol();
      c.exchange(selecting, List.of("MULTI", "SELECT 1", "SELECT 99", "EXEC"));
      c.maybeSwitch();
      c.exchange(selecting, List.of("INCR selected"));
      for (ScriptedClient client : clients) {
        c.exchange(client, List.of("INCR counter", "EXEC"));
      }
    }
  },

  HANGS_UP_AFTER_A_PIPELINE {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      c.maybeSwitch();
      client.send(c.commands(Episode::doesNotBlock));
      client.endOutput();
      c.observe("replies", client.receive(Integer.MAX_VALUE));
    }
  },

  QUITS_OR_BREAKS_THE_PROTOCOL {
    @Override
    void play(Conversation c) throws Exception {
      List<String> ends = List.of("QUIT\r\n", "*1\r\n$x\r\n", "*x\r\n", "*1\r\n:1\r\n", "\"a\r\n");
      c.maybeSwitch();
      for (String end : ends) {
        ScriptedClient client = c.connectInAnyProtocol();
        c.exchange(client, c.commands(any -> true));
        client.sendRaw("INCR before\r\n" + end + "INCR after\r\n");
        c.observe("replies", client.receive(Integer.MAX_VALUE));
      }
    }
  },

  BLOCKS_AND_IS_SERVED {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      List<String> commands = List.of("BLPOP jobs 0", "INCR done");
      client.send(commands);
      awaitBlocked(c, 1);
      c.maybeSwitch();
      c.connect().call("RPUSH jobs a b");
      c.observeReplies(client, commands);
    }
  },

  BLOCKS_AND_TIMES_OUT {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      client.send(List.of("BLPOP jobs 0", "INCR done"));
      awaitBlocked(c, 1);
      c.maybeSwitch();
      awaitBlocked(c, 1);
      client.close();
      awaitBlocked(c, 0);
      c.exchange(c.connect(), List.of("RPUSH jobs a b"));
    }
  },

  /** The crash is this episode's switch. */
  TIMES_OUT_IN_AN_OUTAGE_AND_RETRIES {
    @Override
    void play(Conversation c) throws Exception {
      String request = c.random.nextBoolean() ? "INCR counter" : "BLPOP jobs 0";
      c.connect().call("RPUSH jobs a b c");
      if (c.switches()) {
        c.observe("first attempt", c.route.crash(request));
      }
      c.exchange(c.connect(), List.of(request));
    }
  },

  READS_LATE {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      client.call("SET large " + "x".repeat(1 + c.random.nextInt(100_000)));
      List<String> commands =
          IntStream.range(0, 100).mapToObj(i -> i % 2 == 0 ? "GET large" : "INCR n").toList();
      client.send(commands);
      c.maybeSwitch();
      c.observeReplies(client, commands);
    }
  },

  /** A switch does not wait for this client, and may disconnect it. */
  STOPS_READING {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      client.call("SET large " + "x".repeat(1 << 20));
      List<String> expected = Collections.nCopies(30, client.call("GET large"));
      client.send(Collections.nCopies(expected.size(), "GET large"));
      c.maybeSwitch();
      observeSequence(c, client, expected, c.switches());
    }
  },

  SUBSCRIBER_READS_LATE {
    @Override
    void play(Conversation c) throws Exception {
      subscribeAndReadLate(c, 1 + c.random.nextInt(20), 10, false);
    }
  },

  /** A switch may disconnect this subscriber. */
  SUBSCRIBER_FALLS_FAR_BEHIND {
    @Override
    void play(Conversation c) throws Exception {
      subscribeAndReadLate(c, 100 + c.random.nextInt(250), 30_000, c.switches());
    }
  },

  SUBSCRIBER_EXCEEDS_THE_OUTPUT_LIMIT {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient subscriber = c.connectInAnyProtocol();
      subscriber.call("SUBSCRIBE flood");
      c.maybeSwitch();
      ScriptedClient admin = c.admin();
      setOutputLimit(admin, "pubsub 1mb 0 0");
      String publish = "PUBLISH flood " + "x".repeat(30_000);
      int receivers = 1;
      for (int i = 0; i < 5_000 && receivers > 0; i++) {
        receivers = Integer.parseInt(text(admin.callForValue(publish)));
      }
      c.observe("subscriber", subscriber.awaitEnd());
      setOutputLimit(admin, "pubsub 32mb 0 0");
    }
  },

  IS_KILLED {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      c.maybeSwitch();
      String id = text(client.callForValue("CLIENT ID"));
      c.exchange(client, c.commands(any -> true));
      c.observe("killed clients", c.connect().call("CLIENT KILL ID " + id));
      c.observe("client", client.receive());
    }
  },

  /** The timeout takes up to two seconds, so this episode has no variant without a switch. */
  EXCEEDS_THE_IDLE_TIMEOUT {
    @Override
    void play(Conversation c) throws Exception {
      if (c.switches()) {
        c.route.switchOver();
        c.bystander().call("PING");
        c.admin().call("CONFIG SET timeout 1");
        c.observe("bystander", c.bystander().receive());
        until(() -> !c.admin().call("CONFIG SET timeout 0").equals(CLOSED));
        c.replaceBystander();
      }
    }
  },

  /** A reset can overtake the server's error, so only the closing is compared. */
  EXCEEDS_MAXCLIENTS_OR_THE_REQUEST_LIMIT {
    @Override
    void play(Conversation c) throws Exception {
      c.maybeSwitch();
      ScriptedClient admin = c.admin();
      admin.call("CONFIG SET maxclients 1");
      ScriptedClient refused = c.connect();
      refused.send(List.of("INCR refused"));
      c.observe("refused client", refused.awaitEnd());
      admin.call("CONFIG SET maxclients 1000 proto-max-bulk-len 1mb");
      ScriptedClient greedy = c.connectInAnyProtocol();
      greedy.send(List.of("SET large " + "x".repeat(2 << 20), "INCR after"));
      c.observe("greedy client", greedy.awaitEnd());
      admin.call("CONFIG SET proto-max-bulk-len 512mb");
    }
  },

  MEETS_MAXMEMORY {
    @Override
    void play(Conversation c) throws Exception {
      ScriptedClient client = c.connectInAnyProtocol();
      c.exchange(client, c.commands(template -> !template.startsWith("WATCH")));
      c.maybeSwitch();
      // The session reaches the new master while that still accepts its open transaction.
      c.exchange(client, List.of("PING"));
      ScriptedClient admin = c.admin();
      admin.call("CONFIG SET maxmemory 1");
      c.exchange(client, c.commands(any -> true));
      admin.call("CONFIG SET maxmemory 0");
    }
  },

  SCANS {
    @Override
    void play(Conversation c) throws Exception {
      scan(c, false);
    }
  },

  SCANS_IN_TRANSACTIONS {
    @Override
    void play(Conversation c) throws Exception {
      scan(c, true);
    }
  },

  CALLS_A_LOADED_SCRIPT {
    @Override
    void play(Conversation c) throws Exception {
      String sha = c.connect().call("SCRIPT LOAD return(" + c.random.nextInt() + ")");
      c.maybeSwitch();
      c.exchange(c.connectInAnyProtocol(), List.of("EVALSHA " + sha + " 0"));
    }
  };

  abstract void play(Conversation c) throws Exception;

  private static boolean doesNotBlock(String template) {
    return !template.startsWith("BLPOP") && !template.startsWith("XREAD");
  }

  private static void awaitBlocked(Conversation c, int clients) throws IOException {
    ScriptedClient admin = c.admin();
    String expected = Integer.toString(clients);
    until(() -> expected.equals(info(admin.callForValue("INFO clients")).get("blocked_clients")));
  }

  private static void setOutputLimit(ScriptedClient admin, String limit) throws IOException {
    admin.sendRaw("CONFIG SET client-output-buffer-limit \"" + limit + "\"\r\n");
    admin.receive();
  }

  private static void subscribeAndReadLate(Conversation c, int count, int bytes, boolean mayClose)
      throws Exception {
    String channel = "news" + c.random.nextInt();
    ScriptedClient subscriber = c.connect();
    subscriber.call("SUBSCRIBE " + channel);
    ScriptedClient publisher = c.connect();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < count + 5; i++) {
      if (i == count) {
        c.maybeSwitch();
      }
      String message = i + "x".repeat(bytes);
      publisher.call("PUBLISH " + channel + " " + message);
      expected.add("[message, " + channel + ", " + ScriptedClient.shorten(message) + "]");
    }
    observeSequence(c, subscriber, expected, mayClose);
  }

  private static void observeSequence(
      Conversation c, ScriptedClient client, List<String> expected, boolean mayClose) {
    List<String> received = client.receive(expected.size());
    for (int i = 0; i < received.size(); i++) {
      if (!received.get(i).equals(expected.get(i))
          && !(mayClose && received.get(i).equals(CLOSED))) {
        c.observe("in place of " + expected.get(i), received.get(i));
        return;
      }
    }
    c.observe("sequence", "no gap");
  }

  /** Two connections take turns, as in a pool. */
  private static void scan(Conversation c, boolean inTransactions) throws Exception {
    List<ScriptedClient> pool = List.of(c.connectInAnyProtocol(), c.connectInAnyProtocol());
    pool.get(0)
        .call(
            IntStream.range(0, 600)
                .mapToObj(i -> "m" + i)
                .collect(Collectors.joining(" ", "SADD members ", "")));
    int switchAt = 2 + c.random.nextInt(5);
    Set<String> members = new HashSet<>();
    String cursor = "0";
    for (int step = 0; step < 100 && (step == 0 || !cursor.equals("0")); step++) {
      if (step == switchAt) {
        c.maybeSwitch();
      }
      String command = "SSCAN members " + cursor + " COUNT 50";
      ScriptedClient client = pool.get(step % 2);
      List<RespValue> reply =
          elements(inTransactions ? inTransaction(client, command) : client.callForValue(command));
      cursor = text(reply.get(0));
      elements(reply.get(1)).forEach(member -> members.add(text(member)));
    }
    c.observe("scan", members.size() + " members, cursor " + cursor);
  }

  private static RespValue inTransaction(ScriptedClient client, String command) throws IOException {
    client.send(List.of("MULTI", "PING", command, "PING"));
    client.receive(4);
    return elements(client.callForValue("EXEC")).get(1);
  }
}
