package io.sentinelha.core.cluster;

import java.nio.file.Path;

/**
 * Where the pods of the data nodes are found, so that the master's can be labelled.
 *
 * @param selector of those pods, in Kubernetes' syntax
 * @param server host and port of the API server
 * @param account folder with the files token, ca.crt and namespace
 */
public record PodLabels(String selector, String server, Path account) {

  public static final String SERVER = "kubernetes.default.svc";
  public static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
}
