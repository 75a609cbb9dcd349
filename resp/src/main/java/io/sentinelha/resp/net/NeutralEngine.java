package io.sentinelha.resp.net;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/**
 * Shows a handshake to the JDK's trust manager without revealing the provider.
 *
 * <p>Given an {@link ExtendedSSLSession}, the trust manager accepts only certificates that are
 * signed with one of the provider's algorithms for handshakes, although it verifies them itself.
 * Given no engine at all, it would ignore {@code jdk.tls.disabledAlgorithms}.
 */
final class NeutralEngine extends SSLEngine {

  private final SSLSession session;
  private final SSLParameters parameters;

  private NeutralEngine(SSLSession extended, SSLParameters parameters) {
    this.session =
        (SSLSession)
            Proxy.newProxyInstance(
                NeutralEngine.class.getClassLoader(),
                new Class<?>[] {SSLSession.class},
                (proxy, method, arguments) -> method.invoke(extended, arguments));
    this.parameters = parameters;
  }

  static SSLEngine of(SSLEngine engine) {
    return new NeutralEngine(engine.getHandshakeSession(), engine.getSSLParameters());
  }

  static SSLEngine of(SSLSocket socket) {
    return new NeutralEngine(socket.getHandshakeSession(), socket.getSSLParameters());
  }

  @Override
  public SSLSession getHandshakeSession() {
    return session;
  }

  @Override
  public SSLParameters getSSLParameters() {
    return parameters;
  }

  // A trust manager calls none of the following.

  @Override
  public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Runnable getDelegatedTask() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void closeInbound() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isInboundDone() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void closeOutbound() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isOutboundDone() {
    throw new UnsupportedOperationException();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    throw new UnsupportedOperationException();
  }

  @Override
  public String[] getEnabledCipherSuites() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setEnabledCipherSuites(String[] suites) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String[] getSupportedProtocols() {
    throw new UnsupportedOperationException();
  }

  @Override
  public String[] getEnabledProtocols() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setEnabledProtocols(String[] protocols) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SSLSession getSession() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void beginHandshake() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SSLEngineResult.HandshakeStatus getHandshakeStatus() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setUseClientMode(boolean isClient) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean getUseClientMode() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setNeedClientAuth(boolean needs) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean getNeedClientAuth() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setWantClientAuth(boolean wants) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean getWantClientAuth() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setEnableSessionCreation(boolean creates) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean getEnableSessionCreation() {
    throw new UnsupportedOperationException();
  }
}
