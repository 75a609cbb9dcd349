/** Tests of streams against a JDK map as the model. */
@NullMarked
package io.sentinelha.server.store.stream;

import org.jspecify.annotations.NullMarked;
