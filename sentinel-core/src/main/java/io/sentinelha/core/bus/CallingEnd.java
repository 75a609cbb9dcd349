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
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * The connecting side of the bus handshake. It sends the request, receives a nonce, sends its proof
 * of the cluster secret, and checks the reply and the listener's proof.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class CallingEnd extends SimpleChannelInboundHandler<ByteBuf> {

  /** Receives the result of the handshake, once. */
  interface Outcome {
    void agreed(Connection connection);

    void failed(String why);
  }

  private final Terms terms;
  private final Place place;
  private final Connection.Owner owner;
  private final Outcome outcome;
  private final byte[] greeting;
  private @Nullable Proof proof;
  private @Nullable ScheduledFuture<?> limit;
  private boolean isOver;

  CallingEnd(Terms terms, Place place, Connection.Owner owner, Outcome outcome) {
    this.terms = terms;
    this.place = place;
    this.owner = owner;
    this.outcome = outcome;
    this.greeting =
        new Greeting(
                Greeting.VERSION,
                terms.settings().self(),
                Greeting.hash(place.node()),
                terms.settings().name())
            .with(terms.nonce());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    limit =
        terms.unlessGreeted(
            context.channel(), () -> fail(context, place.silent(terms.limits().greeting())));
    context.writeAndFlush(Frames.of(context, greeting), context.voidPromise());
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    byte[] bytes = ByteBufUtil.getBytes(frame);
    if (isOver) {
      return;
    }
    if (proof != null) {
      judged(context, proof, bytes);
    } else if (bytes.length == Greeting.NONCE) {
      proof = new Proof(terms.settings().secret(), greeting, bytes);
      context.writeAndFlush(Frames.of(context, proof.ofCaller()), context.voidPromise());
    } else {
      fail(context, place.foreign());
    }
  }

  private void judged(ChannelHandlerContext context, Proof proof, byte[] bytes) {
    int length = bytes.length - Hmac.LENGTH;
    if (Arrays.equals(bytes, Verdict.REFUSED)) {
      fail(context, place.otherSecret());
      return;
    }
    if (length <= 0) {
      fail(context, place.foreign());
      return;
    }
    byte[] said = Arrays.copyOf(bytes, length);
    byte[] shown = Arrays.copyOfRange(bytes, length, bytes.length);
    if (!MessageDigest.isEqual(shown, proof.ofListener(said))) {
      fail(context, place.unproved());
      return;
    }
    Verdict verdict = Verdict.read(said);
    if (!verdict.isWelcome()) {
      fail(context, place.otherwise(verdict, terms.settings().name()));
      return;
    }
    end();
    Connection connection = new Connection(terms, proof.fromCaller(), proof.fromListener(), owner);
    Terms.agree(context, this, connection);
    outcome.agreed(connection);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent tls && !tls.isSuccess()) {
      fail(context, place.withoutTls(tls.cause()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (Place.isTls(cause)) {
      fail(context, place.withoutTls(cause));
    } else if (cause instanceof DecoderException) {
      fail(context, place.foreign());
    } else {
      fail(context, place.hungUp());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(context, place.hungUp());
  }

  private void fail(ChannelHandlerContext context, String why) {
    if (!isOver) {
      end();
      context.close();
      outcome.failed(why);
    }
  }

  private void end() {
    isOver = true;
    if (limit != null) {
      limit.cancel(false);
    }
  }
}
