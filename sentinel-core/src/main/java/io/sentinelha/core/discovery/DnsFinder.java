package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Pattern;
import javax.naming.CommunicationException;
import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.ServiceUnavailableException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Discovers nodes from the A, AAAA or SRV records of a DNS name.
 *
 * <p>It uses the JDK's JNDI provider, which does not cache, tries the next server, retries long
 * answers over TCP, and distinguishes an unknown name from a server failure. {@link
 * java.net.InetAddress} does none of that, and Netty's resolver needs its own threads and a list of
 * servers. The hosts file and search domains are not used.
 */
final class DnsFinder implements NodeFinder {

  /** The name servers of the machine. */
  static final String SYSTEM = "dns:";

  /** The initial timeout; it doubles with each retry. */
  private static final String TIMEOUT_MILLIS = "1000";

  private static final String TRIES = "2";
  private static final Pattern DNS_NAME = Pattern.compile("[A-Za-z0-9_.-]+");

  private final Discovery.Dns settings;
  private final String servers;
  private final WarnOnceLog warnings = new WarnOnceLog();
  private final NodeNameExtractor extractor = new NodeNameExtractor();

  /**
   * @param servers {@code dns://address:port}, several with spaces between them
   */
  DnsFinder(Discovery.Dns settings, String servers) {
    this.settings = settings;
    this.servers = servers;
  }

  @Override
  public List<NodeName> find() throws IOException {
    if (!DNS_NAME.matcher(settings.name()).matches()) {
      throw new IOException("'" + settings.name() + "' is not a valid DNS name");
    }
    try {
      return extractor.names(records(), this::name);
    } catch (NameNotFoundException e) {
      warnings.warn(
          "DNS does not know the name",
          settings.name(),
          "no node is up yet, or the name is not fully qualified: search domains are not used");
      return List.of();
    } catch (NamingException e) {
      throw new IOException(
          "DNS has no answer for %s records of %s: %s"
              .formatted(settings.type(), settings.name(), reason(e)),
          e);
    }
  }

  // JNDI can execute remote code if a name has another provider's scheme. DNS_NAME excludes such
  // names, and the DNS provider returns only text.
  @SuppressWarnings({"BanJNDI", "JdkObsolete"})
  private List<String> records() throws NamingException {
    Hashtable<String, String> environment = new Hashtable<>();
    environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    environment.put(Context.PROVIDER_URL, servers);
    environment.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
    environment.put("com.sun.jndi.dns.timeout.retries", TRIES);
    String type = settings.type().name();
    DirContext context = new InitialDirContext(environment);
    try {
      Attribute found =
          context
              .getAttributes(new CompositeName().add(settings.name()), new String[] {type})
              .get(type);
      List<String> records = new ArrayList<>();
      if (found != null) { // The name may only have records of other types.
        Collections.list(found.getAll()).forEach(record -> records.add(record.toString()));
      }
      records.removeIf(record -> record.endsWith(" .")); // SRV for "no such service".
      return records;
    } finally {
      context.close();
    }
  }

  private NodeName name(String record) {
    if (settings.type() != RecordType.SRV) {
      return new NodeName(settings.app(), record, 0);
    }
    String[] fields = record.split(" "); // Priority, weight, port, target.
    String target = fields[3];
    return new NodeName(
        settings.app(),
        target.endsWith(".") ? target.substring(0, target.length() - 1) : target,
        Integer.parseInt(fields[2]));
  }

  private static String reason(NamingException e) {
    if (e instanceof CommunicationException) {
      return "no name server answers";
    }
    if (e instanceof ServiceUnavailableException) {
      return "the name server failed (SERVFAIL)";
    }
    return String.valueOf(e.getMessage());
  }
}
