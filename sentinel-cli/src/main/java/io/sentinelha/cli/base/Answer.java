package io.sentinelha.cli.base;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.util.List;
import java.util.Map;

/** A supervisor's reply, with conversions to strings, lists and maps. */
public record Answer(RespValue value) {

  /** Returns an empty string for a null reply. */
  public String text() {
    return RespClient.text(value);
  }

  public List<String> texts() {
    return RespClient.elements(value).stream().map(RespClient::text).toList();
  }

  public List<Map<String, String>> maps() {
    return RespClient.elements(value).stream().map(RespClient::toMap).toList();
  }

  /** Returns the elements as strings, longs and nested lists. */
  public List<Object> items() {
    return RespClient.elements(value).stream().map(Answer::plain).toList();
  }

  private static Object plain(RespValue item) {
    if (item instanceof RespValue.Int number) {
      return number.value();
    }
    return item instanceof RespValue.Array ? new Answer(item).items() : RespClient.text(item);
  }
}
