package io.sentinelha.it;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Closes what a test has started, in reverse order. */
public final class Resources implements AfterEachCallback {

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  public <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    return resource;
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    if (!open.isEmpty()) {
      try {
        open.pop().close();
      } finally {
        afterEach(context);
      }
    }
  }
}
