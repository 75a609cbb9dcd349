package io.sentinelha.resp.net;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies a peer's chain and then its name, with the same verdict and message for both providers.
 * This is part of the handshake, so a peer with the wrong name never receives a password.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {

  private final X509ExtendedTrustManager chains;
  private final PeerNames names;

  PeerTrustManager(X509ExtendedTrustManager chains, PeerNames names) {
    this.chains = chains;
    this.names = names;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      chains.checkServerTrusted(chain, type, NeutralEngine.of(engine));
      names.verify(chain[0], engine.getPeerHost());
    } catch (CertificateException e) {
      throw refusal(engine, e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    chains.checkServerTrusted(chain, type, NeutralEngine.of((SSLSocket) socket));
    names.verify(chain[0], ((SSLSocket) socket).getHandshakeSession().getPeerHost());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    chains.checkServerTrusted(chain, type);
    names.verify(chain[0], null);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      chains.checkClientTrusted(chain, type, NeutralEngine.of(engine));
      names.verify(chain[0], null);
    } catch (CertificateException e) {
      throw refusal(engine, e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    chains.checkClientTrusted(chain, type, NeutralEngine.of((SSLSocket) socket));
    names.verify(chain[0], null);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    chains.checkClientTrusted(chain, type);
    names.verify(chain[0], null);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }

  /**
   * The JDK wraps the cause in a handshake exception with the same message. Netty's wrapper says
   * only "General OpenSslEngine problem", but Netty passes a handshake exception on unchanged.
   */
  private static CertificateException refusal(SSLEngine engine, CertificateException cause) {
    if (engine instanceof ReferenceCountedOpenSslEngine) {
      throwUndeclared(new SSLHandshakeException(cause.getMessage()).initCause(cause));
    }
    return cause;
  }

  @SuppressWarnings("unchecked") // The cast is erased, which is what lets a checked exception pass.
  private static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
    throw (T) failure;
  }
}
