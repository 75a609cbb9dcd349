/** Numbers that go into a benchmark and come out of it. */
@NullMarked
package io.sentinelha.bench.figure;

import org.jspecify.annotations.NullMarked;
