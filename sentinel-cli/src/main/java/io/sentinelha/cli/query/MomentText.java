package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/** Describes one entry of a failover timeline as an action of the supervisor. */
final class MomentText {

  private MomentText() {}

  static String of(JsonNode moment, Map<String, String> names) {
    String what = moment.path("what").asText();
    String subject = named(moment.path("subject").asText(), names);
    String details = named(moment.path("details").asText(), names);
    String behind = details.isEmpty() ? "" : ": " + details;
    return switch (what) {
      case "down" -> "finds the master down" + behind;
      case "up-again" -> "finds that the master answers again";
      case "peer-says-down" -> "hears from " + subject + " that it finds the master down";
      case "peer-says-up" -> "hears from " + subject + " that it does not find the master down";
      case "agreed" -> "counts enough that find the master down" + behind;
      case "not-agreed" -> "counts too few that find the master down";
      case "held-back" -> "would stand for election, but must not yet" + behind;
      case "candidate" -> "stands for election" + behind;
      case "new-epoch" -> "stands anew" + behind;
      case "voted" -> "votes for " + subject + behind;
      case "elected" -> "leads the failover" + behind;
      case "lost" -> "sees that " + subject + " is elected" + behind;
      case "selected" -> "chooses " + subject;
      case "promotion-sent" -> "orders " + subject + " to become the master" + behind;
      case "promotion-refused" -> subject + " does not carry that out as one transaction" + behind;
      case "promoted" -> "sees that " + subject + " is the master now";
      case "saved" -> "has the new configuration on disk and tells everybody";
      case "former-told" -> "orders the former master " + subject + " to follow";
      case "replica-told" -> "orders replica " + subject + " to follow the new master";
      case "replica-follows" -> "sees that replica " + subject + " follows the new master";
      case "replica-linked" -> "sees that replica " + subject + " is in sync";
      case "replica-timed-out" -> "waits no longer for replica " + subject;
      case "time-is-up" -> "has no more time" + behind;
      case "switched" -> "names " + subject + " as the master" + behind;
      case "aborted" -> "gives up" + behind;
      case "restarted" -> "sees that the master was restarted" + behind;
      case "former-is-back" -> "hears from the former master " + subject + behind;
      case "setting-changed" -> "has a setting changed" + behind;
      case "claims-role" -> "sees that replica " + subject + " has become a master";
      case "not-saved" -> "cannot save its state, so it does not vote" + behind;
      default -> what + " " + subject + behind;
    };
  }

  /** Replaces supervisor IDs in the text with their addresses. */
  static String named(String text, Map<String, String> names) {
    String named = text;
    for (Map.Entry<String, String> name : names.entrySet()) {
      named = named.replace(name.getKey(), name.getValue());
    }
    return named;
  }
}
