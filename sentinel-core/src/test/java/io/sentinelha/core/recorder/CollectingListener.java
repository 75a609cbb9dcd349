package io.sentinelha.core.recorder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Collects what a replay or a listing shows. */
final class CollectingListener implements Replay.Listener {

  final List<String> inputs = new ArrayList<>();
  final List<String> announcements = new ArrayList<>();

  @Override
  public void onInput(Instant when, String name, JsonNode fields) {
    inputs.add(name + " " + fields.toString().replace('"', '\''));
  }

  @Override
  public void onAnnouncement(Instant when, String event, String details) {
    announcements.add(event + " " + details);
  }
}
