package io.sentinelha.server.command;

import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.command.AclCommands;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.server.command.admin.CollectionSettings;
import io.sentinelha.server.command.admin.IgnoredSettings;
import io.sentinelha.server.command.admin.MonitoringCommands;
import io.sentinelha.server.command.admin.PublishCommands;
import io.sentinelha.server.command.admin.SelectResetCommands;
import io.sentinelha.server.command.admin.ServerCommands;
import io.sentinelha.server.command.admin.TransactionCommands;
import io.sentinelha.server.command.geo.GeoCommands;
import io.sentinelha.server.command.hash.HashCommands;
import io.sentinelha.server.command.key.DumpCommands;
import io.sentinelha.server.command.key.KeyCommands;
import io.sentinelha.server.command.key.SortCommands;
import io.sentinelha.server.command.list.ListCommands;
import io.sentinelha.server.command.set.SetCommands;
import io.sentinelha.server.command.stream.StreamEntryCommands;
import io.sentinelha.server.command.string.BitCommands;
import io.sentinelha.server.command.string.HyperLogLogCommands;
import io.sentinelha.server.command.string.StringCommands;
import io.sentinelha.server.command.zset.ZsetCommands;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.script.ScriptCommands;
import java.util.List;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** Lists the command families of the data server. Add a new family here to register it. */
public final class CommandFamilies {

  private CommandFamilies() {}

  /** In registration order. */
  public static List<CommandFamily> all() {
    return List.of(
        new SelectResetCommands(),
        new ServerCommands(),
        CommandFamilies::users,
        new MonitoringCommands(),
        new KeyCommands(),
        new StringCommands(),
        new CollectionSettings()::register,
        new HashCommands(),
        new ListCommands(),
        new SetCommands(),
        new ZsetCommands(),
        new SortCommands(),
        new TransactionCommands(),
        new PublishCommands(),
        new DumpCommands(),
        new StreamEntryCommands(),
        new BitCommands(),
        new HyperLogLogCommands(),
        new GeoCommands(),
        ScriptCommands::register,
        IgnoredSettings::register);
  }

  private static void users(DataCommandRegistry registry) {
    registry.table(CommandFamilies.class, "acl.txt");
    AclCommands.register(registry.common());
    registry.beforeStart(() -> {
      Setting password = Objects.requireNonNull(registry.engine().settings().find("requirepass"));
      if (!password.isDefault()
          && registry.engine().access() instanceof Acl acl
          && !acl.requiresPassword(password.get())) {
        LoggerFactory.getLogger(CommandFamilies.class)
            .warn(
                "requirepass has no effect: as in Redis, the aclfile or a 'user default' line takes"
                    + " precedence, and it {}. Set the password of the user 'default' there",
                acl.isOpen()
                    ? "allows access without a password"
                    : "does not contain that password");
      }
    });
  }
}
