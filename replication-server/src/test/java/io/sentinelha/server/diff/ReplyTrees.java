package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;

/** Parses RESP replies into trees. A leaf is a string prefixed with its type character. */
final class ReplyTrees {

  /** An array, set, map or push reply, with its RESP type character. */
  record Aggregate(char type, List<Object> items) {}

  /** The RESP2 null. No other leaf starts with this letter. */
  private static final String NIL = "nil";

  private final String text;
  private int at;

  private ReplyTrees(byte[] bytes) {
    text = new String(bytes, ISO_8859_1);
  }

  static Object tree(byte[] bytes) {
    return new ReplyTrees(bytes).next();
  }

  private Object next() {
    int end = text.indexOf("\r\n", at);
    char type = text.charAt(at);
    String head = text.substring(at, end);
    at = end + 2;
    if (type == '*' || type == '~' || type == '>' || type == '%') {
      int count = Integer.parseInt(head.substring(1));
      if (count < 0) {
        return head;
      }
      List<Object> items = new ArrayList<>();
      for (int i = 0; i < (type == '%' ? 2 * count : count); i++) {
        items.add(next());
      }
      return new Aggregate(type, items);
    }
    if (head.equals("$-1")) {
      return NIL;
    }
    if (type == '$' || type == '=') {
      int length = Integer.parseInt(head.substring(1));
      String content = text.substring(at, at + length);
      at += length + 2;
      return type + content;
    }
    return head;
  }
}
