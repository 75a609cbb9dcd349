package io.sentinelha.cli;

import java.lang.reflect.Proxy;
import org.slf4j.LoggerFactory;

/** Runs an action on SIGHUP. */
final class ProxyReloadSignal {
  private ProxyReloadSignal() {}

  static void register(Runnable action) {
    try { // Reflection avoids a compiler warning that cannot be suppressed.
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object proxy =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (self, method, arguments) -> {
                action.run();
                return null;
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), proxy);
    } catch (ReflectiveOperationException e) {
      LoggerFactory.getLogger("sentinel")
          .warn("SIGHUP will not reload the configuration: {}", e.toString());
    }
  }
}
