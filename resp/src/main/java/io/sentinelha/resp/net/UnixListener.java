package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.unix.DomainSocketAddress;
import io.sentinelha.resp.server.ListenException;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on a Unix domain socket and manages its file. */
public record UnixListener(Channel channel, Path file) {

  private static final Logger log = LoggerFactory.getLogger(UnixListener.class);

  /** The capacity of {@code sockaddr_un}, including the terminating NUL. */
  private static final int MAX_PATH_BYTES = 108;

  /**
   * Opens the socket. A stale socket file is replaced, as in Redis, but no other kind of file.
   *
   * @param mode permission bits from 0 to 0777; 0 leaves the choice to the umask
   * @param ownerGroup the group that owns the file; empty for the default
   */
  public static UnixListener open(
      IoEventLoopGroup group, ServerBootstrap bootstrap, Path file, int mode, String ownerGroup)
      throws ListenException {
    int bytes = file.toString().getBytes(UTF_8).length;
    if (bytes >= MAX_PATH_BYTES) {
      throw new ListenException(
          file, "path too long (" + bytes + " bytes), must be under " + MAX_PATH_BYTES, null);
    }
    removeStale(file);
    ChannelFuture attempt =
        bootstrap
            .clone()
            .channelFactory(EventLoops.unixListener(group))
            .bind(address(group, file))
            .awaitUninterruptibly();
    if (!attempt.isSuccess()) {
      throw new ListenException(file, TcpListeners.reason(attempt.cause()), attempt.cause());
    }
    UnixListener listener = new UnixListener(attempt.channel(), file);
    String directive = "unixsocketgroup " + ownerGroup;
    try {
      if (!ownerGroup.isEmpty()) {
        UserPrincipalLookupService accounts = file.getFileSystem().getUserPrincipalLookupService();
        Files.setAttribute(file, "posix:group", accounts.lookupPrincipalByGroupName(ownerGroup));
      }
      directive = "unixsocketperm";
      if (mode != 0) {
        Files.setPosixFilePermissions(file, permissions(mode));
      }
      return listener;
    } catch (IOException e) {
      listener.close(0);
      String reason =
          e instanceof UserPrincipalNotFoundException ? "no such group" : e.getMessage();
      throw new ListenException(file, "cannot apply " + directive + ": " + reason, e);
    }
  }

  /** Refuses a socket that {@link #open} would take away from a running process. */
  public static void requireUnused(Path file) throws ListenException {
    if (isListening(file)) {
      throw new ListenException(file, "another process listens on it: stop that one first", null);
    }
  }

  /** Whether a process accepts connections at this socket. */
  public static boolean isListening(Path file) {
    try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(file))) {
      return probe.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private static SocketAddress address(IoEventLoopGroup group, Path file) {
    return EventLoops.usesEpoll(group)
        ? new DomainSocketAddress(file.toString())
        : UnixDomainSocketAddress.of(file);
  }

  private static void removeStale(Path file) throws ListenException {
    try {
      // Java has no test for sockets, so check the file type bits (S_IFSOCK).
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        Object mode = Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if (((int) mode & 0170000) != 0140000) {
          throw new ListenException(file, "the path exists and is not a socket", null);
        }
        Files.delete(file);
      }
    } catch (ListenException e) {
      throw e;
    } catch (IOException e) {
      throw new ListenException(file, "the old socket cannot be removed: " + e.getMessage(), e);
    }
  }

  /** The bits of a mode, as chmod takes them. */
  private static Set<PosixFilePermission> permissions(int mode) {
    Set<PosixFilePermission> all = EnumSet.noneOf(PosixFilePermission.class);
    int bit = 0400;
    for (PosixFilePermission permission : PosixFilePermission.values()) {
      if ((mode & bit) != 0) {
        all.add(permission);
      }
      bit >>= 1; // The constants are declared from the highest bit down.
    }
    return all;
  }

  /** Stops listening and removes the file. */
  public void close(long millis) {
    channel.close().awaitUninterruptibly(millis);
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", e.toString())
          .log("the Unix socket cannot be removed");
    }
  }
}
