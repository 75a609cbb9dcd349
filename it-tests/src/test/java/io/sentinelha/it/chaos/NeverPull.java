package io.sentinelha.it.chaos;

import org.testcontainers.images.ImagePullPolicy;
import org.testcontainers.utility.DockerImageName;

/** A pull policy, set in testcontainers.properties, under which a missing image fails the test. */
public final class NeverPull implements ImagePullPolicy {

  @Override
  public boolean shouldPull(DockerImageName image) {
    return false;
  }
}
