package io.sentinelha.core.lifecycle;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address by which a data node asks about itself. A pod can be known under several Services, so
 * a pod's full name also stands for its other names in the same namespace, and a host name without
 * dots stands for all full names that begin with it.
 */
public record NodeAddress(Endpoint address) {

  /** POD.SERVICE.NAMESPACE.svc, and optionally the cluster's domain. */
  private static final Pattern POD_NAME =
      Pattern.compile("([^.]+)\\.[^.]+\\.([^.]+)\\.svc(\\..+)?");

  public boolean matches(Endpoint known) {
    return known.equals(address)
        || (known.port() == address.port()
            && HostName.isName(known.host())
            && (known.host().split("\\.", 2)[0].equalsIgnoreCase(address.host())
                || isSamePod(known.host())));
  }

  private boolean isSamePod(String host) {
    Matcher own = POD_NAME.matcher(address.host());
    Matcher other = POD_NAME.matcher(host);
    return own.matches()
        && other.matches()
        && own.group(1).equals(other.group(1))
        && own.group(2).equals(other.group(2))
        && (own.group(3) == null || other.group(3) == null || own.group(3).equals(other.group(3)));
  }

  /** Of several names for one node, the master's counts, and then one that is up. */
  public Optional<NodeView> in(PrimaryView group) {
    return group
        .nodes()
        .filter(node -> matches(node.address()))
        .min(
            Comparator.comparing((NodeView node) -> !node.isPrimary())
                .thenComparing(NodeView::isDown));
  }
}
