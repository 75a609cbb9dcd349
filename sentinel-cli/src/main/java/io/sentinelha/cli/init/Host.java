package io.sentinelha.cli.init;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.TextValidator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A machine's IP address or host name, in the one spelling that certificates and files use. */
record Host(String text) {

  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern NAME =
      Pattern.compile("(?![0-9.]+$)(?=.{1,253}$)" + LABEL + "(\\." + LABEL + ")*");

  /** Throws an IllegalArgumentException with a message for the operator. */
  static Host parse(String given) {
    String text = given.strip().toLowerCase(Locale.ROOT);
    Optional<String> address = IpLiteral.canonical(text).filter(ip -> !ip.contains("%"));
    if (address.isPresent()) {
      text = address.get();
    } else if (!NAME.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a host must be an IP address or a host name, without a port or a user: got '"
              + TextValidator.printable(text.replaceFirst(".*@", "...@"))
              + "'");
    }
    if (text.matches("127(\\.\\d+){3}|0\\.0\\.0\\.0|::1?|localhost")) {
      throw new IllegalArgumentException(
          "other machines cannot reach "
              + text
              + "; to try a group on one machine, run 'sentinel demo'");
    }
    return new Host(text);
  }

  boolean isName() {
    return NAME.matcher(text).matches();
  }

  String withPort(int port) {
    return new Endpoint(text, port).toString();
  }

  /** Without colons, which scp would take for the end of a host name. */
  String directoryName() {
    return text.replace(':', '_');
  }

  @Override
  public String toString() {
    return text;
  }
}
