/** The Jackson settings that all files, messages and replies share. */
@NullMarked
package io.sentinelha.core.json;

import org.jspecify.annotations.NullMarked;
