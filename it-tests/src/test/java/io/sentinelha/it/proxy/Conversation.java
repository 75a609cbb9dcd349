package io.sentinelha.it.proxy;

import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Plays the episodes of one seed on a route, and records what the clients observe and the data
 * after each episode. A bystander stays connected throughout, with whatever session state its
 * random commands have left.
 */
final class Conversation implements AutoCloseable {
  private static final Map<String, String> READERS =
      Map.of(
          "string", "GET %s",
          "list", "LRANGE %s 0 -1",
          "hash", "HGETALL %s",
          "zset", "ZRANGE %s 0 -1 WITHSCORES",
          "set", "SCARD %s");

  final Route route;
  final Random random;
  private final List<ScriptedClient> guests = new ArrayList<>();
  private List<String> observed = new ArrayList<>();
  private ScriptedClient bystander;
  private boolean switches;

  private Conversation(Route route, long seed) throws IOException {
    this.route = route;
    this.random = new Random(seed);
    this.bystander = new ScriptedClient(route.clientPort());
  }

  /** Returns the observations by episode. An odd seed has a switch in every episode. */
  static Map<String, List<String>> play(Route route, int seed) throws Exception {
    Map<String, List<String>> transcript = new LinkedHashMap<>();
    try (Conversation conversation = new Conversation(route, seed)) {
      List<Episode> episodes = new ArrayList<>(List.of(Episode.values()));
      Collections.shuffle(episodes, conversation.random);
      for (Episode episode : episodes) {
        boolean switches = seed % 2 == 1 || conversation.random.nextInt(3) == 0;
        transcript.put(
            episode + (switches ? " with a switch" : ""), conversation.play(episode, switches));
      }
    }
    return transcript;
  }

  private List<String> play(Episode episode, boolean withSwitch) throws Exception {
    observed = new ArrayList<>();
    switches = withSwitch;
    admin().call("FLUSHALL");
    exchange(bystander, commands(any -> true));
    episode.play(this);
    exchange(bystander, commands(any -> true));
    observeData();
    closeGuests();
    return observed;
  }

  private void observeData() throws IOException {
    ScriptedClient admin = admin();
    for (int database = 0; database < 2; database++) {
      admin.call("SELECT " + database);
      List<String> keys =
          elements(admin.callForValue("KEYS *")).stream().map(key -> text(key)).sorted().toList();
      for (String key : keys) {
        String reader = READERS.getOrDefault(text(admin.callForValue("TYPE " + key)), "TYPE %s");
        observe("data of " + key + " in " + database, admin.call(reader.replace("%s", key)));
      }
    }
  }

  List<String> commands(Predicate<String> allowed) {
    return RandomCommands.draw(random, 1 + random.nextInt(30), allowed);
  }

  void exchange(ScriptedClient client, List<String> commands) throws IOException {
    client.send(commands);
    observeReplies(client, commands);
  }

  void observeReplies(ScriptedClient client, List<String> commands) {
    List<String> replies = client.receive(commands.size());
    for (int i = 0; i < replies.size(); i++) {
      observe(commands.get(i), replies.get(i));
    }
  }

  void observe(String subject, Object result) {
    observed.add(subject + ": " + result);
  }

  /** A RESP2 client that is closed after the episode. */
  ScriptedClient connect() throws IOException {
    return open(route.clientPort());
  }

  ScriptedClient connectInAnyProtocol() throws IOException {
    ScriptedClient client = connect();
    client.call("HELLO " + (2 + random.nextInt(2)));
    return client;
  }

  /** A direct connection to the current master. */
  ScriptedClient admin() throws IOException {
    return open(route.masterPort());
  }

  private ScriptedClient open(int port) throws IOException {
    ScriptedClient client = new ScriptedClient(port);
    guests.add(client);
    return client;
  }

  ScriptedClient bystander() {
    return bystander;
  }

  void replaceBystander() throws IOException {
    bystander.close();
    bystander = new ScriptedClient(route.clientPort());
  }

  boolean switches() {
    return switches;
  }

  void maybeSwitch() throws Exception {
    if (switches) {
      route.switchOver();
    }
  }

  private void closeGuests() {
    guests.forEach(ScriptedClient::close);
    guests.clear();
  }

  @Override
  public void close() {
    closeGuests();
    bystander.close();
  }
}
