package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The results of SENTINEL PRECHECK. */
public final class Precheck {

  private Precheck() {}

  /** A finding, with what it means for a switchover. */
  public static final class Item {

    private final Finding finding;
    private final Optional<Endpoint> master;
    private final boolean blocks;

    private Item(Finding finding, Optional<Endpoint> master, boolean blocks) {
      this.finding = finding;
      this.master = master;
      this.blocks = blocks;
    }

    /** A finding that applies while that node is the master, or once it has become the master. */
    public static Item ifMasterIs(Endpoint master, Finding finding, boolean blocks) {
      return new Item(finding, Optional.of(master), blocks);
    }

    /** A finding that applies whichever node is the master. */
    public static Item ofGroup(Finding finding) {
      return new Item(finding, Optional.empty(), false);
    }

    public Finding finding() {
      return finding;
    }

    public String code() {
      return finding.code();
    }

    /** The present or possible master that it is about; empty for the whole group. */
    public Optional<Endpoint> master() {
      return master;
    }

    /** The node to change; empty for the whole group. */
    public Optional<Endpoint> node() {
      return Endpoint.parse(finding.subject());
    }

    /** Whether a switchover to that master should be refused. */
    public boolean blocks() {
      return blocks;
    }

    public String text() {
      return finding.text();
    }

    public String remedy() {
      return finding.remedy();
    }

    /** As in the reply to SENTINEL PRECHECK. */
    public Map<String, String> fields() {
      Map<String, String> fields = new LinkedHashMap<>();
      fields.put("code", code());
      fields.put("master", master.map(Endpoint::toString).orElse(""));
      fields.put("node", finding.subject());
      fields.put("blocks", blocks ? "yes" : "no");
      fields.put("text", text());
      fields.put("remedy", remedy());
      fields.put("steps", FindingJson.write(finding.steps()).toString());
      return fields;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Item that
          && finding.equals(that.finding)
          && master.equals(that.master)
          && blocks == that.blocks;
    }

    @Override
    public int hashCode() {
      return Objects.hash(finding, master, blocks);
    }

    @Override
    public String toString() {
      return "Item" + fields();
    }
  }
}
