package io.sentinelha.resp.lines;

import java.util.Locale;
import java.util.Set;

/**
 * The commands and ACL categories that Redis (up to 8.8) and Valkey (up to 9.1) added after Redis
 * 7.0. ACL rules and {@code rename-command} lines for them are accepted even if they are not
 * implemented here.
 */
public final class NewerCommands {

  private static final Set<String> NAMES =
      Set.of(
          """
          @array @bloom @cms @cuckoo @json @search @tdigest @timeseries @topk arcount ardel
          ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset
          arnext arop arring arscan arseek arset client|capa client|import-source client|no-touch
          client|setinfo clusterscan cluster|cancelslotmigrations cluster|flushslot
          cluster|getslotmigrations cluster|migrateslots cluster|migration cluster|myshardid
          cluster|slot-stats cluster|syncslots commandlog commandlog|get commandlog|help
          commandlog|len commandlog|reset delex delifeq digest hexpire hexpireat hexpiretime
          hgetdel hgetex hotkeys hotkeys|get hotkeys|help hotkeys|reset hotkeys|start hotkeys|stop
          hpersist hpexpire hpexpireat hpexpiretime hpttl hsetex httl increx msetex script|show
          trimslots vadd vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem
          vsetattr vsim waitaof xackdel xcfgset xdelex xidmprecord xnack
          """
              .split("\\s+"));

  private NewerCommands() {}

  /** Looks up {@code name}, {@code container|name} or {@code @category}, ignoring case. */
  public static boolean has(String name) {
    return NAMES.contains(name.toLowerCase(Locale.ROOT));
  }
}
