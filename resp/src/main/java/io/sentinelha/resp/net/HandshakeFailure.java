package io.sentinelha.resp.net;

import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;

/** Describes why the TLS handshake of an outgoing connection failed. */
public final class HandshakeFailure {

  /** Part of the text if the server's certificate is outside its period of validity. */
  public static final String OUT_OF_DATE = "its certificate has expired or is not valid yet";

  private HandshakeFailure() {}

  /** One printable line that starts with "TLS: ". */
  public static String describe(Throwable failure) {
    String text =
        String.valueOf((failure.getCause() == null ? failure : failure.getCause()).getMessage());
    for (Throwable t = failure; t != null; t = t.getCause()) {
      // The outer messages say only that a validity check failed.
      if (t instanceof CertificateExpiredException
          || t instanceof CertificateNotYetValidException) {
        text = OUT_OF_DATE + ", " + t.getMessage();
      }
    }
    return "TLS: "
        + text.replaceAll("[^ -~]+", " ")
            .replaceAll(": [0-9a-f]{16,}$", ": is that port without TLS?");
  }
}
