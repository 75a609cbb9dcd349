package io.sentinelha.server.command.admin;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.InfoFieldProvider;
import java.util.function.BiConsumer;

/**
 * Writes the Memory section of INFO. The allocator fields describe the arenas and the Java heap:
 * "allocated" is used memory and "active" is committed memory.
 */
final class InfoMemory implements InfoFieldProvider {

  private final DataEngine engine;

  InfoMemory(DataEngine engine) {
    this.engine = engine;
  }

  @Override
  public void write(BiConsumer<String, Object> line) {
    Runtime heap = Runtime.getRuntime();
    long pages = engine.memory().pages().allocatedBytes();
    long active = heap.totalMemory() + pages;
    long allocated = active - heap.freeMemory();
    long resident = engine.diagnostics().hostUsage().residentBytes();
    long used = engine.usedMemory();
    long peak = engine.memory().peak(used);
    long data = engine.memory().data();
    bytes(line, "used_memory", used);
    bytes(line, "used_memory_rss", resident);
    bytes(line, "used_memory_peak", peak);
    line.accept("used_memory_peak_perc", percent(used, peak));
    line.accept("used_memory_overhead", used - data);
    line.accept("used_memory_startup", 0);
    line.accept("used_memory_dataset", data);
    line.accept("used_memory_dataset_perc", percent(data, used));
    line.accept("allocator_allocated", allocated);
    line.accept("allocator_active", active);
    line.accept("allocator_resident", active);
    bytes(line, "total_system_memory", engine.diagnostics().hostUsage().totalBytes());
    bytes(line, "used_memory_lua", 0);
    bytes(line, "used_memory_scripts", 0);
    line.accept("number_of_libraries", engine.databases().libraries().size());
    bytes(line, "maxmemory", engine.eviction().limit());
    line.accept("maxmemory_policy", engine.eviction().policy().configName());
    line.accept("allocator_frag_ratio", ratio(active, allocated));
    line.accept("allocator_frag_bytes", active - allocated);
    line.accept("allocator_rss_ratio", "1.00");
    line.accept("allocator_rss_bytes", 0);
    line.accept("rss_overhead_ratio", ratio(resident, active));
    line.accept("rss_overhead_bytes", resident - active);
    line.accept("mem_fragmentation_ratio", ratio(resident, used));
    line.accept("mem_fragmentation_bytes", resident - used);
    line.accept("mem_clients_slaves", engine.clients().replicaBytes());
    line.accept("mem_clients_normal", engine.memory().clients());
    line.accept("mem_cluster_links", 0);
    line.accept("mem_allocator", "jvm");
    line.accept("java_heap_max", heap.maxMemory());
    line.accept("active_defrag_running", 0);
    line.accept("lazyfree_pending_objects", 0);
    line.accept("lazyfreed_objects", 0);
  }

  private static void bytes(BiConsumer<String, Object> line, String field, long bytes) {
    line.accept(field, bytes);
    line.accept(field.concat("_human"), InfoSections.human(bytes));
  }

  private static String percent(long part, long whole) {
    return ratio(100 * part, whole) + "%";
  }

  private static String ratio(long part, long whole) {
    return InfoNumbers.twoDecimals(whole == 0 ? 0 : (double) part / whole);
  }
}
