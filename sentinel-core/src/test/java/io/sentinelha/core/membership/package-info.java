/** Members of a cluster as they are: sockets, files and engines. */
@NullMarked
package io.sentinelha.core.membership;

import org.jspecify.annotations.NullMarked;
