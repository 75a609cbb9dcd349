@NullMarked
package io.sentinelha.proxy.config;

import org.jspecify.annotations.NullMarked;
