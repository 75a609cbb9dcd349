package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;

/**
 * Whose decisions an engine makes. One that is given a recording of the first release decides as
 * that one did, so that the recording gives the same effects.
 */
public final class Release {

  private boolean isFirst;

  public boolean isFirst() {
    return isFirst;
  }

  void pass(Archive archive) {
    isFirst = archive.form() < 2 || archive.flag(isFirst);
  }
}
