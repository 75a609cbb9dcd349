package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.core.bus.RejectionLog.Reason;
import io.sentinelha.quorum.roster.NodeName;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The accepting side of the bus handshake. A node that does not prove that it knows the cluster
 * secret learns only that it was refused.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class InboundHandshake extends SimpleChannelInboundHandler<ByteBuf> {

  private final BusContext bus;
  private final PendingHandshakes pending;
  private final Function<NodeName, BusConnection.Owner> owners;
  private @Nullable HandshakeRequest greeting;
  private @Nullable HandshakeProof proof;
  private @Nullable ScheduledFuture<?> limit;
  private boolean isOver;

  InboundHandshake(
      BusContext bus, PendingHandshakes pending, Function<NodeName, BusConnection.Owner> owners) {
    this.bus = bus;
    this.pending = pending;
    this.owners = owners;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    limit = bus.onHandshakeTimeout(context.channel(), () -> refuse(context, Reason.SLOW, ""));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    byte[] bytes = ByteBufUtil.getBytes(frame);
    if (isOver) {
      return;
    }
    if (greeting != null && proof != null) {
      prove(context, greeting, proof, bytes);
      return;
    }
    Optional<HandshakeRequest> read = HandshakeRequest.read(bytes);
    if (read.isEmpty()) {
      refuse(context, Reason.PROTOCOL, "");
      return;
    }
    byte[] nonce = bus.nonce();
    greeting = read.get();
    proof = new HandshakeProof(bus.settings().secret(), bytes, nonce);
    BusFrameDecoder.send(context, nonce);
  }

  private void prove(
      ChannelHandlerContext context,
      HandshakeRequest greeting,
      HandshakeProof proof,
      byte[] shown) {
    if (!MessageDigest.isEqual(shown, proof.ofCaller())) {
      BusFrameDecoder.send(context, HandshakeReply.REFUSED);
      refuse(context, Reason.SECRET, "it claims to be " + greeting.from());
      return;
    }
    HandshakeReply reply = HandshakeReply.on(greeting, bus.settings());
    byte[] replyBytes = reply.toBytes();
    BusFrameDecoder.send(context, replyBytes, proof.ofListener(replyBytes));
    switch (reply.outcome()) {
      case WELCOME -> accept(context, greeting.from(), proof);
      case OTHER_VERSION ->
          refuse(
              context, Reason.VERSION, greeting.from() + " speaks version " + greeting.version());
      case OTHER_CLUSTER ->
          refuse(
              context,
              Reason.CLUSTER,
              greeting.from() + " belongs to '" + greeting.cluster() + "'");
      case OTHER_NAME -> refuse(context, Reason.NAME, greeting.from() + " used another name");
    }
  }

  private void accept(ChannelHandlerContext context, NodeName node, HandshakeProof proof) {
    end();
    pending.remove(context.channel());
    bus.rejections().forget(context.channel());
    BusConnection.Owner owner = owners.apply(node);
    BusConnection connection =
        new BusConnection(bus, proof.fromListener(), proof.fromCaller(), owner);
    BusContext.completeHandshake(context, this, connection);
    owner.established(connection);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent tls && !tls.isSuccess()) {
      refuse(context, Reason.TLS, BusAddress.reason(tls.cause()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (BusAddress.isTls(cause)) {
      refuse(context, Reason.TLS, BusAddress.reason(cause));
    } else if (cause instanceof DecoderException) {
      refuse(context, Reason.PROTOCOL, BusAddress.reason(cause));
    } else {
      end();
      context.close();
    }
  }

  /** A port check that disconnects at once is not logged. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end();
  }

  private void refuse(ChannelHandlerContext context, Reason reason, String detail) {
    if (!isOver) {
      end();
      bus.rejections().add(context.channel(), reason, detail);
      context.close();
    }
  }

  private void end() {
    isOver = true;
    if (limit != null) {
      limit.cancel(false);
    }
  }
}
