package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.core.bus.Refusals.Reason;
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
final class ListeningEnd extends SimpleChannelInboundHandler<ByteBuf> {

  private final Terms terms;
  private final Unproved unproved;
  private final Function<NodeName, Connection.Owner> owners;
  private @Nullable Greeting greeting;
  private @Nullable Proof proof;
  private @Nullable ScheduledFuture<?> limit;
  private boolean isOver;

  ListeningEnd(Terms terms, Unproved unproved, Function<NodeName, Connection.Owner> owners) {
    this.terms = terms;
    this.unproved = unproved;
    this.owners = owners;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    limit = terms.unlessGreeted(context.channel(), () -> refuse(context, Reason.SLOW, ""));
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
    Optional<Greeting> read = Greeting.read(bytes);
    if (read.isEmpty()) {
      refuse(context, Reason.PROTOCOL, "");
      return;
    }
    byte[] nonce = terms.nonce();
    greeting = read.get();
    proof = new Proof(terms.settings().secret(), bytes, nonce);
    context.writeAndFlush(Frames.of(context, nonce), context.voidPromise());
  }

  private void prove(ChannelHandlerContext context, Greeting greeting, Proof proof, byte[] shown) {
    if (!MessageDigest.isEqual(shown, proof.ofCaller())) {
      context.writeAndFlush(Frames.of(context, Verdict.REFUSED), context.voidPromise());
      refuse(context, Reason.SECRET, "it claims to be " + greeting.from());
      return;
    }
    Verdict verdict = Verdict.on(greeting, terms.settings());
    byte[] said = verdict.toBytes();
    context.writeAndFlush(Frames.of(context, said, proof.ofListener(said)), context.voidPromise());
    switch (verdict.outcome()) {
      case WELCOME -> letIn(context, greeting.from(), proof);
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

  private void letIn(ChannelHandlerContext context, NodeName node, Proof proof) {
    end();
    unproved.remove(context.channel());
    terms.refusals().forget(context.channel());
    Connection.Owner owner = owners.apply(node);
    Connection connection = new Connection(terms, proof.fromListener(), proof.fromCaller(), owner);
    Terms.agree(context, this, connection);
    owner.agreed(connection);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent tls && !tls.isSuccess()) {
      refuse(context, Reason.TLS, Place.reason(tls.cause()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (Place.isTls(cause)) {
      refuse(context, Reason.TLS, Place.reason(cause));
    } else if (cause instanceof DecoderException) {
      refuse(context, Reason.PROTOCOL, Place.reason(cause));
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
      terms.refusals().add(context.channel(), reason, detail);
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
