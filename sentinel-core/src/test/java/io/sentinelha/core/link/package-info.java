/** Tests of the links to data nodes and peers, against scripted servers. */
@NullMarked
package io.sentinelha.core.link;

import org.jspecify.annotations.NullMarked;
