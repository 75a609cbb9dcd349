package io.sentinelha.resp.command;

import io.sentinelha.resp.server.ServerClient;

/** The library name and version that a client reported with CLIENT SETINFO. */
public record ClientLibrary(String name, String version) {

  public static ClientLibrary of(ServerClient client) {
    ClientLibrary reported = client.attachment(ClientLibrary.class);
    return reported == null ? new ClientLibrary("", "") : reported;
  }
}
