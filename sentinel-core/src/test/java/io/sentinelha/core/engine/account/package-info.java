/** What is written down about elections. */
@NullMarked
package io.sentinelha.core.engine.account;

import org.jspecify.annotations.NullMarked;
