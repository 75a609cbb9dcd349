package io.sentinelha.core.cluster;

import java.nio.file.Path;

/**
 * The settings for labelling the master's Kubernetes pod.
 *
 * @param selector the label selector of the data nodes' pods
 * @param server host and port of the API server
 * @param account the directory with the files token, ca.crt and namespace
 */
public record PodLabels(String selector, String server, Path account) {

  public static final String SERVER = "kubernetes.default.svc";
  public static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
}
