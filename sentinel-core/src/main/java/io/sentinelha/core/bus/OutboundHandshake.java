package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.core.cluster.Hmac;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connecting side of the bus handshake. It sends the request, receives a nonce, sends its proof
 * of the cluster secret, and checks the reply and the listener's proof.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class OutboundHandshake extends SimpleChannelInboundHandler<ByteBuf> {

  private final BusContext bus;
  private final BusAddress address;
  private final BusConnection.Owner owner;
  private final Consumer<BusConnection> established;
  private final Consumer<String> failed;
  private final byte[] greeting;
  private @Nullable ChannelHandlerContext active;
  private @Nullable HandshakeProof proof;
  private boolean isOver;

  OutboundHandshake(
      BusContext bus,
      BusAddress address,
      BusConnection.Owner owner,
      Consumer<BusConnection> established,
      Consumer<String> failed) {
    this.bus = bus;
    this.address = address;
    this.owner = owner;
    this.established = established;
    this.failed = failed;
    this.greeting =
        new HandshakeRequest(
                HandshakeRequest.VERSION,
                bus.settings().self(),
                HandshakeRequest.hash(address.node()),
                bus.settings().name())
            .encode(bus.nonce());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    active = context;
    bus.onHandshakeTimeout(
        context.channel(), () -> fail(address.timeoutError(bus.limits().handshake())));
    BusFrameDecoder.send(context, greeting);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    byte[] bytes = ByteBufUtil.getBytes(frame);
    if (isOver) {
      return;
    }
    if (proof != null) {
      onReply(context, proof, bytes);
    } else if (bytes.length == HandshakeRequest.NONCE) {
      proof = new HandshakeProof(bus.settings().secret(), greeting, bytes);
      BusFrameDecoder.send(context, proof.ofCaller());
    } else {
      fail(address.protocolError());
    }
  }

  private void onReply(ChannelHandlerContext context, HandshakeProof proof, byte[] bytes) {
    int length = bytes.length - Hmac.LENGTH;
    if (Arrays.equals(bytes, HandshakeReply.REFUSED)) {
      fail(address.secretError());
      return;
    }
    if (length <= 0) {
      fail(address.protocolError());
      return;
    }
    byte[] replyBytes = Arrays.copyOf(bytes, length);
    byte[] shown = Arrays.copyOfRange(bytes, length, bytes.length);
    if (!MessageDigest.isEqual(shown, proof.ofListener(replyBytes))) {
      fail(address.proofError());
      return;
    }
    HandshakeReply reply = HandshakeReply.read(replyBytes);
    if (!reply.isAccepted()) {
      fail(address.mismatchError(reply, bus.settings().name()));
      return;
    }
    isOver = true;
    BusConnection connection =
        new BusConnection(bus, proof.fromCaller(), proof.fromListener(), owner);
    BusContext.completeHandshake(context, this, connection);
    established.accept(connection);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent tls && !tls.isSuccess()) {
      fail(address.tlsError(tls.cause()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (BusAddress.isTls(cause)) {
      fail(address.tlsError(cause));
    } else if (cause instanceof DecoderException) {
      fail(address.protocolError());
    } else {
      fail(address.closedError());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(address.closedError());
  }

  /** TLS may report a failure twice; only the first counts. */
  void fail(String why) {
    if (!isOver) {
      isOver = true;
      if (active != null) {
        active.close();
      }
      failed.accept(why);
    }
  }
}
