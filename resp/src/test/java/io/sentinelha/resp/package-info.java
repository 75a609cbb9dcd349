/** Tests of the RESP codec: encodings, fragmented input, invalid input and fuzzing. */
@NullMarked
package io.sentinelha.resp;

import org.jspecify.annotations.NullMarked;
