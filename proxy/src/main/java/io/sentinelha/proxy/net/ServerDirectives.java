package io.sentinelha.proxy.net;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.Arrays;
import java.util.List;

/** Reads the directives that name addresses and logins. */
public final class ServerDirectives {

  private ServerDirectives() {}

  public static TextSetting password(Settings settings, String directive) {
    TextSetting setting = TextSetting.of(directive, "");
    settings.add(setting.secret());
    return setting;
  }

  public static String checked(String addresses) {
    parse(addresses);
    return addresses;
  }

  public static List<HostPort> parse(String addresses) {
    return Arrays.stream(addresses.split("[, ]+"))
        .filter(text -> !text.isEmpty())
        .map(HostPort::parse)
        .distinct()
        .toList();
  }

  public static List<String> login(TextSetting user, TextSetting password) {
    if (user.value().isEmpty() && password.value().isEmpty()) {
      return List.of();
    }
    String name = user.value().isEmpty() ? "default" : user.value();
    return List.of("AUTH", ConfigTokens.toBytes(name), ConfigTokens.toBytes(password.value()));
  }
}
