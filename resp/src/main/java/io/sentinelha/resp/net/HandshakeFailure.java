package io.sentinelha.resp.net;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;

/** Describes why the TLS handshake of an outgoing connection failed. */
public final class HandshakeFailure {

  // The errors of a connection travel as text. Like those of Redis, they have codes for programs.

  /** The code that begins every description. */
  public static final String TLS = "TLS:";

  /** The code of a certificate that is outside its period of validity. */
  public static final String BAD_DATE = "[BADDATE]";

  /** The code of a certificate that lacks the required name. */
  public static final String BAD_NAME = "[BADNAME]";

  private HandshakeFailure() {}

  /** One printable line. */
  public static String describe(Throwable failure) {
    String text =
        String.valueOf((failure.getCause() == null ? failure : failure.getCause()).getMessage());
    for (Throwable t = failure; t != null; t = t.getCause()) {
      // The outer messages say only that a validity check failed.
      if (t instanceof CertificateExpiredException
          || t instanceof CertificateNotYetValidException) {
        text =
            "its certificate has expired or is not valid yet, " + t.getMessage() + " " + BAD_DATE;
      } else if (t instanceof NotSslRecordException) {
        text = "not an SSL/TLS record: is that port without TLS?";
      }
    }
    return TLS
        + " "
        + text.replaceAll("[^ -~]+", " ")
        + (isNameMismatch(failure) ? " " + BAD_NAME : "");
  }

  public static boolean isNameMismatch(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof PeerNames.MismatchException) {
        return true;
      }
    }
    return false;
  }
}
