package io.sentinelha.bench.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.sentinelha.bench.support.Certificates;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.net.EventLoops;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Clients on one thread that can send their own WAIT behind their writes, which redis-benchmark
 * cannot. An error, or a WAIT that counts no replica, fails the run.
 */
final class ConfirmedLoad implements AutoCloseable {
  private static final int KEYS = 2_000;
  private static final String VALUE = "x".repeat(64);
  private static final byte[] WAIT = RequestEncoder.encode(List.of("WAIT", "1", "10000"));

  /** Reads need a key that exists, so that every reply has two lines. */
  static final String[] PREPARE = {"SET", "read", VALUE};

  private static final byte[] GET = RequestEncoder.encode(List.of("GET", "read"));

  /** Each client sends {@code pipeline} requests at once, and then waits for their replies. */
  record Shape(int clients, int pipeline, int readsPerWrite, Write write) {
    Shape(int clients, int pipeline, int readsPerWrite) {
      this(clients, pipeline, readsPerWrite, Write.SET);
    }

    Shape(int clients, Write write) {
      this(clients, 1, 0, write);
    }
  }

  /** What counts as one write. In its commands, # stands for the number of a key. */
  enum Write {
    SET(1, "SET key:# " + VALUE),
    MULTI(8, "MULTI;SET key:# " + VALUE + ";INCR count:#;EXPIRE count:# 600;EXEC"),
    SCRIPT(1, "EVAL return(redis.call('INCR',KEYS[1])) 1 count:#"),
    XADD(2, "XADD stream MAXLEN ~ 1000 * field " + VALUE),
    SET_8K(1, "SET large:# " + "x".repeat(8_000));

    final int replyLines;
    private final String commands;

    Write(int replyLines, String commands) {
      this.replyLines = replyLines;
      this.commands = commands;
    }

    private List<byte[]> encodeForEachKey() {
      return IntStream.range(0, KEYS).mapToObj(this::encode).toList();
    }

    private byte[] encode(int key) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      for (String command : commands.replace("#", Integer.toString(key)).split(";", -1)) {
        all.writeBytes(RequestEncoder.encode(List.of(command.split(" ", -1))));
      }
      return all.toByteArray();
    }
  }

  /**
   * The latencies are those of a whole pipeline, in milliseconds. The CPU time is for one request.
   */
  record Result(double rate, double median, double p99, double cpuMicros) {}

  private final IoEventLoopGroup loop = EventLoops.create(1, "load");
  private final Optional<SslContext> tls;
  private final Map<Write, List<byte[]>> requests = new EnumMap<>(Write.class);
  private long[] latencies = new long[1 << 16];
  private int batches;
  private int nextKey;

  ConfirmedLoad(Optional<Certificates> certificates) throws IOException {
    tls =
        certificates.isEmpty()
            ? Optional.empty()
            : Optional.of(
                SslContextBuilder.forClient()
                    .trustManager(certificates.get().authority().toFile())
                    .build());
  }

  Result run(ServerProcess entry, Shape shape, boolean sendsWait, double seconds)
      throws IOException, InterruptedException {
    int port = entry.port;
    List<Client> clients = new ArrayList<>();
    try {
      for (int i = 0; i < shape.clients; i++) {
        clients.add(connect(port, new Client(shape, sendsWait, i)));
      }
      send(clients, 0); // A proxy may connect to the server only at the first request.
      batches = 0;
      long cpuBefore = entry.cpuMillis();
      long nanos = send(clients, seconds);
      return result(shape, nanos, entry.cpuMillis() - cpuBefore);
    } catch (ExecutionException e) {
      throw new IOException("a client of port " + port + " failed: " + e.getCause(), e);
    } finally {
      clients.forEach(client -> client.channel().close().syncUninterruptibly());
    }
  }

  /** Returns the nanoseconds until the last reply. */
  private long send(List<Client> clients, double seconds)
      throws ExecutionException, InterruptedException {
    clients.forEach(client -> client.done = new CompletableFuture<>());
    long start = System.nanoTime();
    loop.execute(() -> clients.forEach(client -> client.begin(start + (long) (seconds * 1e9))));
    for (Client client : clients) {
      client.done.get();
    }
    return System.nanoTime() - start;
  }

  private Client connect(int port, Client client) throws InterruptedException {
    Channel channel =
        new Bootstrap()
            .group(loop)
            .channelFactory(EventLoops.connector(loop))
            .option(ChannelOption.TCP_NODELAY, true)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel created) {
                    tls.ifPresent(context ->
                        created
                            .pipeline()
                            .addLast(context.newHandler(created.alloc(), "127.0.0.1", port)));
                    created.pipeline().addLast(client);
                  }
                })
            .connect("127.0.0.1", port)
            .sync()
            .channel();
    if (tls.isPresent()) {
      channel.pipeline().get(SslHandler.class).handshakeFuture().sync();
    }
    client.connected.complete(channel);
    return client;
  }

  private Result result(Shape shape, long nanos, long cpuMillis) {
    Arrays.sort(latencies, 0, batches);
    long count = (long) batches * shape.pipeline;
    return new Result(
        count * 1e9 / nanos,
        latencies[batches / 2] / 1e6,
        latencies[(int) (batches * 0.99)] / 1e6,
        1e3 * cpuMillis / count);
  }

  private void record(long nanos) {
    if (batches == latencies.length) {
      latencies = Arrays.copyOf(latencies, 2 * batches);
    }
    latencies[batches++] = nanos;
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private final class Client extends SimpleChannelInboundHandler<ByteBuf> {
    final CompletableFuture<Channel> connected = new CompletableFuture<>();
    volatile CompletableFuture<Void> done = new CompletableFuture<>();
    private final Shape shape;
    private final boolean sendsWait;
    private final List<byte[]> encoded;
    private long sent;
    private long deadline;
    private long sentAt;
    private int missingLines;
    private byte last = '\n';

    Client(Shape shape, boolean sendsWait, int number) {
      this.shape = shape;
      this.sendsWait = sendsWait;
      this.encoded = requests.computeIfAbsent(shape.write, Write::encodeForEachKey);
      this.sent = number; // So that the clients do not all write at the same time.
    }

    Channel channel() {
      return connected.join();
    }

    void begin(long deadlineNanos) {
      deadline = deadlineNanos;
      send();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure ends in exceptionCaught.
    private void send() {
      ByteBuf batch = channel().alloc().ioBuffer();
      boolean hasWritten = false;
      for (int i = 0; i < shape.pipeline; i++) {
        boolean writes = sent++ % (shape.readsPerWrite + 1) == 0;
        batch.writeBytes(writes ? encoded.get(nextKey++ % KEYS) : GET);
        missingLines += writes ? shape.write.replyLines : 2;
        hasWritten |= writes;
      }
      if (hasWritten && sendsWait) {
        batch.writeBytes(WAIT);
        missingLines++;
      }
      sentAt = System.nanoTime();
      channel().writeAndFlush(batch, channel().voidPromise());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf data) throws IOException {
      while (data.isReadable()) {
        byte next = data.readByte();
        if (last == '\n' ? next == '-' : next == '0' && last == ':') {
          throw new IOException("a request was refused or not confirmed; see the logs");
        }
        missingLines -= next == '\n' ? 1 : 0;
        last = next;
      }
      if (missingLines == 0) {
        long now = System.nanoTime();
        record(now - sentAt);
        if (now - deadline < 0) {
          send();
        } else {
          done.complete(null);
        }
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      done.completeExceptionally(new IOException("the connection was closed"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      done.completeExceptionally(cause);
    }
  }
}
