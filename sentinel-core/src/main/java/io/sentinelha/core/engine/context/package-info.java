/**
 * What all rules of one engine share, whatever they are about: the present moment and the effects
 * of the present step, alarms, periods, names, what is on disk, and how far time and senses can be
 * trusted.
 */
@NullMarked
package io.sentinelha.core.engine.context;

import org.jspecify.annotations.NullMarked;
