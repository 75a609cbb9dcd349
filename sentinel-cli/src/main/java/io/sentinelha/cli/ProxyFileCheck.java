package io.sentinelha.cli;

import io.sentinelha.proxy.ProxyConfig;
import io.sentinelha.proxy.ProxyConfigException;
import java.util.List;

/** Validates a proxy.conf with the code that loads it at startup. */
final class ProxyFileCheck {

  private ProxyFileCheck() {}

  static ConfigReport check(String file, boolean elsewhere) {
    try {
      ProxyConfig config =
          elsewhere ? ProxyConfig.readElsewhere(file) : ProxyConfig.of(List.of(file));
      List<String> warnings = config.warnings().stream().map(text -> "warning: " + text).toList();
      return new ConfigReport(
          List.of(),
          warnings,
          "configures a proxy\n  " + String.join("\n  ", config.describeMasters()));
    } catch (ProxyConfigException e) {
      return ConfigReport.failed(String.valueOf(e.getMessage()).lines().toList());
    }
  }
}
