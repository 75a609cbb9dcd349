package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.model.DataNode;

/** Asks a server for the settings on which its append-only file depends. */
final class FileSettingsQuery {
  private FileSettingsQuery() {}

  static void send(DataNode node, long now) {
    node.file.askedAt = now;
    node.send(new LinkRequest.ReadFileSettings());
  }
}
