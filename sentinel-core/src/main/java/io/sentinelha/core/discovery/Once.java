package io.sentinelha.core.discovery;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what is odd about things that come from outside, each once: they come again every few
 * seconds, and as many different ones as somebody likes to make up.
 */
final class Once {

  private static final Logger log = LoggerFactory.getLogger("discovery");

  private static final int MOST = 50;
  private static final int LONGEST = 200;

  private final Set<String> told = new HashSet<>();

  /**
   * @param what happened, as the line's text
   * @param subject whom or what it is about
   * @param reason why
   */
  synchronized void warn(String what, String subject, String reason) {
    String about = printable(subject);
    String why = printable(reason);
    if (told.size() < MOST && told.add(what + '\n' + about + '\n' + why)) {
      log.atWarn().addKeyValue("what", about).addKeyValue("reason", why).log(what);
      if (told.size() == MOST) {
        log.warn("no more such lines until the next start: there are too many");
      }
    }
  }

  private static String printable(String text) {
    String start = text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
    return start.replaceAll("\\p{Cntrl}", "?");
  }
}
