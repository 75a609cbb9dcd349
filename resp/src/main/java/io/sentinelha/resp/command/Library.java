package io.sentinelha.resp.command;

import io.sentinelha.resp.server.Client;

/** The library name and version that a client reported with CLIENT SETINFO. */
record Library(String name, String version) {

  static Library of(Client client) {
    Library said = client.attachment(Library.class);
    return said == null ? new Library("", "") : said;
  }
}
