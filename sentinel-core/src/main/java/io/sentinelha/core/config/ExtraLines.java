package io.sentinelha.core.config;

import java.util.List;

/**
 * Configuration lines that follow the main file: standard input, environment or command line.
 *
 * @param numbered whether messages include line numbers
 */
record ExtraLines(String name, List<String> lines, boolean numbered) {}
