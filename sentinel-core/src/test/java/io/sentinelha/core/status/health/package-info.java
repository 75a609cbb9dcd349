/** Tests of the checks of a group's health. */
@NullMarked
package io.sentinelha.core.status.health;

import org.jspecify.annotations.NullMarked;
