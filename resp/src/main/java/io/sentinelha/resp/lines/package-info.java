/**
 * The configuration syntax shared by the supervisor and the data server: lines, quoting, includes
 * and command-line options.
 */
@NullMarked
package io.sentinelha.resp.lines;

import org.jspecify.annotations.NullMarked;
