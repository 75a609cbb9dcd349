package io.sentinelha.quorum.view;

/**
 * A data server in a replica set.
 *
 * @param id stored with the server's promise. A server that lost its disk has forgotten its promise
 *     too, so it returns with a new id and is no member
 * @param address host and port
 */
public record Member(String id, String address) {

  @Override
  public String toString() {
    return id + "@" + address;
  }
}
