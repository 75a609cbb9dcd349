package io.sentinelha.server.command.admin;

import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.HostUsage;
import io.sentinelha.server.observe.InfoText;

/**
 * Writes the Memory section of INFO. The allocator fields describe the arenas and the Java heap:
 * "allocated" is used memory and "active" is committed memory.
 */
final class InfoMemory {

  private InfoMemory() {}

  static void write(DataEngine engine, InfoText line) {
    Runtime heap = Runtime.getRuntime();
    long pages = engine.memory().pages().allocatedBytes();
    long active = heap.totalMemory() + pages;
    long allocated = active - heap.freeMemory();
    HostUsage host = engine.diagnostics().hostUsage();
    long resident = host.residentBytes();
    long used = engine.usedMemory();
    long peak = engine.memory().peak(used);
    long data = engine.memory().data();
    bytes(line, "used_memory", "used_memory_human", used);
    bytes(line, "used_memory_rss", "used_memory_rss_human", resident);
    bytes(line, "used_memory_peak", "used_memory_peak_human", peak);
    percent(line, "used_memory_peak_perc", used, peak);
    line.accept("used_memory_overhead", used - data);
    line.accept("used_memory_startup", 0);
    line.accept("used_memory_dataset", data);
    percent(line, "used_memory_dataset_perc", data, used);
    line.accept("allocator_allocated", allocated);
    line.accept("allocator_active", active);
    line.accept("allocator_resident", active);
    bytes(line, "total_system_memory", "total_system_memory_human", host.totalBytes());
    line.constants(
        """
        used_memory_lua:0
        used_memory_lua_human:0B
        used_memory_scripts:0
        used_memory_scripts_human:0B
        """);
    line.accept("number_of_libraries", engine.databases().libraries().size());
    bytes(line, "maxmemory", "maxmemory_human", engine.eviction().limit());
    line.accept("maxmemory_policy", engine.eviction().policy().configName());
    ratio(line, "allocator_frag_ratio", active, allocated);
    line.accept("allocator_frag_bytes", active - allocated);
    line.accept("allocator_rss_ratio", "1.00");
    line.accept("allocator_rss_bytes", 0);
    ratio(line, "rss_overhead_ratio", resident, active);
    line.accept("rss_overhead_bytes", resident - active);
    ratio(line, "mem_fragmentation_ratio", resident, used);
    line.accept("mem_fragmentation_bytes", resident - used);
    line.accept("mem_clients_slaves", engine.clients().replicaBytes());
    line.accept("mem_clients_normal", engine.memory().clients());
    line.accept("mem_cluster_links", 0);
    line.accept("mem_allocator", "jvm");
    line.accept("java_heap_max", heap.maxMemory());
    line.accept("java_dataset_max", MemoryShares.ofProcess().dataset());
    line.constants(
        """
        active_defrag_running:0
        lazyfree_pending_objects:0
        lazyfreed_objects:0
        """);
  }

  private static void bytes(InfoText line, String field, String humanField, long bytes) {
    line.accept(field, bytes);
    line.accept(humanField, bytes, InfoSections::human);
  }

  private static void percent(InfoText line, String field, long part, long whole) {
    line.accept(field, hundredths(100 * part, whole), value -> InfoNumbers.hundredths(value) + "%");
  }

  private static void ratio(InfoText line, String field, long part, long whole) {
    line.accept(field, hundredths(part, whole), InfoNumbers::hundredths);
  }

  private static long hundredths(long part, long whole) {
    return whole == 0 ? 0 : Math.round(100.0 * part / whole);
  }
}
