package io.sentinelha.core.discovery;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each distinct warning about untrusted input once, up to a limit. Such input repeats every
 * few seconds, and its sender can vary it without bound.
 */
final class WarnOnceLog {

  private static final Logger log = LoggerFactory.getLogger("discovery");

  private static final int MAX_WARNINGS = 50;
  private static final int MAX_LENGTH = 200;

  private final Set<String> logged = new HashSet<>();

  synchronized void warn(String what, String subject, String reason) {
    String about = printable(subject);
    String why = printable(reason);
    if (logged.size() < MAX_WARNINGS && logged.add(what + '\n' + about + '\n' + why)) {
      log.atWarn().addKeyValue("what", about).addKeyValue("reason", why).log(what);
      if (logged.size() == MAX_WARNINGS) {
        log.warn("too many discovery warnings; further ones are suppressed until a restart");
      }
    }
  }

  private static String printable(String text) {
    String start = text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
    return start.replaceAll("\\p{Cntrl}", "?");
  }
}
